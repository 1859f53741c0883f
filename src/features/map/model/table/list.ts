/** A table with one row for each pair of places. */

import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { memoize } from '../../../../core/kernel/maps/remembered.ts';
import type { TextRow, TextTable } from '../../../../core/scenario/formats/text-table.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { isBlank, looksNumeric } from './cells.ts';
import { detectMeasure, hasRole, namesDelays } from './headings.ts';
import type { DelaySeries, FindPlace, Source } from './source.ts';

/** The kind of a column is judged by this many rows. */
const sampleRows = 1_000;

/** Null if the table is no list. */
export function parseList(table: TextTable, find: FindPlace): Checked<Source> | null {
  const places = ({ cells }: TextRow) => cells.filter((cell) => find(cell) !== undefined).length;
  const isHeader = (row: TextRow) =>
    row.cells.filter(Boolean).length > 2 && places(row) === 0 && !row.cells.some(looksNumeric);
  const isFull = (row?: TextRow) => row?.cells.some(looksNumeric) === true && places(row) > 1;
  const named = table.findIndex((row) => namesBothEnds(row) && isHeader(row));
  const firstPair = table.findIndex((row) => places(row) > 1);
  const hasPair = isFull(table[firstPair]);
  const at = named === -1 ? table.slice(0, Math.max(0, firstPair)).findLastIndex(isHeader) : named;
  // A matrix may have two columns of names, but then its header has places too.
  if (named === -1 && !hasPair && (at === -1 || !isPair(table[at], table[firstPair], find))) return null;
  const header = table[at]?.cells ?? table[firstPair]?.cells.map((_, column) => `column ${column + 1}`) ?? [];
  const below = table.slice(at + 1);
  const isRemark = ({ cells }: TextRow) => cells.filter(Boolean).length < 2;
  const rows = below.filter((row) => !isRemark(row));
  const long = rows.find(({ cells }) => cells.slice(header.length).some(Boolean));
  if (long !== undefined) return tooLong(long, header.length);
  const width = header.findLastIndex(namesDelays) + 1;
  const short = rows.find((row) => row.cells.length < width && isFull(row));
  if (short !== undefined) return tooShort(short, header.length);
  const remarks = [...table.slice(0, Math.max(0, at)), ...below.filter(isRemark)];
  const titles = [...remarks.map(rowTitle), ...(table[0]?.captions ?? [])];
  return accept({ series: readSeries(header, rows, titles, find), unread: lineLabels(remarks) });
}

export function tooLong({ line, cells }: TextRow, maxCells: number) {
  return refuse(
    `expected at most ${maxCells} columns, found ${cells.length}, at line ${line}, column ${maxCells + 1}`,
  );
}

export function tooShort({ line, cells }: TextRow, width: number) {
  return refuse(`expected ${width} cells, found ${cells.length}, at line ${line}`);
}

export function rowTitle({ cells }: TextRow): string {
  return cells.filter(Boolean).join(', ');
}

export function lineLabels(rows: TextTable): readonly string[] {
  return rows.map(({ line }) => `line ${line}`);
}

export function namesBothEnds({ cells }: TextRow): boolean {
  const only = (end: 'from' | 'to', other: 'from' | 'to') =>
    cells.some((cell) => hasRole(cell, end) && !hasRole(cell, other));
  return only('from', 'to') && only('to', 'from');
}

/** Two places and a missing delay, below a header that names delays. */
function isPair(header: TextRow | undefined, row: TextRow | undefined, find: FindPlace): boolean {
  const isDelay = (heading: string, column: number) => {
    const cell = row?.cells[column] ?? '';
    return column > 1 && namesDelays(heading) && isBlank(cell) && find(cell) === undefined;
  };
  return header?.cells.some(isDelay) === true;
}

function readSeries(header: readonly string[], rows: TextTable, titles: readonly string[], find: FindPlace) {
  const step = Math.ceil(rows.length / sampleRows);
  const sample = rows.filter((_, at) => at % step === 0);
  const columns = header.map((heading, at) => {
    const cells = sample.map((row) => row.cells[at] ?? '').filter((cell) => !isBlank(cell));
    const isNumeric = namesDelays(heading) || 2 * cells.filter(looksNumeric).length > cells.length;
    return { heading, at, isNumeric, places: cells.filter(find).length };
  });
  const byPlaces = columns.toSorted((a, b) => b.places - a.places);
  const [namedFrom, namedTo] = (['from', 'to'] as const).map((end) =>
    byPlaces.find(({ heading }) => hasRole(heading, end) && !namesDelays(heading)),
  );
  const [from, to] =
    namedFrom && namedTo ? [namedFrom, namedTo] : byPlaces.slice(0, 2).sort((a, b) => a.at - b.at);
  const others = columns.filter((column) => column !== from && column !== to);
  const cell = (row: TextRow, column: { readonly at: number } | undefined) =>
    row.cells[column?.at ?? -1] ?? '';
  const unit = others.find(({ heading }) => hasRole(heading, 'unit'));
  const metric = others.find(({ heading }) => hasRole(heading, 'metric') && !namesDelays(heading));
  const numeric = others.filter((column) => column.isNumeric && column !== metric);
  return [...groupBy(rows, (row) => cell(row, metric))].flatMap(([kind, some]) =>
    numeric.map((column): DelaySeries => {
      const heading = `${column.heading || `column ${column.at + 1}`} ${kind}`.trim();
      const measure = memoize((own: string) => detectMeasure([own, column.heading, kind, ...titles]));
      const entryOf = (row: TextRow) => ({
        from: cell(row, from),
        to: cell(row, to),
        delay: cell(row, column),
        measure: measure(cell(row, unit)),
        where: () => `line ${row.line}, column ${column.at + 1}`,
      });
      const isTwin = numeric.some((other) => other.at < column.at && other.heading === column.heading);
      const name = isTwin ? `${heading}, column ${column.at + 1}` : heading;
      return { name, heading, entries: () => some.map(entryOf) };
    }),
  );
}
