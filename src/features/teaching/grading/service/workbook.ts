/** Reads an Excel workbook. The library believes what the file states, so its sizes are checked before. */

import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { writeZip } from '../../sites/model/write-zip.ts';
import { limits, sizeLimit } from '../model/limits.ts';
import { isZip, readZip } from '../model/sources/zip.ts';

const DAMAGED = 'expected a whole workbook, found one that is damaged';
const UNPACKED = sizeLimit('an unpacked workbook', 2 * limits.tableBytes);
const ZIP_LIMITS = { entries: 1_000, depth: limits.folderDepth };

export function isWorkbook(bytes: Uint8Array): boolean {
  const zip = isZip(bytes) ? readZip(bytes, ZIP_LIMITS) : null;
  return zip?.ok === true && zip.value.some(({ path }) => path === 'xl/workbook.xml');
}

/** Each sheet that is not empty, as text with tabs. */
export async function readWorkbook(bytes: Uint8Array): Promise<Checked<readonly string[]>> {
  const parts = unzipParts(bytes);
  if (!parts.ok) return parts;
  const { default: readSheets } = await import('read-excel-file/universal');
  try {
    // The library would unpack a large part in a worker, whose code the page's policy forbids.
    const sheets = await readSheets(writeZip(parts.value, 0), { parseNumber: (text) => text, trim: false });
    const texts = sheets.map(({ data }) => data.map((cells) => cells.map(cellText).join('\t')).join('\n'));
    return accept(texts.filter((text) => text.trim() !== ''));
  } catch {
    return refuse(DAMAGED);
  }
}

function cellText(cell: unknown): string {
  const text = cell instanceof Date ? cell.toISOString().slice(0, 19) : String(cell ?? '');
  // Excel may store a long id as 2.0260013E7.
  if (/^\d\.\d+E\+?\d\d?$/.test(text)) return String(Number(text));
  return /["\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

function unzipParts(bytes: Uint8Array): Checked<ReadonlyMap<string, Uint8Array>> {
  const zip = readZip(bytes, ZIP_LIMITS);
  if (!zip.ok) return zip;
  const entries = zip.value.filter(({ path }) => /\.xml(\.rels)?$/.test(path));
  if (entries.reduce((sum, { size }) => sum + size, 0) > UNPACKED.bytes) return refuse(UNPACKED.problem);
  const parts = new Map<string, Uint8Array>();
  let cells = 0;
  for (const { path, read } of entries) {
    const part = read();
    if (!part.ok) return refuse(DAMAGED);
    cells += cellCount(new TextDecoder('utf-8').decode(part.value));
    parts.set(path, part.value);
  }
  return cells > limits.cells
    ? refuse(`expected a workbook of at most ${groupDigits(limits.cells)} cells, found more`)
    : accept(parts);
}

/**
 * The library fills the rectangle up to the farthest cell with a value, and makes every row up to the last.
 */
function cellCount(xml: string): number {
  let [rows, columns, lastRow] = [0, 0, 0];
  for (const [, letters = '', row, end] of xml.matchAll(
    /<(?:\w+:)?(?:c|row)\s(?:[^<>]*?\s)?r\s*=\s*["']([A-Z]*)([^"'<>]*)["'][^<>]*?(\/?)>/g,
  )) {
    lastRow = Math.max(lastRow, Number(row) || 0);
    if (letters === '' || end === '/') continue;
    rows = Math.max(rows, Number(row) || 0);
    columns = Math.max(
      columns,
      [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0),
    );
  }
  return Math.max(rows * columns, lastRow);
}
