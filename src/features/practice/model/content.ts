/** Fills the facts, messages and tables that a pack declares with the values of one moment. */

import { limits } from './limits.ts';
import { range } from './pack/parts.ts';
import type { SeatCell, SeatContent, SeatFact, SeatTable } from './pack/shown.ts';
import type { ContentSpec, SituationSpec, TableRowSpec, TableSpec } from './pack/tables.ts';
import { readPath, type SeatValues } from './paths.ts';
import { fillText, listRecords, meetsCondition, repeatFor } from './values.ts';

export function fillContent(values: SeatValues, { value, text = '', table }: ContentSpec): SeatContent {
  const digest = value && readPath(values, value);
  return {
    ...(typeof digest === 'string' && { value: values.nameOf(digest) }),
    text: fillText(values, text),
    ...(table && meetsCondition(values, table) && { table: fillTable(values, table) }),
  };
}

export function fillFacts(values: SeatValues, facts: SituationSpec['facts']): readonly SeatFact[] {
  return Object.entries(facts).map(([name, fact]) => ({
    name: fillText(values, name),
    ...fillContent(values, typeof fact === 'string' ? { text: fact } : fact),
  }));
}

function fillCell(values: SeatValues, spec: ContentSpec, records: readonly unknown[]): SeatCell {
  const contents = records.map((it) => fillContent({ ...values, it }, spec));
  return { values: contents.flatMap(({ value }) => value ?? []), text: contents[0]?.text ?? '' };
}

interface TableRecords {
  readonly spec: TableRowSpec;
  readonly row: SeatValues;
  readonly records: readonly unknown[];
}

function listRows(values: SeatValues, { rows }: TableSpec): readonly TableRecords[] {
  return rows.flatMap((spec) =>
    repeatFor(values, 'it', spec.each).map((row) => ({
      spec,
      row,
      records: spec.of ? listRecords(row, spec.of, spec.where) : [],
    })),
  );
}

function listSlots(values: SeatValues, table: TableSpec, rows: readonly TableRecords[]): readonly number[] {
  const slotAt = (path?: string): number => (path ? Number(readPath(values, path)) : 1);
  const first = slotAt(table.firstSlot);
  const slots = rows.flatMap(({ records }) =>
    records.map((record) => Number(readPath(values, 'slot', record))),
  );
  return range(first, Math.max(first, slotAt(table.askedSlot), ...slots));
}

export function fitsScreen(values: SeatValues, table: TableSpec): boolean {
  if (table.columns === 'replica') return values.replicas <= limits.columns;
  const rows = listRows(values, table);
  return rows.length <= limits.rows && listSlots(values, table, rows).length <= limits.columns;
}

export function fillTable(values: SeatValues, table: TableSpec): SeatTable {
  const { columns } = table;
  const title = fillText(values, table.title);
  const rows = listRows(values, table);
  if (typeof columns === 'object')
    return {
      title,
      columns: Object.keys(columns),
      rows: rows.map(({ spec, row }) => ({
        label: fillText(row, spec.label),
        cells: Object.values(columns).map((text) => ({ values: [], text: fillText(row, text) })),
      })),
    };
  const keys = columns === 'slot' ? listSlots(values, table, rows) : range(0, values.replicas - 1);
  return {
    title,
    columns: keys.map((key) =>
      columns === 'slot' ? `slot ${key}` : key === values.self ? 'you' : `R${key}`,
    ),
    rows: rows.map(({ spec, row, records }) => ({
      label: fillText(row, spec.label),
      cells: keys.map((key) => {
        const inColumn = records.filter((record) => readPath(values, columns, record) === key);
        return fillCell(row, spec, inColumn);
      }),
    })),
  };
}
