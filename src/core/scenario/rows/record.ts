/** Turns a record of a table into a row. */
import type { Declaration, Field, Operation, Row } from '../../kernel/operation.ts';
import { decimalMarkOf } from '../formats/numbers.ts';
import { type Fault, show } from '../problem.ts';
import {
  accountsOf,
  amountOf,
  isBlank,
  isList,
  isWrong,
  itemsOf,
  type MarkOf,
  measureOf,
  momentOf,
  nameOf,
  textOf,
  type WrongValue,
  wholeOf,
  wordOf,
  writtenOf,
} from './cells.ts';
import { fieldsOf, isStatement, type Matched, namesFor } from './columns.ts';
import { checkRow, rowSchemaOf } from './row-schema.ts';
import { type CellOf, directionReader, type Paid } from './statement.ts';
import type { Table, TableCell, TableRecord } from './table.ts';

/** A row, or the field that is wrong and the reason. */
export type ReadRecord = { readonly value: Row } | WrongCell;

interface WrongCell extends WrongValue {
  readonly field: string;
}

/** Reads the records of a table. Looks at all numbers first, because one can show the decimal mark of all. */
export function recordReader(
  table: Table,
  matched: Matched,
  application: Declaration,
): (record: TableRecord) => ReadRecord {
  const cellsOf =
    ({ cells }: TableRecord): CellOf =>
    (field) => {
      const source = matched.sources[field] ?? '';
      return typeof source === 'string' ? source : (cells[source] ?? '');
    };
  const all = table.records.map(cellsOf);
  const readRow = rowReader(matched, application, marksOf(table, all, matched, application));
  if (!isStatement(matched)) return (record) => readRow(cellsOf(record), null);
  const directionOf = directionReader(all, matched, application.assets);
  return (record) => {
    const paid = directionOf(cellsOf(record));
    return isWrong(paid) ? { field: 'out', ...paid } : readRow(cellsOf(record), paid);
  };
}

function marksOf(
  table: Table,
  all: readonly CellOf[],
  { sources }: Matched,
  application: Declaration,
): MarkOf {
  const namesOf = (...kinds: readonly Field['kind'][]): readonly string[] =>
    fieldsOf(application)
      .filter(({ kind }) => kinds.includes(kind))
      .map(({ name }) => name);
  const isGiven = (field: string): boolean => sources[field] !== undefined;
  const single = [...namesOf('amount', 'count'), 'in', 'out'].filter(isGiven);
  const [lists, owners] = [namesOf('amounts').filter(isGiven), namesOf('accounts')];
  const numbers = all.flatMap((cell) => [
    ...single.map((field) => writtenOf(cell(field))),
    ...lists.flatMap((field) => itemsOf(cell(field), owners.flatMap((one) => accountsOf(cell(one))).length)),
  ]);
  const mark = decimalMarkOf(numbers);
  if (!table.pointIsDecimal) return () => mark;
  // JSON has decimal points. If its texts have commas too, "1.125" can follow either.
  const usual = mark ?? (numbers.some((one) => String(one).includes(',')) ? null : '.');
  return (written) => (usual === ',' && String(written).includes('.') ? null : usual);
}

/** The column of a field. In a statement, it depends on whether money was received or paid. */
function columnOf({ kind, name }: Field, paid: Paid | null): string {
  return kind === 'amount' ? (paid ?? name) : name;
}

/** Reads rows of every kind, or with `paid` the rows of a statement that mean money received or paid. */
function rowReader(
  matched: Matched,
  application: Declaration,
  markOf: MarkOf,
): (cell: CellOf, paid: Paid | null) => ReadRecord {
  const schema = rowSchemaOf(application);
  const kinds = application.operations.map((operation) => ({
    ...operation,
    foreign: foreignColumns(operation, matched, application),
  }));
  const valueIn = valueReader(application, markOf);
  return (cell, paid) => {
    const kind = wordOf(cell('kind')).toLowerCase();
    const operation = kinds.find(({ name, statement }) =>
      paid === null ? name === kind : statement === paid,
    );
    const { name = kind, fields = [], foreign = [] } = operation ?? {};
    const given: Record<string, unknown> = name === '' ? {} : { kind: name };
    for (const field of fields) {
      const column = columnOf(field, paid);
      const written = cell(column);
      if (field.optional === true ? isBlank(written) : textOf(written) === '') continue;
      const value = valueIn(field, written, given);
      if (isWrong(value)) return { field: column, ...value };
      // Some banks write money out with a minus sign.
      given[field.name] = column === 'out' ? String(value).replace('-', '') : value;
    }
    for (const column of foreign) if (!isBlank(cell(column))) given[column] = textOf(cell(column));
    const checked = checkRow(schema, given, application);
    if (!('fault' in checked)) return checked;
    const [wrong] = checked.fault.path;
    const field = fields.find((one) => one.name === wrong);
    return wrongCell(checked.fault, field === undefined ? String(wrong) : columnOf(field, paid), cell);
  };
}

/**
 * Columns that only other kinds of rows use. Their cells must be empty, except for ids, which many programs
 * give to every row. A statement has its kinds in one form, so there only columns that can be left out count.
 */
function foreignColumns(
  { fields, statement }: Operation,
  matched: Matched,
  application: Declaration,
): readonly string[] {
  const { sources, used } = matched;
  const isBank = isStatement(matched);
  const own = new Set(fields.map((field) => sources[columnOf(field, (isBank && statement) || null)]));
  return fieldsOf(application)
    .filter(({ kind }) => kind !== 'name')
    .filter(({ name, optional }) => typeof sources[name] === 'number' && (!isBank || optional === true))
    .map(({ name }) => name)
    .filter((name) => used.has(sources[name] ?? -1) && !own.has(sources[name]));
}

function wrongCell(fault: Fault, field: string, cell: CellOf): WrongCell {
  const text = textOf(cell(field));
  return { field, problem: `expected ${wanted(fault)}, found ${text === '' ? 'nothing' : show(text)}` };
}

/** The value of a cell, or a {@link WrongValue}. `given` holds the fields before it. */
function valueReader(
  application: Declaration,
  markOf: MarkOf,
): (field: Field, cell: TableCell, given: Readonly<Record<string, unknown>>) => unknown {
  const { assets } = application;
  const names = new Map(fieldsOf(application).map(({ name }) => [name, namesFor(name, application)]));
  return (field, cell, given) => {
    if (isList(cell) && !['amounts', 'accounts', 'name'].includes(field.kind))
      return { problem: `expected one value, found ${show(cell)}` };
    switch (field.kind) {
      case 'amount':
        return amountOf(writtenOf(cell), measureOf(field, given, assets), assets, markOf);
      case 'amounts': {
        // The list before it names the account of each amount.
        const count = Object.values(given).find(Array.isArray)?.length ?? 0;
        const items = itemsOf(cell, count);
        if (count > 0 && items.length > count)
          return { problem: `expected ${count} numbers without spaces inside, found ${show(textOf(cell))}` };
        const amounts = items.map((item) => amountOf(item, measureOf(field, given, assets), assets, markOf));
        return (
          amounts.find(isWrong) ?? (amounts.some((one) => / /.test(String(one))) ? null : amounts.join(' '))
        );
      }
      case 'accounts': {
        const accounts = accountsOf(cell).map((account) => wholeOf(account, markOf));
        return accounts.find(isWrong) ?? accounts;
      }
      case 'account':
      case 'count':
      case 'nonce':
        return wholeOf(writtenOf(cell), markOf);
      case 'name':
        return nameOf(cell);
      case 'moment':
        return momentOf(cell);
      case 'code':
        return wordOf(cell).toUpperCase();
      default: {
        const word = wordOf(cell);
        return names.get(field.name)?.find((name) => name.toLowerCase() === word.toLowerCase()) ?? word;
      }
    }
  };
}

/** Words the fault of a row for a table, where a surplus key is a cell that should be empty. */
function wanted({ expected }: Fault): string {
  if (expected.startsWith('one of the keys')) return 'an empty cell for this kind';
  return expected.startsWith('the key') ? 'a value' : expected;
}
