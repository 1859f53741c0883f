/** A button for each replica, which sends a payment to that replica alone. */
import { type ReactNode, useId } from 'react';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import '../../widgets/controls.css';

export function PayThrough(): ReactNode {
  const named = useNamed();
  const id = useId();
  const replicas = useUi(({ frame }) => frame?.replicas);
  const { intervene } = useActions();
  return (
    <section aria-labelledby={id}>
      <h2 id={id} className="pop-title">
        Pay through one replica
      </h2>
      <div className="ctl-row">
        {replicas?.map((replica) => (
          <Button
            key={replica.id}
            aria-label={named(`Pay through R${replica.id}`)}
            disabled={replica.status === 'crashed'}
            onClick={() => void intervene({ do: 'pay', to: replica.id }, 'transfer')}
          >
            {named(`R${replica.id}`)}
          </Button>
        ))}
      </div>
    </section>
  );
}
