/** Reads the answers of a form, or a course site's report: each row has a sender and a link. */
import { detectDelimiter, readCsv, type TextRow } from '../../../../../core/scenario/formats/text-table.ts';
import { refuse } from '../../../../../core/scenario/problem.ts';
import { joinPieces } from '../../../../course/challenges/model/hand-in-link.ts';
import { type ClassColumns, detectColumns, nameVariants } from '../class/columns.ts';
import { isKnownHeading, TEAM_WORDS } from '../class/headings.ts';
import { withoutAccents } from '../class/spelling.ts';
import { isEmptyCell } from '../reading.ts';
import { handInsOfStudent, hasLink } from './links.ts';
import type { Sender } from './sender.ts';
import { ignoredAt, NO_HAND_IN, type Submission } from './submission.ts';
import { MAX_TIME_LENGTH } from './time.ts';

/** The rows of a table. Null for other text, such as a letter. */
export function parseTable(path: string, text: string): readonly TextRow[] | null {
  const rows = /^\s*</.test(text) ? htmlRows(text) : csvRows(text);
  const isWide = ({ cells }: TextRow): boolean => cells.filter(Boolean).length > 1;
  // Titles above a header do not count.
  const top = rows.findIndex(isWide);
  const counted = rows[top]?.cells.some(isKnownHeading) ? rows.slice(top) : rows;
  const isTable =
    /\.[ct]sv$/i.test(path) || (counted.length > 1 && counted.filter(isWide).length >= 0.75 * counted.length);
  return isTable && !/\.(eml|mbox)$/i.test(path) && rows.some(({ cells }) => cells.some(hasLink))
    ? rows
    : null;
}

/** If one student's quotation mark breaks the table, each line is a row. */
function csvRows(text: string): readonly TextRow[] {
  const lines = text.split(/\r\n?|\n/);
  const delimiter = detectDelimiter(lines) ?? ',';
  const table = readCsv(lines, delimiter);
  const rows = table.ok
    ? table.value
    : lines.map((line, at) => ({ line: at + 1, cells: line.split(delimiter) }));
  return rows
    .map(({ line, cells }) => ({ line, cells: cells.map((cell) => cell.trim()) }))
    .filter(({ cells }) => cells.some(Boolean));
}

/** A cell with a link keeps its tags, because the link may be in one. */
function htmlRows(html: string): readonly TextRow[] {
  const plain = (cell: string): string =>
    hasLink(cell)
      ? cell
      : cell
          .replace(/^[^>]*>|<[^<>]*>|&nbsp;/g, ' ')
          .replace(/&#(\d{1,5});/g, (_, code: string) => String.fromCharCode(Number(code)))
          .replaceAll('&amp;', '&')
          .trim();
  const [before = '', ...rows] = html.split(/<tr\b/i);
  if (hasLink(before)) return [];
  return rows.map((row, at) => ({
    line: at + 1,
    cells: row
      .split(/<t[dh]\b/i)
      .slice(1)
      .map(plain),
  }));
}

/** True if a row with a link also has a mail address, or if a heading above it announces a name or an id. */
export function namesSenders(rows: readonly TextRow[]): boolean {
  const first = rows.findIndex(({ cells }) => cells.some(hasLink));
  return rows
    .slice(0, first + 1)
    .some(
      ({ cells }, at) =>
        cells.length > 1 && cells.some((cell) => (at < first ? isKnownHeading(cell) : cell.includes('@'))),
    );
}

export function* foundInTable(source: string, rows: readonly TextRow[]): Generator<Submission, void> {
  const first = rows.findIndex(({ cells }) => cells.some(hasLink));
  const column = rows[first]?.cells.findIndex(hasLink) ?? 0;
  const width = rows[first]?.cells.length ?? 0;
  const header = rows.slice(0, first).findIndex(({ cells }) => cells[column] && cells.length >= width);
  const body = rows.slice(header < 0 ? 0 : header + 1);
  const sample = body.slice(0, 200).map(({ cells }) => cells);
  const columns = header < 0 ? null : detectColumns(rows[header]?.cells ?? [], sample, 'headings');
  const headings = rows[header]?.cells ?? [];
  const timeColumns = findTimeColumns(headings, body);
  const groupColumns = [...headings.keys()].filter(
    (at) => at !== column && GROUP_HEADING.test(withoutAccents(headings[at] ?? '')),
  );
  const isScorm = rows.some(({ cells }) => cells.some((cell) => SCORM_DATA.test(cell)));
  for (const { line, cells } of body) {
    const times = timeColumns.map((at) => cells[at] ?? '').filter((cell) => !isEmptyCell(cell));
    const groupAnswer = groupColumns.flatMap((at) => cells[at] || []).join(', ');
    const place = `${source}, line ${line}`;
    const sender = { ...senderOfRow(cells, columns), times, isScorm, ...(groupAnswer && { groupAnswer }) };
    const files = handInsOfStudent(joinPieces(cells).join('|'));
    if (files.length > 0) for (const file of files) yield { source: place, sender, file };
    else if (cells[0]?.startsWith('cmi.')) yield ignoredAt(place, 'other data of a SCORM package');
    else if (/^-?$/.test(cells[column] ?? ''))
      // A score without moves may be forged, so the gradebook must know whose row this is.
      yield { ...ignoredAt(place, 'a row without an answer'), ...(isScorm && { sender }) };
    else yield { source: place, sender, file: refuse(NO_HAND_IN) };
  }
}

const GROUP_HEADING = new RegExp(`${TEAM_WORDS}|partner|members`);
const SCORM_DATA = /^(moves:hand-in=|(cmi\.)?suspend[_ ]data$)/i;
const TIME_HEADING =
  /^(time ?stamp|(completion|submission) (time|date)|submitted (at|on)|last accessed on)$/i;

/**
 * Finds the columns that are meant as times, whether or not they can be read. A date without a time of day
 * is a student's answer, unless its heading says otherwise.
 */
function findTimeColumns(headings: readonly string[], body: readonly TextRow[]): readonly number[] {
  const sample = body.filter(({ cells }) => cells.some(hasLink)).slice(0, 200);
  const looksLikeTime = (cell: string): boolean =>
    cell.length <= MAX_TIME_LENGTH &&
    /\p{Nd}{4}|\d[./-]\d+[./-]\d/u.test(cell) &&
    /\p{Nd}(:| ?[h時时시] ?)\p{Nd}{2}|\d{4}.* \d\d?\.\d\d/u.test(cell) &&
    !/@|^moves:|^\w+$|^[\d:.]+$/.test(cell);
  return [...(sample[0]?.cells.keys() ?? [])].filter(
    (at) =>
      TIME_HEADING.test(headings[at] ?? '') ||
      sample.filter(({ cells }) => looksLikeTime(cells[at] ?? '')).length >= sample.length / 2,
  );
}

/** A form has checked the mail address, so that comes before what the student typed. */
function senderOfRow(cells: readonly string[], columns: ClassColumns | null): Sender {
  const ids = columns?.ids.map((at) => cells[at] ?? '') ?? [];
  const names = columns === null ? [] : nameVariants(cells, columns);
  const texts = [...new Set([...ids.filter((id) => id.includes('@')), ...ids, ...names])].filter(
    (text) => text !== '' && !hasLink(text),
  );
  const [label] = texts;
  if (label !== undefined) return { label, texts };
  return {
    texts: cells.filter((cell) => /\p{L}/u.test(cell) && !hasLink(cell) && !cell.startsWith('cmi.')),
  };
}
