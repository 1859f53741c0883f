/**
 * The public and the secret chain of a race, one above the other. The blocks are sized for the whole race, so
 * that nothing moves while the chains grow.
 */
import type { ReactNode } from 'react';
import { useCursor } from '../../../app/store/hooks/use-store.ts';
import { useNamed } from '../../../app/widgets/names.ts';
import { type RaceResult, scoreAt } from '../model/real-race.ts';
import { chainWords as words } from '../text/mining.ts';
import './chains.css';

/** A shorter race leaves some room free, because its blocks would be too wide. */
const MIN_COLUMNS = 4;

export function Chains({ race, blocks }: { readonly race: RaceResult; readonly blocks: number }): ReactNode {
  const named = useNamed();
  const cursor = useCursor();
  const { honest, secret, isPaid } = scoreAt(race.scores, cursor);
  const last = scoreAt(race.scores, race.decidedAt);
  const columns = Math.max(MIN_COLUMNS, blocks, last.honest, last.secret);
  const ending = cursor >= race.endsFrom ? race.ending : 'open';
  return (
    <div className="mining-chains" style={{ '--blocks': columns }} data-ending={ending}>
      <section className="is-public" aria-label={words.publicName}>
        <p>
          <b>{words.publicChain(honest)}</b> <span>{named(words.payee(blocks, isPaid, ending))}</span>
        </p>
        <Blocks length={honest} awaited={blocks} payment={named(words.publicPayment)} />
      </section>
      <section className="is-secret" aria-label={words.secretName}>
        <Blocks length={secret} awaited={0} payment={named(words.secretPayment)} />
        <p>
          <b>{words.secretChain(secret)}</b> <span>{words.attacker(secret - honest, isPaid, ending)}</span>
        </p>
      </section>
    </div>
  );
}

interface BlocksProps {
  readonly length: number;
  /** The places up to this height are drawn even while they are empty. */
  readonly awaited: number;
  /** What the first block holds. */
  readonly payment: string;
}

function Blocks({ length, awaited, payment }: BlocksProps): ReactNode {
  const heights = Array.from({ length: Math.max(length, awaited, 1) }, (_, index) => index + 1);
  return (
    <div className="mining-blocks" aria-hidden="true">
      {heights.map((height) => (
        <div key={height} className={height > length ? 'is-missing' : 'is-mined'}>
          <b>{height}</b>
          {height === 1 && <span>{payment}</span>}
        </div>
      ))}
      {awaited > 0 && <i style={{ gridColumn: `1 / span ${awaited}` }} />}
    </div>
  );
}
