/**
 * The mailbox: messages held back by puppets, to be sent, altered or dropped for some or all recipients, and
 * the order of delivery at one receiver.
 */
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useUi } from '../../store/hooks/use-store.ts';
import { ArrivalOrder } from './arrival-order.tsx';
import { HeldBack } from './held-back.tsx';
import { heldGroups } from './held-groups.ts';

export function MailboxPanel() {
  const frame = useUi((state) => state.frame);
  if (frame === null) return null;
  const groups = heldGroups(frame);
  const puppets = frame.replicas
    .filter(({ behaviour, also = [] }) => [behaviour, ...also].includes('puppet'))
    .map(({ id }) => id);
  return (
    <div className="stack">
      <NoticeFor control="message" />
      {(groups.length > 0 || puppets.length > 0) && <HeldBack groups={groups} puppets={puppets} />}
      <ArrivalOrder frame={frame} />
    </div>
  );
}
