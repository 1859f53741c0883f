/** The picture of most arguments: some acceptors, and a majority that cannot avoid them. */
import type { Explanation, RowGroup } from '../../model/situation.ts';
import { type Accepted, type Cluster, idsOf } from './acceptors.ts';

/** Adds the majority of `candidates` that shares the fewest acceptors with the group. */
export function againstMajority(
  cluster: Cluster,
  group: RowGroup,
  candidates: readonly Accepted[] = cluster.acceptors,
): NonNullable<Explanation['groups']> {
  const outside = idsOf(candidates).filter((id) => !group.rows.includes(id));
  const inside = idsOf(candidates).filter((id) => group.rows.includes(id));
  const rows = [...outside, ...inside].slice(0, cluster.quorum).sort();
  return [group, { label: 'Any majority', rows }];
}
