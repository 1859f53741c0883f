/** The seller's money, and where it went in each set of books that the replicas keep, to one scale. */
import { VenetianMask } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { endpointName, shortDigest } from '../../../../core/text/names.ts';
import type { Books, Moment } from '../../model/outcome.ts';
import { describeVote, booksWords as words } from '../../text/day.ts';
import { roundUsd } from '../../text/market.ts';

export function SetsOfBooks({ moment }: { readonly moment: Moment }): ReactNode {
  const { books, liars, verdict } = moment;
  const scale = Math.max(...books.map(({ held, withdrawn }) => Number(held + withdrawn)));
  return (
    <div className="day-books flex-column" data-colour="valueA" data-verdict={verdict}>
      <p className="day-deposit">{words.deposit}</p>
      <ul>
        {books.map((set, at) => (
          <OneSet
            key={set.keepers[0]}
            books={set}
            liars={liars}
            scale={scale}
            isOutvoted={verdict === 'outvoted' && at > 0}
          />
        ))}
      </ul>
      <p className="day-vote small-text muted">{describeVote(moment)}</p>
    </div>
  );
}

interface OneSetProps {
  readonly books: Books;
  /** They vote for every set. */
  readonly liars: readonly ReplicaId[];
  /** The amount that fills the whole height. */
  readonly scale: number;
  readonly isOutvoted: boolean;
}

function OneSet({ books, liars, scale, isOutvoted }: OneSetProps): ReactNode {
  const { keepers, held, withdrawn, premium, root } = books;
  const drawPart = (className: string, amount: bigint, name: string): ReactNode =>
    amount > 0n && (
      <p className={className} style={{ flexGrow: Number(amount) / scale }}>
        <b>{roundUsd(amount)}</b> {name}
      </p>
    );
  return (
    <li className={isOutvoted ? 'is-outvoted' : undefined}>
      <p className="day-voters flex-row">
        {liars.map((liar) => (
          <span key={liar} className="is-liar flex-line">
            <VenetianMask size="1.1em" role="img" aria-label={words.liar} /> {endpointName(liar)}
          </span>
        ))}
        {keepers.map((keeper) => (
          <span key={keeper}>{endpointName(keeper)}</span>
        ))}
      </p>
      <strong>{words.votes(liars.length + keepers.length, isOutvoted)}</strong>
      <div className="day-money flex-column">
        {drawPart('is-held', held, words.held)}
        {drawPart('is-withdrawn', withdrawn, words.withdrawn)}
      </div>
      <p className="small-text">{words.trade(premium)}</p>
      <p className="day-hash small-text muted">
        {words.hash} <code>{shortDigest(root)}</code>
      </p>
    </li>
  );
}
