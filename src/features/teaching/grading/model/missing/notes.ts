/**
 * Finds what a student's row says that we do not understand as "nothing submitted": an extension, work that
 * waits for its grade, or a teacher's note in any language.
 */

import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import type { Titled } from '../assignment.ts';
import type { ClassList, Student } from '../class/class-list.ts';
import { withoutAccents } from '../class/spelling.ts';
import type { Worksheet } from '../class/worksheet.ts';
import { isAssignmentColumn, listGradeColumns, resemblesTitle } from '../gradebook/column.ts';
import { isEmptyCell } from '../reading.ts';
import { findGroupColumns } from './groups.ts';

export interface GradedExercise extends Titled {
  /** The column of its grades, if that is known. */
  readonly column: number | undefined;
}

/** Tells whether a cell that is not empty says something about the student's work. */
export type CellTest = (cell: string) => boolean;

/** For each such student who is not present: the heading and the text of the cell. */
export function findNotes(
  list: ClassList,
  present: ReadonlySet<Student>,
  exercise: GradedExercise,
): ReadonlyMap<Student, string> {
  const tests = list.worksheet
    ? listWorksheetTests(list, list.worksheet)
    : listTests(list, present, exercise);
  const missing = list.students.filter((student) => !present.has(student));
  return applyTests(list, missing, tests);
}

/** Quotes each student's first cell that passes the test of its column. */
export function applyTests(
  list: ClassList,
  students: readonly Student[],
  tests: ReadonlyMap<number, CellTest>,
): ReadonlyMap<Student, string> {
  const notes = new Map<Student, string>();
  for (const student of students)
    for (const [at, isNote] of tests) {
      const cell = listCells([student], at).find(isNote);
      if (cell !== undefined && !notes.has(student)) notes.set(student, `${list.headings[at]}: ${cell}`);
    }
  return notes;
}

/** Moodle joins the parts of a status with dashes (mod/assign/gradingtable.php). */
const NO_SUBMISSION = /^no submission( -( assignment is overdue by: [\w ]+?| graded| not marked)?)*$/i;

/** The online text and the feedback come after the time of the submission, unless the columns were moved. */
function listWorksheetTests(
  { headings, columns }: ClassList,
  worksheet: Worksheet,
): ReadonlyMap<number, CellTest> {
  const known = [...Object.values(worksheet), ...columns.ids];
  const tests = new Map<number, CellTest>([[worksheet.status, (cell) => !NO_SUBMISSION.test(cell)]]);
  for (const [at, heading] of headings.entries())
    if (!known.includes(at) && (at > worksheet.submitted || NOTE_HEADING.test(withoutAccents(heading))))
      tests.set(at, isText);
  return tests;
}

/** These patterns are for small letters without accents. Under the first two, even a number is a note. */
export const EXTENSION_HEADING = /exten[sd]|excus|verlanger|prolong|prorrog/;
export const DEADLINE_HEADING = /\b(due|deadline|frist|(late|grace|slip) days?)\b/;
export const NOTE_HEADING =
  /note|comment|remark|feedback|status|submi|partner|bemerk|kommentar|abgabe|observa|estado|statut/;
export const AFFILIATION_HEADING = /institut|department|abteilung|program|major|degree|studiengang|faculty/;
const PERSONAL_HEADING =
  /pronoun|gender|birth|phone|(last|ultimo|dernier) acces|zugriff|download|(current|final) (grade|score)/;

export const NOTHING =
  /^(no submission|not submitted|nothing|missing|none|no|false|0|enrolled|active|registered)$/i;
/** What the column of another assignment may hold instead of a number. */
const GRADE_WORD = /^([a-f][+-]?|ex|n\/a|late|(in)?complete|pass|fail|needs (grading|marking)|in progress)$/i;

export function isText(cell: string): boolean {
  return !NOTHING.test(cell) && !/^[-+]?\d+([.,]\d+)? ?%?$/.test(cell);
}

/** Until its column is known, that of any assignment may be this exercise's. */
export function isColumnKnown({ headings }: ClassList, { title, column }: GradedExercise): boolean {
  return column !== undefined || headings.some((heading) => resemblesTitle(heading, title));
}

function listTests(
  list: ClassList,
  present: ReadonlySet<Student>,
  exercise: GradedExercise,
): ReadonlyMap<number, CellTest> {
  const groups = findGroupColumns(list);
  const { title, column } = exercise;
  const mayBeAnyColumn = !isColumnKnown(list, exercise);

  function createTest(at: number): CellTest {
    const heading = list.headings[at] ?? '';
    if (at === column || resemblesTitle(heading, title)) return isText;
    if (isAssignmentColumn(list, heading)) {
      if (mayBeAnyColumn) return isText;
      if (list.site === 'Moodle') return () => false;
      // Other sites give a teacher's own column of notes the same form as that of an assignment.
      const isUnusual = createContentTest(list, present, at);
      return (cell) => isText(cell) && !GRADE_WORD.test(cell) && isUnusual(cell);
    }
    const plain = withoutAccents(heading);
    if (groups.includes(at) || PERSONAL_HEADING.test(plain)) return () => false;
    if (EXTENSION_HEADING.test(plain) || DEADLINE_HEADING.test(plain)) return (cell) => !NOTHING.test(cell);
    if (NOTE_HEADING.test(plain)) return isText;
    if (AFFILIATION_HEADING.test(plain)) return createSectionTest(list, present, at);
    return createContentTest(list, present, at);
  }

  return new Map(listGradeColumns(list).map((at) => [at, createTest(at)]));
}

/** A value that several missing students share, and nobody else, may be their section. */
function createSectionTest({ students }: ClassList, present: ReadonlySet<Student>, at: number): CellTest {
  const ofPresent = new Set(listCells([...present], at));
  const byValue = groupBy(listCells(students, at), (cell) => cell);
  const isShared = (cell: string): boolean => (byValue.get(cell)?.length ?? 0) > 1;
  // Grades are numbers too, but they rarely divide the whole class into groups.
  const areNumbered = [...byValue.keys()].every((cell) => /^[1-9]\d*$/.test(cell) && isShared(cell));
  return (cell) => (areNumbered || isText(cell)) && isShared(cell) && !ofPresent.has(cell);
}

/**
 * Under an unknown heading, a column holds notes if it is empty for most who have submitted. If they have
 * only a few different values, the column may be a status, and any other value is a note too. If all values
 * differ, they may be names, logins or dates, so a cell is a note only if it does not look like those.
 */
function createContentTest(list: ClassList, present: ReadonlySet<Student>, at: number): CellTest {
  const isSection = createSectionTest(list, present, at);
  const cells = listCells(list.students, at);
  const holdsNumbers = 2 * cells.filter((cell) => /^[\d.,]+$/.test(cell)).length > cells.length;
  if (holdsNumbers) return isSection;
  const ofPresent = listCells([...present], at);
  if (2 * ofPresent.length <= present.size) return isText;
  const usual = new Set(ofPresent);
  const isStatus = usual.size === 1 || 2 * usual.size <= ofPresent.length;
  if (isStatus) return (cell) => isText(cell) && !usual.has(cell);
  const allHaveDigits = ofPresent.every((cell) => /\d/.test(cell));
  const isRemark = (cell: string): boolean => !/\d/.test(cell) && (allHaveDigits || PHRASE.test(cell));
  return (cell) => isSection(cell) || (isText(cell) && isRemark(cell));
}

/** Several words, of which one begins with a small letter. */
const PHRASE = /^\p{Ll}.* | \p{Ll}/u;

/** The cells of these students in one column, without the empty ones. */
function listCells(students: readonly Student[], at: number): readonly string[] {
  return students
    .flatMap(({ rows }) => rows.map((cells) => cells[at] ?? ''))
    .filter((cell) => !isEmptyCell(cell));
}
