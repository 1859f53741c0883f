/** Stops playing when a lab's run has done all its work, because routine messages would go on for ever. */
import { useEffect } from 'react';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { isOver } from '../store/playback/move-shown.ts';

export function useStopAtEnd(): void {
  const isEnd = useUi(({ landed, info }) => landed !== null && info !== null && isOver(landed, info));
  const { pause } = useActions();
  useEffect(() => {
    if (isEnd) pause();
  }, [isEnd, pause]);
}
