/** The replicas that their own signed statements convict, each with those statements. */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { DescribedAccusation } from '../../../session/accountability/service.ts';
import { endpointName } from '../../format/names.ts';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { LinkButton } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';

/** Most proofs shown for one replica. A single one is sufficient. */
const maxProofs = 3;

export function Misbehaviour() {
  const cursor = useUi((state) => state.landed?.cursor ?? 0);
  const run = useRunKey();
  const asked = useAsk<readonly DescribedAccusation[]>(`${cursor}|${run}`, (engine) =>
    engine.accusations(cursor),
  );
  const byReplica = groupBy(asked.value ?? [], ({ replica }) => replica);
  if (byReplica.size === 0) return null;
  return (
    <section className="insp-section">
      <h3>Proof of misbehaviour</h3>
      <p className="hint">
        The proof consists of signed statements that correct replicas hold. Anybody can check them without
        knowing who lies. A replica that lost its disk or was repaired may contradict itself in good faith.
      </p>
      {[...byReplica].map(([replica, proofs]) => (
        <Proofs key={replica} replica={replica} proofs={proofs} />
      ))}
    </section>
  );
}

interface ProofsProps {
  readonly replica: number;
  readonly proofs: readonly DescribedAccusation[];
}

function Proofs({ replica, proofs }: ProofsProps) {
  const named = useNamed();
  const { move } = useActions();
  return (
    <div className="inset">
      <h4>{named(endpointName(replica))}</h4>
      <ul className="stack">
        {proofs.slice(0, maxProofs).map(({ because, texts, event }) => (
          <li key={because} className="stack">
            <p>It {named(because)}.</p>
            <ul className="stack small-text">
              {texts.map((text) => (
                <li key={text}>
                  <span className="tag">signed by {named(endpointName(replica))}</span> {named(text)}
                </li>
              ))}
            </ul>
            <LinkButton onClick={() => void move({ kind: 'event', target: event + 1 })}>
              Go to where the proof was complete
            </LinkButton>
          </li>
        ))}
      </ul>
      {proofs.length > maxProofs && <p className="hint">And {proofs.length - maxProofs} more.</p>}
    </div>
  );
}
