/** A list of validators as text: CSV, a Markdown table, or lines with a name and a power each. */
import { withoutMark } from '../json.ts';
import { limits } from '../limits.ts';
import { accept, type Checked, refuse, show } from '../problem.ts';
import { readTextTables, type TextRow } from '../text-table.ts';
import { isNumeric, isPowerTitle, type List } from './columns.ts';

export function textList(text: string): Checked<List> {
  // A list that was pasted from a chat may have a code fence around it.
  const tables = readTextTables(text.replace(/^```\w*(?=\s*$)/gm, ''), limits.powerLines);
  if (!tables.ok) return tables;
  const [table = [], second] = tables.value;
  if (second !== undefined)
    return refuse(`expected one table, found another, at line ${second[0]?.line ?? 1}`);
  const first = table.findIndex(({ cells }) => cells.some(isNumeric) && filled(cells) > 1);
  if (first < 0) {
    const found = show(table[0]?.cells.join(' '));
    return refuse(`expected a name and a voting power, found ${found}, at line ${table[0]?.line ?? 1}`);
  }
  const head = table.slice(0, first).filter(({ cells }) => filled(cells) > 1);
  const header = head.findLast(({ cells }) => cells.some(isPowerTitle)) ?? head.at(-1);
  const start = header === undefined ? first : table.indexOf(header) + 1;
  const hasSum = table.at(-1)?.cells.some((cell) => /^(grand )?(total|sum):?$/i.test(cell));
  const body = table.slice(start, hasSum ? -1 : undefined);
  const left = [...table.slice(0, start), ...table.slice(start + body.length)].filter(
    (row) => row !== header,
  );
  const lines = withoutMark(text).split(/\r\n?|\n/);
  const width = header?.cells.length ?? Math.min(...body.map(({ cells }) => Math.max(2, cells.length)));
  const rows = body.map((row) => (width === 2 ? withWholeName(row, lines[row.line - 1] ?? '') : row));
  const long = rows.find(({ cells }) => filled(cells.slice(width)) > 0);
  if (long !== undefined) {
    const expected = `${width} cells, with quotes around one that has a comma`;
    return refuse(`expected ${expected}, found ${long.cells.length}, at line ${long.line}`);
  }
  return accept({
    header: header?.cells ?? null,
    rows: rows.map(({ line, cells }) => ({ where: `line ${line}`, cells })),
    notices: left.map(({ line, cells }) => `line ${line}, ${show(cells.join(' ').trim())}, is no validator`),
  });
}

function filled(cells: readonly string[]): number {
  return cells.filter((cell) => cell !== '').length;
}

/** A name with spaces or commas, and without quotes, was split into cells. Only the power is a number. */
function withWholeName(row: TextRow, line: string): TextRow {
  const power = row.cells.at(-1) ?? '';
  if (row.cells.length <= 2 || row.cells.findIndex(isNumeric) < row.cells.length - 1) return row;
  return {
    ...row,
    cells: [
      line
        .slice(0, line.lastIndexOf(power))
        .trimEnd()
        .replace(/[,;|]$/, ''),
      power,
    ],
  };
}
