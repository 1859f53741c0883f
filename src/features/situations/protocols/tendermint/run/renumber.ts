/** Translates a table and its plan into the simulator's numbers, in which R0 leads round 0. */
import { endpointNames } from '../../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../../protocols/kit/index.ts';
import type { Plan } from '../search/plan.ts';
import { listReplicas, type Table } from '../table.ts';

export function renumber(table: Table, plan: Plan): { readonly table: Table; readonly plan: Plan } {
  const { lateDecision, laterRound } = plan;
  const toId = (row: number): ReplicaId => table.order.indexOf(row);
  const reorder = <T extends { readonly replica: ReplicaId }>(items: readonly T[]): readonly T[] =>
    items.map((item) => ({ ...item, replica: toId(item.replica) }));
  return {
    table: {
      ...table,
      firstRound: 0,
      order: listReplicas(table),
      names: endpointNames,
      liars: table.liars.map(toId),
      down: table.down.map(toId),
      rows: reorder(table.rows),
    },
    plan: {
      polkas: plan.polkas,
      paths: reorder(plan.paths),
      decisions: reorder(plan.decisions),
      ...(lateDecision && { lateDecision: { ...lateDecision, replica: toId(lateDecision.replica) } }),
      ...(laterRound && {
        laterRound: {
          ...laterRound,
          voters: laterRound.voters.map(toId),
          restarts: laterRound.restarts.map(toId),
        },
      }),
    },
  };
}
