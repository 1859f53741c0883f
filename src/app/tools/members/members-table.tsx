/** A row for each replica, in which its votes and its operator are typed, with its share. */

import type { MemberRules } from '../../../core/kernel/cluster.ts';
import { membersWith } from '../../../core/kernel/members.ts';
import { limits } from '../../../core/scenario/limits.ts';
import { percentWords } from '../../../core/text/member-changes.ts';
import { endpointName } from '../../format/names.ts';
import { NumberInput } from '../../widgets/fields/number-field.tsx';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import { readWeights } from './acts.ts';

interface MembersTableProps {
  /** Absent: the members are fixed. */
  readonly rules: MemberRules | undefined;
  readonly votes: readonly string[];
  readonly names: readonly string[];
  readonly onVotes: (votes: readonly string[]) => void;
  readonly onNames: (names: readonly string[]) => void;
}

/** The longest weight has 21 characters with its commas. */
function roomFor(votes: readonly string[]) {
  const longest = Math.max(4, ...votes.map(({ length }) => length));
  return { width: `calc(${Math.min(longest, 21)}ch + 24px)` };
}

export function MembersTable({ rules, votes, names, onVotes, onNames }: MembersTableProps) {
  const named = useNamed();
  const ids = [...names.keys()];
  const weight = (id: number) => (
    <NumberInput
      aria-label={named(`Votes of ${endpointName(id)}`)}
      style={roomFor(votes)}
      value={votes[id] ?? ''}
      onChange={(text) => onVotes(votes.with(id, text))}
    />
  );
  const weights = readWeights(votes);
  const share = (id: number) =>
    'problem' in weights ? '–' : percentWords(weights[id] ?? 0, membersWith(weights).total);
  const member = (id: number) => (
    <input
      type="checkbox"
      aria-label={named(`${endpointName(id)} is a member`)}
      checked={votes[id] === '1'}
      onChange={({ target }) => onVotes(votes.with(id, target.checked ? '1' : '0'))}
    />
  );
  const operator = (id: number) => (
    <input
      className="input"
      maxLength={limits.nameCharacters}
      title={names[id]}
      aria-label={named(`Operator of ${endpointName(id)}`)}
      value={names[id]}
      onChange={({ target }) => onNames(names.with(id, target.value))}
    />
  );
  const columns = { ...(rules && (rules.weighted ? { votes: weight, share } : { member })), operator };
  return (
    <div className="members-list">
      <table className="table">
        <TableHead names={[null, ...Object.keys(columns)]} />
        <tbody>
          {ids.map((id) => (
            <tr key={id}>
              <th scope="row">{named(endpointName(id))}</th>
              {Object.entries(columns).map(([title, field]) => (
                <td key={title}>{field(id)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
