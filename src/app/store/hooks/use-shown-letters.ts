/** The letters on the picture. A new frame with the same letters causes no render. */
import { useMemo } from 'react';
import { listShownLetters } from '../../format/shown-letters.ts';
import { useUi } from './use-store.ts';

export function useShownLetters(): readonly string[] {
  const joined = useUi(({ frame }) => (frame === null ? '' : listShownLetters(frame).join('\n')));
  return useMemo(() => joined.split('\n'), [joined]);
}
