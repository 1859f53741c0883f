/** Translates a table and its plan into the simulator's numbers, in which R0 leads view 0. */
import { endpointNames } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { Plan } from './plan.ts';
import { type Column, listReplicas, type Table } from './table.ts';

export function renumber(table: Table, plan: Plan): { readonly table: Table; readonly plan: Plan } {
  const { order } = table;
  const toIds = (rows: readonly number[]): ReplicaId[] => rows.map((row) => order.indexOf(row)).sort();
  const reorder = (column: Column): Column => order.map((row) => column[row] ?? 'nothing');
  return {
    table: {
      ...table,
      firstView: 0,
      order: listReplicas(table),
      names: endpointNames,
      liars: toIds(table.liars),
      honest: toIds(table.honest),
      down: toIds(table.down),
      columns: table.columns.map(reorder),
    },
    plan: plan.map(({ column, proposals }) => ({
      column: reorder(column),
      proposals: proposals.map(({ quorum, report, ...proposal }) => ({
        ...proposal,
        quorum: toIds(quorum),
        ...(report && { report: { ...report, by: order.indexOf(report.by) } }),
      })),
    })),
  };
}
