/**
 * Chooses the replica whose ledger is read, and says whether the others have the same one. If one differs,
 * the first difference is given in dollars.
 */

import { endpointName, endpointNames, formatCount } from '../../../../app/format/names.ts';
import { compareRoots } from '../../../../app/inspector/replica/roots.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { LinkButton } from '../../../../app/widgets/button.tsx';
import { Select } from '../../../../app/widgets/fields/select.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { TableHead } from '../../../../app/widgets/table-head.tsx';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { type MarketDifference, marketDifferences } from '../../model/difference.ts';
import type { MarketPicture } from '../../model/picture.ts';
import { differenceName, differenceWords, usdNumber } from '../../text/market.ts';
import { useMarket } from './use-market.ts';

interface LedgersProps {
  readonly replica: ReplicaId;
  /** Null until the engine has answered. */
  readonly market: MarketPicture | null;
  readonly onChoose: (replica: ReplicaId) => void;
}

export function Ledgers({ replica, market, onChoose }: LedgersProps) {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  const mistakes = useUi((state) => state.info?.applicationBugs);
  if (frame === null) return null;
  const mistakesOf = (id: ReplicaId) =>
    mistakes?.flatMap(({ bug, replicas }) => (replicas.includes(id) ? bug : [])).join();
  const isLocalView = frame.viewer !== undefined;
  const { equal = [], differs = [] } = (isLocalView ? null : compareRoots(frame, replica)) ?? {};
  // A replica with a mistake may have the same records and another opinion of what they are worth.
  const other = differs[0] ?? equal.find((id) => mistakesOf(id) !== mistakesOf(replica));
  return (
    <>
      <label className="field">
        in the ledger of
        <Select
          value={replica}
          disabled={isLocalView}
          options={frame.replicas.map(({ id }) => [id, named(endpointName(id))])}
          onChange={onChoose}
        />
      </label>
      {other !== undefined && market !== null ? (
        <Difference mine={market} other={other} onChoose={onChoose} />
      ) : (
        equal.length > 0 && <span className="hint">which matches {named(endpointNames(equal))}</span>
      )}
    </>
  );
}

interface DifferenceProps {
  readonly mine: MarketPicture;
  readonly other: ReplicaId;
  readonly onChoose: (replica: ReplicaId) => void;
}

function Difference({ mine, other, onChoose }: DifferenceProps) {
  const named = useNamed();
  const { value: theirs } = useMarket(other, null);
  const [first, ...more] = theirs?.slot === mine.slot ? marketDifferences(mine, theirs) : [];
  if (first === undefined && theirs?.root === mine.root) return null;
  return (
    <div className="market-differs inset">
      <p role="status">
        <strong>
          {named(
            first === undefined
              ? `${endpointName(other)} has a different ledger.`
              : differenceWords(other, first),
          )}
        </strong>{' '}
        {more.length > 0 && `${formatCount(more.length, 'more difference')}. `}
        <LinkButton onClick={() => onChoose(other)}>
          Show the ledger of {named(endpointName(other))}
        </LinkButton>
      </p>
      {first !== undefined && (
        <details>
          <summary>Side by side</summary>
          <SideBySide
            names={[endpointName(mine.replica), endpointName(other)]}
            differences={[first, ...more]}
          />
        </details>
      )}
    </div>
  );
}

interface SideBySideProps {
  readonly names: readonly [string, string];
  readonly differences: readonly MarketDifference[];
}

function SideBySide({ names, differences }: SideBySideProps) {
  const named = useNamed();
  return (
    <table className="table">
      <TableHead names={['in USD']} numbers={[...names, 'difference'].map(named)} />
      <tbody>
        {differences.map((difference) => (
          <tr key={`${difference.kind} ${difference.about}`}>
            <th scope="row">{named(differenceName(difference))}</th>
            {[difference.mine, difference.theirs, difference.theirs - difference.mine].map(
              (amount, column) => (
                <td key={column === 2 ? 'difference' : names[column]} className="is-number">
                  {usdNumber(amount)}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
