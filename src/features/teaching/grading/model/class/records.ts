/**
 * Splits a course site's CSV into records that keep their exact text. A CSV library drops the quotes and line
 * endings, and a gradebook must come back with all that we did not fill unchanged.
 */
import type { TextRow } from '../../../../../core/scenario/formats/text-table.ts';

export interface CsvRecord extends TextRow {
  /** The cells as the file has them, with their quotes and spaces. */
  readonly raw: readonly string[];
  readonly lineEnding: string;
}

/** The separators that Moodle offers, with their names. */
export const SEPARATORS: Readonly<Record<string, string>> = {
  ',': 'comma',
  '\t': 'tab',
  ';': 'semicolon',
  ':': 'colon',
};

const SAMPLE_RECORDS = 20;
const MIN_COLUMNS = 5;

export function splitRecords(text: string, separator: string, maxRecords = Infinity): readonly CsvRecord[] {
  const end = `(?=[${separator}\\r\\n]|$)`;
  const cell = `( *"([^"]*(?:""[^"]*)*)" *${end}|[^${separator}\\r\\n]*)(\\r\\n|[^]|$)`;
  const records: CsvRecord[] = [];
  let [line, raw, cells]: [number, string[], string[]] = [1, [], []];
  for (const [, written = '', quoted, after = ''] of text.matchAll(new RegExp(cell, 'gy'))) {
    raw.push(written);
    cells.push((quoted?.replaceAll('""', '"') ?? written).trim());
    if (after === separator) continue;
    records.push({ line, raw, cells, lineEnding: after });
    if (after === '' || records.length >= maxRecords) break;
    [line, raw, cells] = [line + raw.join().split(/\r\n?|\n/).length, [], []];
  }
  return records;
}

/**
 * The separator that gives the first records one width, as in any export. Unlike a count of characters, this
 * is not misled by semicolons in comments. It is undefined for a narrow or irregular table.
 */
export function findExportSeparator(text: string): string | undefined {
  const separators = Object.keys(SEPARATORS);
  const widths = separators.map((separator) => {
    const [first = 0, ...others] = splitRecords(text, separator, SAMPLE_RECORDS)
      .filter(({ cells }) => cells.some(Boolean))
      .map(({ cells }) => cells.length);
    return others.every((width) => width === first) ? first : 0;
  });
  return separators[widths.indexOf(Math.max(MIN_COLUMNS, ...widths))];
}

/** Turns the line breaks in a workbook's cells into spaces, so that line numbers are row numbers. */
export function flattenCells(sheet: string): string {
  return sheet.replace(/"([^"]*(?:""[^"]*)*)"/g, (quoted, inner: string) =>
    (inner.includes('"') ? quoted : inner).replace(/[\t\r\n]+/g, ' '),
  );
}
