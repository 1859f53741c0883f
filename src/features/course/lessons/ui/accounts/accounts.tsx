/**
 * The picture `accounts`: the payments, and below them a card for each replica. In a task, the learner picks
 * a payment and then a replica, or drags the payment there.
 */

import { type ReactNode, useState } from 'react';
import { useValueColours, ValueChip } from '../../../../../app/parts/value-chip.tsx';
import { useAsk, useRunKey } from '../../../../../app/store/hooks/use-ask.ts';
import { useUi } from '../../../../../app/store/hooks/use-store.ts';
import { selectCursor } from '../../../../../app/store/state/state.ts';
import { Button } from '../../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { ownerOf } from '../../../script/model/accounts.ts';
import type { Delivery } from '../../model/accounts.ts';
import { lessonCalls } from '../calls.ts';
import { ReplicaCard } from './replica-card.tsx';
import { useDrag } from './use-drag.ts';
import './accounts.css';

interface AccountsProps {
  /** The line `show:`, which names the owners. */
  readonly show: string;
  /** Absent unless the learner may deliver payments now. */
  readonly onDeliver?: ((delivery: Delivery) => void) | undefined;
}

export function AccountsPicture({ show, onDeliver }: AccountsProps): ReactNode {
  const named = useNamed();
  const cursor = useUi(selectCursor);
  const { value, problem, loading } = useAsk(`${useRunKey()} ${cursor}`, (engine) =>
    lessonCalls(engine).lessonAccounts(cursor),
  );
  const colourOf = useValueColours();
  const [picked, setPicked] = useState('A');
  const { payments = [], replicas = [] } = value ?? {};
  const { drag, handlersFor } = useDrag(setPicked, (delivery) => {
    if (replicas[delivery.replica]?.deliverable.includes(delivery.letter)) onDeliver?.(delivery);
  });
  return (
    <div className="accounts picture" aria-busy={loading} data-in-view>
      {problem}
      <div className="accounts-box">
        <div className="accounts-layout">
          <div className="accounts-payments">
            {payments.map(({ letter, payee, amount }) => {
              const face = (
                <>
                  <ValueChip name={letter} /> <span>{named(`Pay ${ownerOf(payee, show)} ${amount}`)}</span>
                </>
              );
              return (
                <div key={letter} data-colour={colourOf(letter)}>
                  {onDeliver ? (
                    <Button look="accounts-payment" aria-pressed={letter === picked} {...handlersFor(letter)}>
                      {face}
                    </Button>
                  ) : (
                    <p className="accounts-payment">{face}</p>
                  )}
                </div>
              );
            })}
          </div>
          <div className="accounts-replicas">
            {replicas.map((replica) => (
              <ReplicaCard
                key={replica.id}
                replica={replica}
                show={show}
                places={payments.length}
                picked={picked}
                onDeliver={onDeliver}
              />
            ))}
          </div>
        </div>
      </div>
      {drag && (
        <div className="accounts-dragged" style={{ left: drag.x, top: drag.y }} aria-hidden>
          <ValueChip name={drag.letter} />
        </div>
      )}
    </div>
  );
}
