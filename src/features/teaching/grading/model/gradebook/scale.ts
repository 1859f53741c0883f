/**
 * Reads the maximum of a gradebook's column, and with it how grades are read and written: as points, or as
 * the two words of a pass/fail scale.
 */
import {
  type DecimalMark,
  detectDecimalMark,
  readNumber,
} from '../../../../../core/scenario/formats/numbers.ts';
import { accept, type Checked, refuse, show } from '../../../../../core/scenario/problem.ts';
import { formatCount } from '../../../../../core/text/names.ts';
import type { ClassList } from '../class/class-list.ts';
import { exactKey } from '../class/spelling.ts';
import { splitScale } from '../class/worksheet.ts';
import { type CellReading, readCell } from '../reading.ts';
import { type Asked, ask, type Question } from './question.ts';
import { type Sheet, studentCells } from './sheet.ts';

export interface GradeScale {
  /** As the file states it. It is null if the file states none that we can read. */
  readonly maximum: string | null;
  /** The value of a solution. */
  readonly points: number;
  readonly isPassFail: boolean;
  readonly warning?: string | undefined;
  parse(cell: string): number | undefined;
  /** Undefined if the scale has no such grade. */
  format(value: number): string | undefined;
}

/** @param points what the teacher gives for a solution */
export function readScale(
  sheet: Sheet,
  at: number,
  title: string,
  points: number | undefined,
): Asked<GradeScale> {
  const { worksheet, students } = sheet.list;
  const rows = students.map((student) => studentCells(sheet, student));
  if (worksheet === null) return readExportScale(sheet, rows, at, title, points);
  const stated = new Set(rows.flatMap((cells) => cells[worksheet.maximum] || []));
  return readWorksheetScale([...stated], points);
}

function parsePoints(cell: string, mark: DecimalMark | null): number | undefined {
  const number = readNumber(cell, { mark });
  return number.ok ? number.value : undefined;
}

function createPointScale(points: number, maximum: number | null, mark: DecimalMark | null): GradeScale {
  const format = (value: number): string => String(value).replace('.', mark ?? '.');
  return {
    maximum: maximum === null ? null : format(maximum),
    points,
    isPassFail: false,
    parse: (cell) => parsePoints(cell, mark),
    format,
  };
}

function readWorksheetScale(stated: readonly string[], points: number | undefined): Asked<GradeScale> {
  const [first = ''] = stated;
  if (splitScale(first).length > 1) return readPassFail(splitScale(first), points);
  // Moodle does not group digits, so 100.000 is a hundred with three decimals.
  const mark = detectDecimalMark(stated) ?? (/^\d\d+[.,]000$/.test(first) ? decimalMarkIn(first) : null);
  const maximum = parsePoints(first, mark);
  const other = stated.find((cell) => parsePoints(cell, mark) !== maximum);
  if (maximum === undefined || maximum <= 0 || other !== undefined) {
    const found = first === '' ? 'none' : show(first) + (other ? ` and ${show(other)}` : '');
    return refuse(`expected a grading worksheet with one maximum grade or scale, found ${found}`);
  }
  if (points !== undefined && points > maximum)
    return ask(
      'points',
      `expected at most ${maximum} points, because Moodle ignores higher grades, found ${points}`,
    );
  return accept(createPointScale(points ?? maximum, maximum, mark));
}

const decimalMarkIn = (number: string): DecimalMark => (number.includes(',') ? ',' : '.');

const FAILING = /^(fail|incomplete|unsatisf|durchgefallen|[eé]chec|reprobado|suspenso|(no|not|non|nicht)\b)/i;
const PASSING =
  /^(pass(ed)?|completed?|satisfactory|competent|yes|ja|oui|bestanden|réussi|apro[bv]ado|apto)$/i;

function readPassFail(words: readonly string[], points: number | undefined): Checked<GradeScale> {
  const [fail = '', pass = ''] = words;
  if (words.length > 2 || FAILING.test(pass) || PASSING.test(fail))
    return refuse(
      `expected points, or a scale of two grades such as Fail, Pass, found ${show(words.join(', '))}`,
    );
  const values = new Map(words.map((word, value) => [exactKey(word), value]));
  const warnings = [
    !FAILING.test(fail) && !PASSING.test(pass) && `Check that “${pass}” is the scale’s passing grade.`,
    points !== undefined && 'The assignment has a scale, so your points are not used.',
  ];
  return accept({
    maximum: pass,
    points: 1,
    isPassFail: true,
    warning: warnings.filter(Boolean).join(' '),
    parse: (cell) => values.get(exactKey(cell)),
    format: (value) => words[value],
  });
}

/** Blackboard and Brightspace state the maximum in the heading. */
const HEADING_MAXIMUM = /(?:Total Pts: *(?:up to )?|MaxPoints: *)([^\s\]>]+(?:\s\d[\d.,]*)*)/i;
/**
 * In another language or form, a maximum is a number in brackets or after a slash. "(881)" is Canvas's id.
 */
const UNREAD_MAXIMUM = /(?!\(\d+\))[[<(][^[\]<>()]*\p{Nd}[^[\]<>()]*[\]>)]|\/ ?\p{Nd}+/u;
/** Whether or not such a text is a maximum, a solution gets one point. */
const ONLY_ONE = /^[[<(/]\P{Nd}*1([.,]00?)?\P{Nd}*$/u;
const MONTH = '(jan|feb|apr|aug|sep|oct|nov|dec)[a-z]*|mar(ch)?|may|june?|july?';
/** The numbers of a date, a year or a part of the course are no maximum. */
const OTHER_NUMBER = new RegExp(
  [
    /\d+[-./]\d+[-./]\d+|\d+:\d\d|\b20[2-9]\d([-/]\d+)?\b/.source,
    `\\b(${MONTH})\\.? \\d+|\\d+\\.? (${MONTH})\\b`,
    /\b(due|week|part|lab|hw|homework|sheet|stage|chapter|unit|term|woche|blatt) ?\d+([./]\d+)?/.source,
  ].join('|'),
  'gi',
);

function readExportScale(
  { header, possible, list }: Sheet,
  rows: readonly (readonly string[])[],
  at: number,
  title: string,
  points: number | undefined,
): Asked<GradeScale> {
  const heading = header.cells[at] ?? '';
  const stated =
    HEADING_MAXIMUM.exec(heading)?.[1] ?? possible?.cells[at] ?? findUnreadMaximum(list, heading, title);
  const grades = rows.map((cells) => cells[at] ?? '');
  const mark = detectDecimalMark([stated, ...grades]) ?? detectDecimalMark(rows.flat());
  const reading = readCell(stated, (text) => parsePoints(text, mark));
  const maximum = reading.kind === 'value' && reading.value > 0 ? reading.value : null;
  if (points === undefined && maximum === null) {
    const askForPoints = (found: string): Question =>
      ask('points', `expected a maximum for “${heading}”, found ${found}`);
    if (reading.kind === 'unread' && !ONLY_ONE.test(stated)) return askForPoints(show(stated));
    const higher = grades.find((cell) => (parsePoints(cell, mark) ?? 0) > 1);
    if (higher !== undefined) return askForPoints(`only grades such as ${higher}`);
    if (list.site === 'Moodle') return askForPoints('none');
  }
  const scale = createPointScale(points ?? maximum ?? 1, maximum, mark);
  return accept({
    ...scale,
    warning: at < 0 && list.site === null ? undefined : describeMaximum(reading, points),
  });
}

/** Moodle's export never states a maximum, so a number in its heading belongs to the activity's name. */
function findUnreadMaximum({ site }: ClassList, heading: string, title: string): string {
  if (site === 'Moodle') return '';
  const rest = heading.slice(0, 500).replace(title, '').replace(OTHER_NUMBER, '…');
  return UNREAD_MAXIMUM.exec(rest)?.[0] ?? '';
}

function describeMaximum(maximum: CellReading<number>, points: number | undefined): string | undefined {
  if (maximum.kind === 'unread') return `The maximum ${show(maximum.text)} was not understood.`;
  if (maximum.kind === 'value')
    return (points ?? 0) > maximum.value || maximum.value <= 0
      ? `A solution gets more than the maximum of ${formatCount(maximum.value, 'point')}.`
      : undefined;
  return points === undefined
    ? 'The column states no maximum, so a solution gets 1 point. Set the points if it is worth more.'
    : undefined;
}
