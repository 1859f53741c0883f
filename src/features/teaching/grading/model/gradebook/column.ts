/**
 * Finds the column of an export that takes the grades of an exercise. Each site adds words of its own to the
 * title. If two columns fit, or if one has a similar title, the teacher chooses.
 */
import { accept, refuse } from '../../../../../core/scenario/problem.ts';
import type { ClassList } from '../class/class-list.ts';
import { exactKey, plainWords } from '../class/spelling.ts';
import { listSome } from '../names.ts';
import type { CourseSiteName } from '../sources/sender.ts';
import { type Asked, ask } from './question.ts';

/** The index of the column that the teacher chose for an exercise, by the id of that exercise. */
export type ColumnChoices = ReadonlyMap<string, number>;

/** Stands for the index of a column that is added to the file. */
export const NEW_COLUMN = -1;

/** What Canvas, Blackboard and Brightspace put after a title. */
const SUFFIX = / \(\d+\)$| ?(\[[^[\]]*\] ?)?\|\d+$| Points Grade( <.*>)?$| <[^<>]*>$/i;
/** Moodle writes "Assignment: Title (Real)", and translates the activity and the display type. */
const ACTIVITY = /^[^:]+:/;
const DISPLAY_TYPE = /[(（]([^()（）]+)[)）]$/;
const NOT_POINTS = /^(p(er|or|our|ro)[cz]ent|lett?e?r|note|buchstabe|feedback|retroal|comment)/i;
const PACKAGE = /scorm|lernpaket/i;

export function pointsHeading(site: CourseSiteName | null, title: string): string {
  return site === 'Brightspace' ? `${title} Points Grade` : title;
}

export function lateHeading(site: CourseSiteName | null, title: string): string {
  return site === 'Brightspace' ? `${title} late Text Grade` : `${title} late`;
}

/** A title may have a colon or brackets of its own, so the heading is tried with and without each part. */
function hasTitle(site: CourseSiteName | null, heading: string, title: string): boolean {
  const whole = heading
    .slice(0, 500)
    .normalize('NFKC')
    .replace(/^'|(?<=;)'/g, '');
  const item = whole.replace(DISPLAY_TYPE, '');
  const isMoodle = site === 'Moodle' || /\(Real\)$/i.test(whole);
  return [whole, whole.replace(SUFFIX, ''), ...(isMoodle ? [item, item.replace(ACTIVITY, '')] : [])]
    .map(exactKey)
    .includes(exactKey(title));
}

/** The index and the heading of each column that has exactly this title. */
export function findTitledColumns({ site, headings }: ClassList, title: string): readonly [number, string][] {
  return [...headings.entries()].filter(([, heading]) => hasTitle(site, heading, title));
}

/** The export's column for the marks of lateness, or -1. */
export function findLateColumn(
  site: CourseSiteName | null,
  header: readonly string[],
  title: string,
): number {
  return header.findIndex((heading) => hasTitle(site, heading, lateHeading(site, title)));
}

/** False if Moodle's heading names another kind of activity, whose grades no browser has computed. */
export function mayHoldPackageScores(heading: string, title: string): boolean {
  return PACKAGE.test(heading) || exactKey(heading).startsWith(exactKey(title));
}

/** The columns that a teacher may choose for the grades. */
export function listGradeColumns({ headings, columns, worksheet }: ClassList): readonly number[] {
  if (worksheet !== null) return [worksheet.grade];
  const keys = [...columns.ids, ...columns.names.map(({ at }) => at)];
  return [...headings.keys()].filter((at) => !keys.includes(at));
}

/** True if the heading has the form that a course site gives to the column of an assignment. */
export function isAssignmentColumn({ site }: ClassList, heading: string): boolean {
  if (/\(Real\)$/i.test(heading) || (site === 'Moodle' && DISPLAY_TYPE.test(heading)))
    return ACTIVITY.test(heading);
  return SUFFIX.test(heading.slice(0, 500));
}

/** True for "Homework 3: Depose the leader", and for "Depose leader", which has most words of the title. */
export function resemblesTitle(heading: string, title: string): boolean {
  const key = (text: string): string => ` ${plainWords(text).join(' ')} `;
  const words = plainWords(title).filter((word) => word.length > 3 || /\d/.test(word));
  const shared = words.filter((word) => key(heading).includes(` ${word} `));
  const hasSpaces = !/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u.test(title);
  const whole = hasSpaces ? key(title) : key(title).trim();
  return (whole.trim() !== '' && key(heading).includes(whole)) || 2 * shared.length > words.length;
}

/**
 * Returns {@link NEW_COLUMN} if the export has no column with this title or a similar one.
 * @param otherTitles those of the other exercises that are graded, whose columns are not this one's
 */
export function findGradeColumn(
  list: ClassList,
  title: string,
  otherTitles: readonly string[],
  isScorm: boolean,
): Asked<number> {
  if (list.worksheet !== null) return accept(list.worksheet.grade);
  const titled = findTitledColumns(list, title);
  if (titled.length === 0) {
    const similar = listFreeColumns(list, title, otherTitles)
      .filter(({ heading }) => resemblesTitle(heading, title))
      .filter(({ heading, isUngraded }) => isUngraded || !isInSameSeries(heading, title))
      .map(({ heading }) => heading);
    if (similar.length === 0) return accept(NEW_COLUMN);
    return ask('column or new', `expected a column named “${title}”, found ${quoteHeadings(similar)}`);
  }
  const numeric = titled.filter(
    ([, heading]) => heading === title || !NOT_POINTS.test(DISPLAY_TYPE.exec(heading)?.[1] ?? ''),
  );
  const sameKind = numeric.filter(([, heading]) => PACKAGE.test(heading) === isScorm);
  const [first, second] = sameKind.length > 0 ? sameKind : numeric;
  const found = quoteHeadings(titled.map(([, heading]) => heading));
  if (first === undefined)
    return refuse(`expected an export with the grade display type “Real”, found only ${found}`);
  if (second !== undefined) return ask('column', `expected one column with this title, found ${found}`);
  return accept(first[0]);
}

/** Names the columns that the teacher may have meant instead of a new one. */
export function warnAboutNewColumn(
  list: ClassList,
  title: string,
  otherTitles: readonly string[],
): string | undefined {
  const isAssignment = (heading: string): boolean =>
    isAssignmentColumn(list, heading) || isManualItem(heading);
  const others = listFreeColumns(list, title, otherTitles)
    .filter(
      ({ heading, isUngraded }) => resemblesTitle(heading, title) || (isUngraded && isAssignment(heading)),
    )
    .map(({ heading }) => heading);
  if (others.length === 0) return undefined;
  const which = others.length === 1 ? quoteHeadings(others) : `one of ${quoteHeadings(others)}`;
  return `“${title}” gets a new column. If its grades belong in ${which}, choose that column instead.`;
}

interface FreeColumn {
  readonly heading: string;
  /** Most students have no grade in it yet. */
  readonly isUngraded: boolean;
}

/** The columns that belong to none of the exercises that are graded. */
function listFreeColumns(
  list: ClassList,
  title: string,
  otherTitles: readonly string[],
): readonly FreeColumn[] {
  const { site, headings, students } = list;
  const taken = [...otherTitles, ...[title, ...otherTitles].map((each) => lateHeading(site, each))];
  // A site may have given 0 to everybody whose work it has not seen.
  const isUngraded = (at: number): boolean =>
    2 * students.filter(({ rows }) => /[1-9]|^EX$/.test(rows[0]?.[at] ?? '')).length < students.length;
  return listGradeColumns(list)
    .map((at) => ({ heading: headings[at] ?? '', isUngraded: isUngraded(at) }))
    .filter(({ heading }) => !taken.some((other) => hasTitle(site, heading, other)));
}

/** True if both begin alike and each has a word of its own, as do "Quorums, part 1" and "Quorums, part 2". */
function isInSameSeries(heading: string, title: string): boolean {
  const name = heading.slice(0, 500).replace(SUFFIX, '').replace(DISPLAY_TYPE, '');
  const wanted = plainWords(title);
  const differs = (words: readonly string[]): boolean =>
    words.some((word) => !wanted.includes(word)) && wanted.some((word) => !words.includes(word));
  return [name, name.replace(ACTIVITY, '')]
    .map(plainWords)
    .some((words) => words[0] === wanted[0] && differs(words));
}

/** In Moodle's export, a grade item that the teacher has added by hand has no activity before its name. */
function isManualItem(heading: string): boolean {
  return /(?<! total) \(Real\)$/i.test(heading);
}

function quoteHeadings(headings: readonly string[]): string {
  return listSome(headings.map((heading) => `“${heading}”`));
}
