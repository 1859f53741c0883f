/** The parts that several answers share: names with their verbs, and the groups that the page draws. */

import { plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { Explanation, RowGroup } from '../../model/situation.ts';
import { decisionQuorum, listReplicas, type Table } from './table.ts';

export const CANNOT_TELL: Explanation = {
  answer: 'unknown',
  headline: 'We could not tell.',
  reason: 'We found no run that shows it. With so many liars or rounds, our search does not cover every run.',
};

/** "R0 locks", "R0 and R1 lock" */
export function withVerb(
  { names }: Pick<Table, 'names'>,
  replicas: readonly ReplicaId[],
  singular: string,
  many: string,
): string {
  return `${names(replicas)} ${plural(replicas.length, singular, many)}`;
}

/** "only R0 and R1", "nobody" */
export function onlyNames(table: Table, replicas: readonly ReplicaId[]): string {
  return replicas.length === 0 ? 'nobody' : `only ${table.names(replicas)}`;
}

export function formatValue(table: Table, value: string): string {
  return value === table.newValue ? 'a new value' : value;
}

export function withLiars(table: Table, replicas: readonly ReplicaId[]): readonly ReplicaId[] {
  return listReplicas(table).filter((id) => replicas.includes(id) || table.liars.includes(id));
}

/** A group of this size that shares as few replicas as possible with the given ones. */
function avoid(table: Table, replicas: readonly ReplicaId[], size = table.quorum): readonly ReplicaId[] {
  const others = listReplicas(table).filter((id) => !replicas.includes(id));
  return [...others, ...replicas].slice(0, size).sort();
}

/** The group, and the quorum that avoids it best. */
export function againstQuorum(table: Table, group: RowGroup): readonly [RowGroup, RowGroup] {
  return [group, { label: 'Any quorum', rows: avoid(table, group.rows) }];
}

/** Why a value cannot have been decided, if at most these replicas have precommitted it in one round. */
export function describeTooFewPrecommits(
  table: Table,
  value: string,
  voters: readonly ReplicaId[],
  when = 'one round',
) {
  const needed = decisionQuorum(table);
  const others = listReplicas(table).filter((id) => !voters.includes(id));
  const groups: readonly [RowGroup, RowGroup] = [
    { label: `May have precommitted ${value}`, value, rows: voters },
    { label: 'A quorum', rows: avoid(table, others, needed) },
  ];
  return {
    argument: 'precommit-quorum',
    headline: `No, too few replicas have locked ${value}.`,
    reason:
      `A decision needs ${needed} PRECOMMITs from one round, and an honest replica locks the value that ` +
      `it precommits. At best, ${onlyNames(table, voters)} can have precommitted ${value} in ${when}.`,
    groups,
  };
}

/** Two quorums that overlap as little as possible. */
export function twoQuorums(
  table: Table,
  first: Omit<RowGroup, 'rows'>,
  second: Omit<RowGroup, 'rows'>,
  members: readonly ReplicaId[] = [],
): readonly [RowGroup, RowGroup] {
  const preferred = [...new Set([...table.liars, ...members, ...listReplicas(table)])];
  const rows = preferred.slice(0, table.quorum).sort();
  const honest = rows.filter((id) => !table.liars.includes(id));
  return [
    { ...first, rows },
    { ...second, rows: avoid(table, honest) },
  ];
}
