/** Tells rows from what only looks like one: a title, a total, or a row whose amount a comma has split. */
import type { Declaration } from '../kernel/operation.ts';
import { show } from './problem.ts';
import { textOf, wordOf } from './rows-cells.ts';
import { fieldsOf, type Matched } from './rows-columns.ts';
import type { ReadRecord } from './rows-record.ts';
import type { Table, TableRecord } from './rows-table.ts';

/**
 * Whether a record above the header is a row, even a wrong one. A label such as "Balance:" starts a title.
 */
export function isRow(
  record: TableRecord,
  read: (record: TableRecord) => ReadRecord,
  { operations }: Declaration,
): boolean {
  // A row that was pasted in can have another delimiter, and is then one cell.
  const words = record.cells.flatMap((cell) =>
    wordOf(cell)
      .toLowerCase()
      .split(/[,;|\t]/)
      .map(textOf),
  );
  const isNamed = operations.some(({ name }) => words.includes(name));
  if (isNamed && words.some((word) => /\d/.test(word)) && words.filter(Boolean).length > 2) return true;
  if (words[0]?.endsWith(':') === true || totalIn(record) !== null) return false;
  const row = read(record);
  return 'value' in row || row.isUnclear === true;
}

/** Finds why a record is no row although its cells could be read: `expected …, found …`, or null. */
export function shapeChecker(
  { names, splitsAtCommas }: Table,
  { sources }: Matched,
  application: Declaration,
): (record: TableRecord) => string | null {
  const columnsOf = (kind: string, ...more: readonly string[]): readonly number[] =>
    [...fieldsOf(application).flatMap((field) => (field.kind === kind ? field.name : [])), ...more]
      .map((field) => sources[field])
      .filter((source) => typeof source === 'number');
  const [amounts, ids] = [splitsAtCommas ? columnsOf('amount', 'in', 'out') : [], columnsOf('name')];
  /** An id can be any text, and a column without a name is not read, so neither would refuse the rest. */
  const isRest = (text: string, column: number): boolean =>
    ids.includes(column)
      ? /^(\d{3}\.\d{2,}|000|[\d.]+')$/.test(text)
      : names[column]?.trim() === '' && /^\d/.test(text);
  return (record) => {
    const total = typeof sources.kind === 'number' ? null : totalIn(record);
    if (total !== null) return `expected a payment, found a line of totals, ${show(total)}`;
    for (const column of amounts) {
      const [left, right] = [String(record.cells[column] ?? ''), String(record.cells[column + 1] ?? '')];
      if (/\d$/.test(left) && !left.includes('.') && isRest(right, column + 1))
        return `expected quotes around an amount with a comma, found ${show(`${left.trim()},${right}`)}`;
    }
    return null;
  };
}

/** The first word of a record that adds up the others. Null for any other record. */
function totalIn({ cells }: TableRecord): string | null {
  const word = cells.map(wordOf).find(Boolean) ?? '';
  return /^((grand |sub-?)?totals?|sum|((opening|closing) )?balance):?$/i.test(word) ? word : null;
}
