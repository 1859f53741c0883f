/** The view Order of arrival, which addresses call `mailbox`. */
import { NoticeFor } from '../../parts/notice-for.tsx';
import { useUi } from '../../store/hooks/use-store.ts';
import { ArrivalOrder } from './arrival-order.tsx';

export function MailboxPanel() {
  const frame = useUi((state) => state.frame);
  if (frame === null) return null;
  return (
    <div className="stack">
      <NoticeFor control="message" />
      <ArrivalOrder frame={frame} />
    </div>
  );
}
