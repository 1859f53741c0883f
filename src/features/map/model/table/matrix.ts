/** Parses a matrix of delays. Its columns are receivers and its rows are senders. It may be triangular. */

import type { TextRow, TextTable } from '../../../../core/scenario/formats/text-table.ts';
import { accept, type Checked } from '../../../../core/scenario/problem.ts';
import { isBlank, looksNumeric } from './cells.ts';
import { detectMeasure, hasRole } from './headings.ts';
import { lineLabels, rowTitle, tooLong, tooShort } from './list.ts';
import type { DelayEntry, FindPlace, Source } from './source.ts';

/** Returns null if the table is not a matrix, for example if no header row names a known place. */
export function parseMatrix(table: TextTable, find: FindPlace): Checked<Source> | null {
  const headerIndex = findHeaderRow(table, find);
  const headerCells = table[headerIndex]?.cells;
  if (headerCells === undefined) return null;
  const isRemark = ({ cells }: TextRow) => cells.filter(Boolean).length < 2 && !cells.some(looksNumeric);
  const isRow = (row: TextRow) =>
    !isRemark(row) ||
    row.cells.some((cell) => (row.cells.length > 1 ? find(cell) : headerCells.includes(cell)));
  const below = table.slice(headerIndex + 1);
  const rows = below.filter(isRow);
  const senderColumn = findSenderColumn(rows, headerCells, find);
  if (senderColumn === null) return null;
  const names = rows.map(
    ({ cells }, row) => (senderColumn === -1 ? headerCells[row] : cells[senderColumn]) ?? '',
  );
  const corner = headerCells[senderColumn] ?? '';
  const lacksCorner =
    senderColumn === 0 && corner !== '' && (find(corner) !== undefined || names.includes(corner));
  const header = lacksCorner ? ['', ...headerCells] : headerCells;
  const error = findShapeError(rows, names, header, lacksCorner);
  if (error !== null) return error;
  const remarks = [...table.slice(0, headerIndex), ...below.filter((row) => !isRow(row))];
  const titles = [header[senderColumn] ?? '', ...remarks.map(rowTitle), ...(table[0]?.captions ?? [])];
  const measures = header.map((name) => detectMeasure([/[([][^([]*$/.exec(name)?.[0] ?? '', ...titles]));
  const entries = rows.flatMap((row, index) =>
    header.flatMap((to, column): readonly DelayEntry[] => {
      const [from = '', delay = '', measure = {}] = [names[index], row.cells[column], measures[column]];
      const where = () => `line ${row.line}, column ${column + 1}`;
      return column === senderColumn || (to === '' && delay === '')
        ? []
        : [{ from, to, delay, measure, where }];
    }),
  );
  const name = hasRole(corner, 'quantity') && !hasRole(corner, 'delay') ? corner : '';
  return accept({ series: [{ name, heading: name, entries: () => entries }], unread: lineLabels(remarks) });
}

/** The header is the row above the delays that names the most places. More filled cells break a tie. */
function findHeaderRow(table: TextTable, find: FindPlace): number {
  const end = table.findIndex(({ cells }) => cells.some(looksNumeric) && cells.some(find));
  const scores = table.slice(0, end === -1 ? undefined : end).map(({ cells }) => {
    const [places, words] = [cells.filter(find).length, cells.filter((cell) => !isBlank(cell)).length];
    return places === 0 || cells.length < 2 ? 0 : places + words / (words + 1);
  });
  const best = scores.reduce((max, score) => Math.max(max, score), 0);
  return best === 0 ? -1 : scores.indexOf(best);
}

/** The column of the senders. -1 means a square matrix with unnamed rows, in the order of the header. */
function findSenderColumn(rows: TextTable, header: readonly string[], find: FindPlace): number | null {
  const counts = header.map((_, column) => rows.filter(({ cells }) => find(cells[column] ?? '')).length);
  const max = counts.reduce((best, count) => Math.max(best, count), 0);
  if (!rows.some(({ cells }) => cells.some(looksNumeric))) return null;
  if (max > 0) return counts.indexOf(max);
  if (rows.some(({ cells: [first = ''] }) => !looksNumeric(first) && !isBlank(first))) return 0;
  return rows.length === header.length && !header.includes('') ? -1 : null;
}

/** Where a row is too long or too short, nobody can tell to which columns its delays belong. */
function findShapeError(
  rows: TextTable,
  names: readonly string[],
  header: readonly string[],
  lacksCorner: boolean,
) {
  const long = rows.find(({ cells }) => cells.slice(header.length).some(Boolean));
  if (long !== undefined) return tooLong(long, header.length);
  const width = header.findLastIndex(Boolean) + 1;
  const diagonalColumns = names.map((name) => header.indexOf(name));
  const isLowerTriangle = rows.every(
    ({ cells }, at) => !cells.slice(diagonalColumns[at]).some(Boolean) && diagonalColumns[at] !== -1,
  );
  const lengths = rows.map(({ cells }) => cells.length);
  const grows = lengths.every((length, at) => at === 0 || length === (lengths[at - 1] ?? 0) + 1);
  const isShort = (length: number, at: number) =>
    length > 1 && length < width && !(length === width - 1 && diagonalColumns[at] === length);
  const isTriangle = isLowerTriangle || (grows && rows.length > 1);
  const short = isTriangle ? undefined : rows[lengths.findIndex((length, at) => isShort(length, at))];
  // Without a corner, the last receiver must have a column, unless a triangle leaves it out.
  const ambiguousRow =
    short ?? (lacksCorner && !isTriangle && lengths.every((length) => length < width) ? rows[0] : undefined);
  return ambiguousRow === undefined ? null : tooShort(ambiguousRow, width);
}
