/** Keys that are equal if two questions differ only in the names of replicas, values, views or slots. */

import type { StateRows } from './pack/exam.ts';
import { distinct } from './pack/parts.ts';
import type { PracticeDecision } from './round.ts';

const RENAMINGS = ['ABC', 'ACB', 'BAC', 'BCA', 'CAB', 'CBA'];

/** Numbers count only by their order. */
export function stateKey(rows: StateRows): string {
  const numbers = distinct((rows.join().match(/\d+/g) ?? []).map(Number)).toSorted((a, b) => a - b);
  const lines = rows.map((row) => row.join().replace(/\d+/g, (found) => `${numbers.indexOf(Number(found))}`));
  const renamed = RENAMINGS.map((order) =>
    lines
      .map((line) => line.replace(/\b[ABC]\b/g, (value) => `v${order.indexOf(value)}`))
      .sort()
      .join(';'),
  );
  return renamed.sort()[0] ?? '';
}

/** Keeps only the rule, the right action, and how many cells and different values each row has. */
export function stepKey({ shown: { input, tables }, rule, choices, key }: PracticeDecision): string {
  const rows = [...tables, ...(input.table ? [input.table] : [])].map((table) =>
    table.rows
      .map(({ cells }) => [
        cells.filter(({ values, text }) => values.length > 0 || text).length,
        distinct(cells.flatMap(({ values }) => values)).length,
      ])
      .sort(),
  );
  return JSON.stringify([rule.id, choices[key]?.action, rows]);
}
