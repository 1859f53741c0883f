/** Finds the header of a class list and its rows of students, among titles, notes and rows of the site. */
import {
  detectDelimiter,
  readCsv,
  readTextTables,
  type TextRow,
} from '../../../../../core/scenario/formats/text-table.ts';
import { accept, type Checked, refuse } from '../../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../../core/text/names.ts';
import { limits } from '../limits.ts';
import { isKnownHeading, kindOfHeading } from './headings.ts';
import { findExportSeparator } from './records.ts';
import { findWorksheet, type Worksheet } from './worksheet.ts';

/** Canvas adds these to its students, and a spreadsheet may end with a total. */
const NO_STUDENT = /^(points possible|student,? test|test student|manual posting.*|muted|total|average)$/i;
const HEADER_WITHIN = 10;

export const TOO_MANY = `expected at most ${groupDigits(limits.students)} students, found more`;

export interface ClassTable {
  readonly header: TextRow | undefined;
  readonly body: readonly TextRow[];
  readonly worksheet?: Worksheet | undefined;
}

export function parseTable(text: string): Checked<ClassTable> {
  const lines = text.split(/\r\n?|\n/);
  if (lines.length > 3 * limits.students) return refuse(TOO_MANY);
  const separator = findExportSeparator(text);
  const tables = separator ? readCsv(lines, separator) : readTextTables(text, lines.length);
  if (!tables.ok) return tables;
  const filled = tables.value
    .flat()
    .map(({ line, cells }) => ({ line, cells: cells.map((cell) => cell.trim()) }))
    .filter(({ cells }) => cells.some(Boolean));
  const rows = filled.map(({ line, cells }) => ({ line, cells: cells.map(unwrapCell) }));
  const { at = headerIndex(rows), worksheet } = findWorksheet(filled) ?? {};
  const header = rows[at];
  const body = rows
    .slice(at + 1)
    .filter(
      ({ cells }) =>
        cells.join() !== header?.cells.join() &&
        !cells.includes('Student, Test') &&
        !NO_STUDENT.test(cells.slice(0, 2).join(', ')) &&
        !NO_STUDENT.test(cells.find(Boolean) ?? ''),
    );
  // In a list of one column, the spaces and commas of a name split nothing.
  const isOneColumn =
    header === undefined
      ? detectDelimiter(lines) === undefined
      : !/[,;|\t]| {2}/.test(lines[header.line - 1]?.trim() ?? '');
  if (isOneColumn && separator === undefined)
    return accept({ header: header && { ...header, cells: ['Name', 'ID'] }, body: body.map(nameAndId) });
  // Titles above a table without a header, and notes below any table, have one cell.
  const isNote = ({ cells }: TextRow): boolean =>
    cells.filter(Boolean).length === 1 && /[\d:]/.test(cells.join('')) && /\s/.test(cells.join(''));
  return accept({ header, worksheet, body: body.filter((row) => !isNote(row)) });
}

/** Brightspace writes the id 1001 as #1001, and spreadsheets as 1001.0 or ="1001". */
function unwrapCell(cell: string): string {
  return cell.replace(/^#(?=\S+$)|^="(.*)"$|^(\d+)\.0+$/, '$1$2').replace(/\s+/g, ' ');
}

function mayBeId(cell = ''): boolean {
  return /[\d@]/.test(cell);
}

function nameAndId({ line, cells }: TextRow): TextRow {
  const words = cells.map((cell) =>
    cell.replace(/^["(<]|[")>]$/g, (mark) => (mayBeId(cell) || mark === '"' ? '' : mark)),
  );
  const isId = (word: string): boolean => mayBeId(word) && !/^\d{1,3}[.)]$/.test(word);
  return { line, cells: [words.filter((word) => !mayBeId(word)).join(' '), ...words.filter(isId)] };
}

/** The row with the most known headings. In another language, it is the one above a column of ids. */
function headerIndex(rows: readonly TextRow[]): number {
  const head = rows.slice(0, HEADER_WITHIN);
  // Far down, one heading is more likely a student's name.
  const counts = rows
    .slice(0, 4 * HEADER_WITHIN)
    .map(({ cells }) => headingCount(cells))
    .map((count, at) => (at < HEADER_WITHIN || count > 1 ? count : 0));
  if (Math.max(0, ...counts) > 0) return counts.indexOf(Math.max(...counts));
  const at = head.findIndex(({ cells }) => cells.filter(Boolean).length > 1);
  const below = rows.slice(at + 1, at + 1 + HEADER_WITHIN);
  const cells = head[at]?.cells ?? [];
  const isAboveIds = cells.some(
    (cell, column) => cell !== '' && below.every((row) => mayBeId(row.cells[column])),
  );
  return below.length > 0 && isAboveIds && !cells.some(mayBeId) ? at : -1;
}

/** "Sid Patel" is a student. A header has a column of names, or several headings, or nothing else. */
function headingCount(cells: readonly string[]): number {
  const known = cells.filter(isKnownHeading);
  const hasName = known.some((cell) => kindOfHeading(cell) !== 'id');
  if (cells.some(mayBeId))
    return known.length > 1 || (hasName && cells.filter(Boolean).length > 2 && isKnownHeading(cells[0] ?? ''))
      ? known.length
      : 0;
  const isAllHeadings = cells.every((cell) => isKnownHeading(cell) || /^(address|)$/i.test(cell));
  return hasName || known.length > 1 || isAllHeadings ? known.length : 0;
}
