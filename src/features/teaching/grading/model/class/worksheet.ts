/**
 * Recognises the grading worksheet of a Moodle assignment. Moodle translates its headings but keeps their
 * order (mod/assign/gradingtable.php), so a worksheet in another language is recognised by its shape.
 */
import type { TextRow } from '../../../../../core/scenario/formats/text-table.ts';
import type { ClassColumns } from './columns.ts';
import { exactKey } from './spelling.ts';

/** The index of each column, or -1 if the worksheet lacks it. */
export interface Worksheet {
  readonly participant: number;
  /** Anonymous marking leaves it out. */
  readonly name: number;
  readonly status: number;
  readonly group: number;
  readonly grade: number;
  /** It holds the maximum grade, or the words of a scale. */
  readonly maximum: number;
  readonly editable: number;
  readonly submitted: number;
  readonly graded: number;
}

type Column = readonly string[];

/** "Participant 7", "Teilnehmer/in7" or "參與者7". */
const PARTICIPANT = /^\p{L}[^\d@]{1,40}\d+$/u;
const KNOWN_PARTICIPANT = /^(participante?|partecipante|teilnehmer\/in|deelnemer) ?\d+$/i;
const HEADER_WITHIN = 40;
const SAMPLE = { rows: 200, columns: 60 };

/** Returns the columns and the index of the header among the rows, or null for any other table. */
export function findWorksheet(rows: readonly TextRow[]): { at: number; worksheet: Worksheet } | null {
  const isWide = ({ cells }: TextRow): boolean => cells.filter(Boolean).length > 2;
  const at = rows.slice(0, HEADER_WITHIN).findIndex(isWide);
  const headings = rows[at]?.cells.slice(0, SAMPLE.columns).map(exactKey) ?? [];
  const body = rows.slice(at + 1, at + SAMPLE.rows).filter(isWide);
  const columns = headings.map((_, index) => body.map(({ cells }) => cells[index] ?? ''));
  const participant = Math.max(headings.findIndex(Boolean), headings.indexOf('identifier'));
  if (!isMostly(columns[participant], PARTICIPANT)) return null;
  const worksheet = findByHeadings(headings, participant) ?? findByShape(columns, headings, participant);
  return worksheet && { at, worksheet };
}

function findByHeadings(headings: readonly string[], participant: number): Worksheet | null {
  const find = (heading: string): number => headings.indexOf(exactKey(heading));
  const [maximum, editable] = [Math.max(find('Maximum grade'), find('Scale')), find('Grade can be changed')];
  if (find('Identifier') < 0 || (maximum < 0 && editable < 0)) return null;
  return {
    participant,
    name: find('Full name'),
    status: find('Status'),
    group: find('Group'),
    grade: find('Grade'),
    maximum,
    editable,
    submitted: find('Last modified (submission)'),
    graded: find('Last modified (grade)'),
  };
}

const TIME_OR_DASH = /^'?-$|^\P{N}{0,40}(\p{N}{1,4}\P{N}{1,30}){2}\p{N}.{0,40}$/u;
const WORDS = /^\p{L}\P{N}*$/u;

/** The grade is followed by its maximum, perhaps a workflow state, a yes or no, and two columns of times. */
function findByShape(
  columns: readonly Column[],
  headings: readonly string[],
  participant: number,
): Worksheet | null {
  const times = [...columns.keys()].filter((at) => isMostly(columns[at], TIME_OR_DASH));
  const submitted = times.slice(0, -1).findLast((at) => at > 4 && isMostly(columns[at - 1], WORDS));
  if (submitted === undefined) return null;
  const isMaximum = (at: number): boolean =>
    columns[at]?.every((cell) => /^\p{N}/u.test(cell) || splitScale(cell).length > 1) === true;
  const before = [...columns.keys()].slice(participant + 1, submitted - 1);
  // Moodle joins the parts of a status with dashes.
  const status = before.find((at) => headings[at] === 'status' || isMostly(columns[at], / -( |$)/));
  const maximum = [submitted - 2, submitted - 3].find((at) => at !== status && isMaximum(at));
  if (maximum === undefined && !isMostly(columns[status ?? -1], / -( |$)/)) return null;
  const grade = maximum === undefined ? -1 : maximum - 1;
  const lastMail = before.findLast((at) => isMostly(columns[at], /@/));
  const statusAt = status ?? (lastMail === undefined ? grade - 1 : lastMail + 1);
  const isGroup = (at: number): boolean =>
    at > statusAt && at < grade && !times.includes(at) && isMostly(columns[at], /./);
  return {
    participant,
    name: statusAt > participant + 1 && lastMail !== participant + 1 ? participant + 1 : -1,
    status: statusAt,
    group: before.find(isGroup) ?? -1,
    grade,
    maximum: maximum ?? -1,
    editable: submitted - 1,
    submitted,
    graded: times.at(-1) ?? -1,
  };
}

/** True for rows with numbered participants and Moodle's status, in whatever order their columns are. */
export function resemblesWorksheet(rows: readonly (readonly string[])[]): boolean {
  const columns =
    rows[0]?.slice(0, SAMPLE.columns).map((_, at) => rows.map((cells) => cells[at] ?? '')) ?? [];
  const has = (pattern: RegExp): boolean => columns.some((column) => isMostly(column, pattern));
  return has(KNOWN_PARTICIPANT) || (has(PARTICIPANT) && has(/\S - +-$/));
}

function isMostly(column: Column | undefined, pattern: RegExp): boolean {
  return column !== undefined && 2 * column.filter((cell) => pattern.test(cell)).length > column.length;
}

/** The words of a scale, from the lowest grade. Moodle puts a line break or several spaces between them. */
export function splitScale(cell: string): readonly string[] {
  return cell.split(/\s{2,}|\n/);
}

/** Translated headings can mislead the general detection, so the worksheet's layout overrules it. */
export function worksheetColumns({ participant, name }: Worksheet, { ids }: ClassColumns): ClassColumns {
  return {
    names: name < 0 ? [] : [{ at: name, kind: 'name' }],
    ids: [...new Set([participant, ...ids])].filter((at) => at !== name),
  };
}

/** Whether a status says that the submission was late. It is undefined unless the status is in English. */
export function readLateStatus(status: string): boolean | undefined {
  return /^(submitted|no submission|draft|reopened)\b/i.test(status) ? /\blate\b/i.test(status) : undefined;
}

const NO = /^(no|non|nein|nee|nej|nei|ei|ne|nem|nie|não|nu|hayır|нет|ні|όχι|否|いいえ|아니오|không|tidak)$/i;

/** Reads the column "Grade can be changed". Moodle's upload skips a grade that is locked or overridden. */
export function isLocked(cells: readonly string[], worksheet: Worksheet | null): boolean {
  return worksheet !== null && NO.test(cells[worksheet.editable] ?? '');
}
