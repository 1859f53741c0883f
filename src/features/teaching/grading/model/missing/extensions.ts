/**
 * Finds the students whose row says that their work is not final, because of a draft or an extension.
 * Unlike the notes on missing work, this must tell them from the usual status and feedback of a submission.
 */
import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import type { ClassList, Student } from '../class/class-list.ts';
import { withoutAccents } from '../class/spelling.ts';
import { readLateStatus } from '../class/worksheet.ts';
import { isAssignmentColumn, resemblesTitle } from '../gradebook/column.ts';
import { findGroupColumns } from './groups.ts';
import {
  AFFILIATION_HEADING,
  applyTests,
  type CellTest,
  DEADLINE_HEADING,
  EXTENSION_HEADING,
  type GradedExercise,
  isColumnKnown,
  isText,
  NOTE_HEADING,
  NOTHING,
} from './notes.ts';

/** These patterns are for small letters without accents. */
const DRAFT = /\b(draft|reopened|in progress|entwurf|brouillon|borrador|rascunho|bozza)\b|草稿|下書き/;
const MORE_TIME =
  /\bexten(sion|ded)\b|excused|verlanger|prolong|prorr?og|\b(more|extra) (day|week|time)|延[長长期]/;
const DENIED = /\b(no|file|keine) \w*(exten|verlanger)|extension (denied|refused|rejected)/;

/** For each such student: the heading and the text of the cell. */
export function findExtensions(
  list: ClassList,
  submitters: ReadonlySet<Student>,
  exercise: GradedExercise,
): ReadonlyMap<Student, string> {
  const { headings, columns, worksheet, students } = list;
  const skipped = [...columns.ids, ...columns.names.map(({ at }) => at), ...findGroupColumns(list)];
  const mayBeAnyColumn = !isColumnKnown(list, exercise);

  function createTest(at: number): CellTest {
    const heading = headings[at] ?? '';
    const plain = withoutAccents(heading);
    if (at === worksheet?.status) return createStatusTest(listColumn([...submitters], at));
    if (skipped.includes(at) || AFFILIATION_HEADING.test(plain)) return () => false;
    if (at === exercise.column) return saysUnfinished;
    const isAssignment = isAssignmentColumn(list, heading);
    // In the column of an assignment, a number is a grade rather than a count of days.
    const isEntry: CellTest = isAssignment ? isText : (cell) => !NOTHING.test(cell);
    if (EXTENSION_HEADING.test(plain)) return isEntry;
    const usual = findUsual(listColumn(students, at));
    if (DEADLINE_HEADING.test(plain)) return (cell) => isEntry(cell) && cell !== usual;
    const mayBeOwn = resemblesTitle(heading, exercise.title) || (isAssignment && mayBeAnyColumn);
    // In any language, a worksheet's feedback follows the time of the grade.
    const isFeedback = worksheet !== null && worksheet.graded >= 0 && at > worksheet.graded;
    return mayBeOwn || isFeedback || NOTE_HEADING.test(plain) ? saysUnfinished : () => false;
  }

  return applyTests(list, students, new Map(headings.map((_, at) => [at, createTest(at)])));
}

function saysUnfinished(cell: string): boolean {
  const plain = withoutAccents(cell);
  return DRAFT.test(plain) || (MORE_TIME.test(plain) && !DENIED.test(plain));
}

/** In an unknown language, only the usual status counts as final, and a year is that of an extension. */
function createStatusTest(statuses: readonly string[]): CellTest {
  // Moodle appends the lateness and the state of the grading after dashes.
  const firstPart = (status: string): string => status.split(' -')[0] ?? '';
  const usual = findUsual(statuses.map(firstPart));
  return (cell) => {
    const isEnglish = readLateStatus(cell) !== undefined;
    return saysUnfinished(cell) || (!isEnglish && (firstPart(cell) !== usual || /\d{4}/.test(cell)));
  };
}

function listColumn(students: readonly Student[], at: number): readonly string[] {
  return students.map(({ rows }) => rows[0]?.[at] ?? '');
}

/** The text that is more frequent than any other. It may be empty. */
function findUsual(cells: readonly string[]): string | undefined {
  const [first, second] = [...groupBy(cells, (cell) => cell).values()].sort((a, b) => b.length - a.length);
  return first?.length === second?.length ? undefined : first?.[0];
}
