/** The key for a view that shows or takes raw numbers, in a run whose slots or views are renumbered. */
import type { ReactNode } from 'react';
import { viewWordOf } from '../../../../session/frames/focus.ts';
import { useUi } from '../../../store/hooks/use-store.ts';
import { useNamed, useNames } from '../../../widgets/names.ts';

export function NumberingKey(): ReactNode {
  const named = useNamed();
  const { slotOffset, viewOffset, viewDecimals } = useNames() ?? {};
  const viewWord = useUi(({ frame }) => frame && viewWordOf(frame));
  // Like all text, these get the user's numbers when they are rendered.
  const meanings = [slotOffset && 'slot 1', (viewOffset || viewDecimals) && `${viewWord} 1`].filter(Boolean);
  if (meanings.length === 0) return null;
  return (
    <p className="side-key hint" role="note">
      Variables, fields and files keep the simulator’s own numbers, in which 1 stands for{' '}
      {named(meanings.join(' or '))}.
    </p>
  );
}
