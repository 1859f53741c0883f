/** Says how a plan fills in the unknown cells of a situation. */

import { joinWithAnd } from '../../../../core/text/names.ts';
import type { View } from '../../../../protocols/kit/index.ts';
import type { Filled, Situation } from '../../model/situation.ts';
import type { Plan } from './plan.ts';
import { isUnknown, listViews } from './rows.ts';
import {
  type Cell,
  formatHave,
  formatValue,
  formatView,
  isOpen,
  listValues,
  PHASES,
  type Table,
} from './table.ts';

/** Null if the situation has no unknown cells. */
export function fillSituation({ rows }: Situation, table: Table, plan: Plan): Filled | null {
  if (!table.columns.flat().some((cell) => isOpen(cell)) && !rows.flat().some(isUnknown)) return null;
  const filledRows = rows.map((written, id) => {
    const cells = listViews(rows).map((view) => {
      const text = written[view + 1] ?? '';
      const isFilled = isUnknown(text) || isOpen(table.columns[view]?.[id]);
      return isFilled ? formatCell(plan[view]?.column[id] ?? 'nothing') : text;
    });
    return [written[0] ?? '', ...cells];
  });
  return { rows: filledRows, condition: describeAdditions(table, plan) || 'nothing else has happened' };
}

/** For example, "R0 and R2 have pre-prepared A". Empty if the plan leaves all unknown cells at "nothing". */
export function describeAdditions(table: Table, plan: Plan): string {
  const clauses = table.columns.flatMap((_, view) => describeView(table, plan, view));
  return clauses.length === 2 ? clauses.join(', and ') : joinWithAnd(clauses);
}

function describeView(table: Table, plan: Plan, view: View): readonly string[] {
  const planned = plan[view]?.column ?? [];
  const added = planned.map((cell, id) => (isOpen(table.columns[view]?.[id]) ? cell : 'nothing'));
  const where = table.columns.length > 1 ? ` in ${formatView(table, view)}` : '';
  return listValues(added).flatMap((value) =>
    PHASES.flatMap((phase) => {
      const ids = table.honest.filter((id) => formatCell(added[id]) === formatCell({ phase, value }));
      if (ids.length === 0) return [];
      return `${formatHave(table, ids)} ${phase} ${formatValue(value)}${where}`;
    }),
  );
}

export function formatCell(cell: Cell = 'nothing'): string {
  return typeof cell === 'object' ? `${cell.phase} ${cell.value}` : cell;
}
