/**
 * A gradebook as a table, and the same table with some cells filled and some columns added. Any other cell
 * that is written keeps its exact text, and the file keeps its encoding, unless it is for Canvas.
 */
import { getBOMEncoding, isomorphicDecode, isomorphicEncode } from '@exodus/bytes/encoding.js';
import { utf16fromStringLoose } from '@exodus/bytes/utf16.js';
import { percentEncodeAfterEncoding } from '@exodus/bytes/whatwg.js';
import { isUnicode } from '../../../../../core/scenario/formats/encodings.ts';
import { detectDelimiter } from '../../../../../core/scenario/formats/text-table.ts';
import { accept, type Checked, refuse, show } from '../../../../../core/scenario/problem.ts';
import type { ClassList, Student } from '../class/class-list.ts';
import { type CsvRecord, findExportSeparator, splitRecords } from '../class/records.ts';
import { exactKey } from '../class/spelling.ts';

export interface Sheet {
  readonly list: ClassList;
  /** The separator of the file that we write. A workbook becomes CSV with commas. */
  readonly separator: string;
  /** The encoding of that file. Null for a workbook. */
  readonly encoding: string | null;
  /** By their first line. */
  readonly records: ReadonlyMap<number, CsvRecord>;
  readonly header: CsvRecord;
  /** Canvas's row "Points Possible". */
  readonly possible: CsvRecord | undefined;
}

export interface ColumnEdit {
  /** The index of the column, or -1 to add it. */
  readonly at: number;
  readonly heading: string;
  /** What a new column has in Canvas's row "Points Possible". */
  readonly possible: string;
  readonly cells: ReadonlyMap<Student, string>;
}

/** The students and the columns that a file holds. */
export interface Excerpt {
  readonly students: ReadonlySet<Student>;
  /** These come first, in this order. */
  readonly leading: readonly LeadingColumn[];
  /** These keep the order of the export. */
  readonly columns: ReadonlySet<number>;
}

export interface LeadingColumn {
  /** The index in the export, or -1 for a column that stays empty. */
  readonly at: number;
  readonly heading: string;
}

export function readSheet(list: ClassList): Checked<Sheet> {
  const { text, site, headerLine } = list;
  if (text.includes('moves:hand-in='))
    return refuse('expected the export of your gradebook (Grades › Export), found a SCORM report');
  const separator = findExportSeparator(text) ?? detectDelimiter(text.split(/\r\n?|\n/));
  const read = splitRecords(text, separator ?? ',');
  // Canvas reads only UTF-8, with commas or semicolons (lib/gradebook_importer.rb in canvas-lms).
  const encoding = site === 'Canvas' && list.encoding !== null ? 'utf-8' : list.encoding;
  const needsCommas = encoding === null || (site === 'Canvas' && separator !== ';');
  const converted =
    encoding === null
      ? convertWorkbook(read, list, separator ?? ',')
      : keepBytes(needsCommas ? read.map(quoteCommas) : read, { ...list, encoding }, separator ?? ',');
  if (!converted.ok) return converted;
  const all = converted.value;
  const header = all.find(({ line }) => line === headerLine);
  if (separator === undefined || header === undefined || header.cells.length < 2)
    return refuse('expected a gradebook with headings and several columns, found a plain list');
  return accept({
    list,
    separator: needsCommas ? ',' : separator,
    encoding,
    records: new Map(all.map((record) => [record.line, record])),
    header,
    possible: findPointsPossible(all, list),
  });
}

function quoteCommas(record: CsvRecord): CsvRecord {
  return { ...record, raw: record.raw.map((cell) => (/^ *"/.test(cell) ? cell : quoteCell(cell, ','))) };
}

/** Outside Unicode, `raw` has a character for each byte of the file, so a wrong guess changes no cell. */
function keepBytes(
  records: readonly CsvRecord[],
  { bytes, encoding }: ClassList,
  separator: string,
): Checked<readonly CsvRecord[]> {
  if (bytes === undefined || encoding === null || isUnicode(encoding)) return accept(records);
  const rows = splitRecords(isomorphicDecode(bytes), separator).map(({ raw }) => raw);
  const shifted = records.find(({ raw }, row) => raw.length !== rows[row]?.length);
  if (shifted !== undefined)
    return refuse(
      `expected an export in UTF-8, found one whose columns depend on its encoding, at line ${shifted.line}`,
    );
  return accept(records.map((record, row) => ({ ...record, raw: rows[row] ?? [] })));
}

/** A workbook marks a cell as text, but CSV cannot. So text that looks like a formula is refused. */
function convertWorkbook(
  records: readonly CsvRecord[],
  { text, original = text }: ClassList,
  separator: string,
): Checked<readonly CsvRecord[]> {
  const rows = splitRecords(original, separator).map(({ raw }) => raw.map(unquoteCell));
  for (const [row, cells] of rows.entries()) {
    const at = cells.findIndex(isFormula);
    if (at >= 0)
      return refuse(
        'expected an export as CSV, such as Moodle’s “Plain text file”, found a workbook whose text ' +
          `${show(cells[at])} in row ${row + 1}, column ${at + 1} would become a formula`,
      );
  }
  return accept(
    records.map((record, row) => ({ ...record, raw: (rows[row] ?? []).map((cell) => quoteCell(cell, ',')) })),
  );
}

function isFormula(cell: string): boolean {
  return /(^|;)[\s"]*([=@]|[+-][^;]*[(|!+])|^[+-].*[\p{L}*/^&]/u.test(cell) && Number.isNaN(Number(cell));
}

function unquoteCell(raw: string): string {
  return /^"(.*)"$/s.exec(raw)?.[1]?.replaceAll('""', '"') ?? raw;
}

/** In another language, the row is recognised by its place above the students. */
function findPointsPossible(records: readonly CsvRecord[], list: ClassList): CsvRecord | undefined {
  const [header, first] = [list.headerLine ?? 0, list.students[0]?.lines[0] ?? 0];
  const name = list.columns.names[0]?.at ?? 0;
  const id = list.headings.map(exactKey).indexOf('id');
  const isInPlace = ({ line, cells }: CsvRecord): boolean =>
    list.site === 'Canvas' && line > header && line < first && Boolean(cells[name]) && !cells[id];
  return (
    records.find(({ cells }) =>
      cells.some((cell) => /^p/i.test(cell) && exactKey(cell) === 'pointspossible'),
    ) ?? records.findLast(isInPlace)
  );
}

export function studentCells({ records }: Sheet, { lines: [line = 0] }: Student): readonly string[] {
  return records.get(line)?.cells ?? [];
}

/** Without an excerpt, it writes the whole table. */
export function writeSheet(
  sheet: Sheet,
  edits: readonly ColumnEdit[],
  excerpt?: Excerpt,
): Uint8Array<ArrayBuffer> {
  const { list, separator, records, header, possible } = sheet;
  const students = new Map(
    list.students.flatMap((student) => student.lines.map((line) => [line, student] as const)),
  );
  // Brightspace's last column must stay the last.
  const end = header.cells.length - Number(/End-of-Line/i.test(header.cells.at(-1) ?? ''));
  const isAllQuoted = header.raw.every((cell) => cell.startsWith('"'));
  const quote = (cell: string): string => quoteCell(toRaw(cell, sheet), separator, isAllQuoted);
  const editRecord = (record: CsvRecord): readonly string[] => {
    const student = students.get(record.line);
    if (record.line < header.line || (record.raw.length === 1 && student === undefined)) return record.raw;
    const raw = [...record.raw, ...header.raw.slice(record.raw.length).map(() => '')];
    const added: string[] = [];
    for (const edit of edits) {
      const cell = student && edit.cells.get(student);
      const label =
        record === header ? escapeFormula(edit.heading) : record === possible ? edit.possible : '';
      if (edit.at < 0) added.push(quote(cell ?? label));
      else if (cell !== undefined) raw[edit.at] = quote(cell);
    }
    const kept = [...raw.entries()].filter(([at]) => excerpt?.columns.has(at) ?? true);
    const position = kept.filter(([at]) => at < end).length;
    const leading = (excerpt?.leading ?? []).map(({ at, heading }) =>
      record === header ? quote(heading) : (raw[at] ?? ''),
    );
    return [...leading, ...kept.map(([, cell]) => cell).toSpliced(position, 0, ...added)];
  };
  const isWritten = (record: CsvRecord): boolean => {
    if (excerpt === undefined || record === header || record === possible) return true;
    const student = students.get(record.line);
    return student !== undefined && excerpt.students.has(student);
  };
  // Canvas refuses a file whose lines end in different ways.
  const endingOf = ({ lineEnding }: CsvRecord): string =>
    list.site === 'Canvas' && lineEnding !== '' ? header.lineEnding : lineEnding;
  const lines = [...records.values()]
    .filter(isWritten)
    .map((record) => editRecord(record).join(separator) + endingOf(record));
  return new Uint8Array(toBytes(lines.join(''), sheet));
}

/** A spreadsheet may split a cell at a semicolon, so a formula can begin there too. */
function escapeFormula(cell: string): string {
  return cell.replace(/(^|;)([\s"]*[=@+-])/g, "$1'$2");
}

function quoteCell(cell: string, separator: string, isForced = false): string {
  return isForced || /["\r\n]/.test(cell) || cell.includes(separator)
    ? `"${cell.replaceAll('"', '""')}"`
    : cell;
}

/** A new cell in the form of {@link keepBytes}. A letter that the encoding lacks is written as in HTML. */
function toRaw(cell: string, { encoding }: Sheet): string {
  if (encoding === null || isUnicode(encoding)) return cell;
  return unescape(percentEncodeAfterEncoding(encoding, cell, '%'));
}

/** A workbook becomes UTF-8, with the byte order mark by which Excel knows it. */
function toBytes(raw: string, { encoding, list }: Sheet): Uint8Array {
  if (encoding === null) return new TextEncoder().encode(`\ufeff${raw}`);
  if (!isUnicode(encoding)) return isomorphicEncode(raw);
  const marked = getBOMEncoding(list.bytes ?? new Uint8Array());
  if (encoding === 'utf-8') return new TextEncoder().encode(marked === 'utf-8' ? `\ufeff${raw}` : raw);
  return utf16fromStringLoose(`\ufeff${raw}`, (marked ?? encoding) === 'utf-16be' ? 'uint8-be' : 'uint8-le');
}
