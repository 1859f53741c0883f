/**
 * Finds the students whose row says that their work is not final: a draft, an extension or a teacher's note.
 * Unlike the notes on missing work, this must tell them from the usual status and feedback of a submission.
 */
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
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
  NOTHING,
} from './notes.ts';

/** These patterns are for small letters without accents. */
const DRAFT = /\b(draft|reopened|in progress|entwurf|brouillon|borrador|rascunho|bozza)\b|草稿|下書き/;
const MORE_TIME =
  /\bexten(sion|ded)\b|excused|verlanger|prolong|prorr?og|\b(more|extra) (day|week|time)|延[長长期]/;
const DENIED = /\b(no|file|keine) \w*(exten|verlanger)|extension (denied|refused|rejected)/;
const REMARK_HEADING = /\bnotes?\b|remark|status|bemerk|observa|estado|statut/;
const FINAL_STATUS = /^(submitted|late|on time|graded|needs (grading|marking))\b/i;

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
    if (at === worksheet?.status) return createStatusTest(findUsualCell([...submitters], at));
    if (skipped.includes(at) || AFFILIATION_HEADING.test(plain)) return () => false;
    if (at === exercise.column) return saysUnfinished;
    const isAssignment = isAssignmentColumn(list, heading);
    // In the column of an assignment, a number is a grade rather than a count of days.
    const isEntry: CellTest = isAssignment ? isText : (cell) => !NOTHING.test(cell);
    if (EXTENSION_HEADING.test(plain)) return isEntry;
    const usual = findUsualCell(students, at);
    if (DEADLINE_HEADING.test(plain)) return (cell) => isEntry(cell) && cell !== usual;
    if (REMARK_HEADING.test(plain))
      return (cell) => saysUnfinished(cell) || (cell !== usual && isRemark(cell));
    const isOtherAssignment = isAssignment && !mayBeAnyColumn && !resemblesTitle(heading, exercise.title);
    // A student writes the online text, and must not be able to claim an extension there.
    return isOtherAssignment || plain === 'online text' ? () => false : saysUnfinished;
  }

  return applyTests(list, students, new Map(headings.map((_, at) => [at, createTest(at)])));
}

function saysUnfinished(cell: string): boolean {
  const plain = withoutAccents(cell);
  return DRAFT.test(plain) || (MORE_TIME.test(plain) && !DENIED.test(plain));
}

function isRemark(cell: string): boolean {
  return isText(cell) && !FINAL_STATUS.test(cell) && !DENIED.test(withoutAccents(cell));
}

/** In an unknown language, only the usual status counts as final, and a year is that of an extension. */
function createStatusTest(usual: string | undefined): CellTest {
  return (cell) => {
    const isEnglish = readLateStatus(cell) !== undefined;
    return saysUnfinished(cell) || (!isEnglish && (cell !== usual || /\d{4}/.test(cell)));
  };
}

/** The text that is more frequent than any other in this column. It may be empty. */
function findUsualCell(students: readonly Student[], at: number): string | undefined {
  const cells = students.map(({ rows }) => rows[0]?.[at] ?? '');
  const [first, second] = [...groupBy(cells, (cell) => cell).values()].sort((a, b) => b.length - a.length);
  return first?.length === second?.length ? undefined : first?.[0];
}
