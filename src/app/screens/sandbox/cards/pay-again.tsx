/** This button continues a run that is idle after a fault. It submits one more payment. */

import { splitAndPay } from '../../../controls/faults/collusion.ts';
import type { IdleReason } from '../../../picture/caption/idle-reason.ts';
import { useActions, useUi } from '../../../store/hooks/use-store.ts';
import { Button } from '../../../widgets/button.tsx';

export function PayAgainButton({ rest }: { readonly rest: IdleReason }) {
  const { interveneAll, play } = useActions();
  const frame = useUi((state) => state.frame);
  const canPay = useUi(({ info }) => info?.task === undefined && (info?.accounts.length ?? 0) > 0);
  if (frame === null || !canPay || frame.corruption?.next) return null;
  const splits = rest.kind === 'needs-split';
  const send = async (): Promise<void> => {
    if (await interveneAll(splits ? splitAndPay(frame) : [{ do: 'pay' }])) play();
  };
  return (
    <Button look="caption-offer" onClick={() => void send()}>
      {splits ? 'Split them, and pay again' : 'Send one more payment'}
    </Button>
  );
}
