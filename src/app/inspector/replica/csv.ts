/** The log and the ledger of a replica as rows for CSV. */
import type { StateTable } from '../../../core/kernel/application.ts';
import type { LogTable } from '../../../core/kernel/present.ts';
import type { Cell } from '../../../core/scenario/formats/csv.ts';
import type { DataTable } from '../../parts/export/csv-button.tsx';
import type { LedgerRow } from './ledger-rows.ts';

export function recordsTable({ name, columns, records }: StateTable): DataTable {
  return {
    columns: [name, ...columns],
    rows: records.map(({ id, values }) => [id, ...values.map(removeGrouping)]),
  };
}

/** @param name what a record is, such as an account */
export function ledgersTable(
  name: string,
  rows: readonly LedgerRow[],
  names: readonly [string, string],
): DataTable {
  const value = (text: string): Cell => (text === 'none' ? null : removeGrouping(text));
  return {
    columns: [name, 'field', ...names],
    rows: rows.map(({ id, field, values }) => [id, field, value(values[0]), value(values[1])]),
  };
}

/** Balances stay text, because they can have more digits than a number holds. */
function removeGrouping(amount: string): string {
  return amount.replaceAll(',', '');
}

export function logTable({ columns, rows }: LogTable): DataTable {
  return {
    columns: ['slot', 'view', 'digest', ...columns],
    rows: rows.map(({ slot, view, digest, cells }) => [
      ...[slot, view, digest],
      ...cells.map(({ reached }) => (reached ? 'yes' : 'no')),
    ]),
  };
}
