/** The messages that have done the job of those that a rule or a liar keeps back, as items of a list. */
import { CornerDownRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { selectKeepsBack } from '../../store/state/kept-back.ts';
import { selectCursor } from '../../store/state/state.ts';
import { useNamed } from '../../widgets/names.ts';

export function Substitutes(): ReactNode {
  const named = useNamed();
  const runKey = useRunKey();
  const cursor = useUi((state) => (selectKeepsBack(state) ? selectCursor(state) : null));
  const key = cursor === null ? null : `${runKey}/${cursor}`;
  const substitutes = useAsk(key, (engine) => engine.substitutes(cursor ?? 0)).value ?? [];
  return substitutes.map(({ type, text }) => (
    <li key={type} className="network-substitute">
      <CornerDownRight />
      {named(text)}
    </li>
  ));
}
