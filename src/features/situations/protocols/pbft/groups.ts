/** The groups of replicas with which the page draws an argument. */

import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { RowGroup } from '../../model/situation.ts';
import type { Table } from './table.ts';

export type Groups = readonly [RowGroup, RowGroup];

/** A group, and the quorum of these voters that has the fewest members in common with it. */
export function compareWithQuorum(table: Table, group: RowGroup, voters: readonly ReplicaId[]): Groups {
  const outside = voters.filter((id) => !group.rows.includes(id));
  const inside = voters.filter((id) => group.rows.includes(id));
  return [group, { label: 'Any quorum', rows: [...outside, ...inside].slice(0, table.quorum).sort() }];
}
