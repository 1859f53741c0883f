/**
 * Writes the files that a teacher imports. A site may replace a grade with any cell of such a file, even an
 * empty one, so repeating the export would revert whatever was entered since.
 */
import type { ClassList, Student } from '../class/class-list.ts';
import { listCanvasColumns } from './canvas.ts';
import { findLateColumn, lateHeading } from './column.ts';
import { type ColumnPreview, isChanged } from './preview.ts';
import { type ColumnEdit, type Sheet, studentCells, writeSheet } from './sheet.ts';

export interface GradebookFile {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** The exercise, if each has a file of its own. */
  readonly title?: string;
}

export function writeFiles(sheet: Sheet, columns: readonly ColumnPreview[]): readonly GradebookFile[] {
  const { site, worksheet } = sheet.list;
  // No site imports a teacher's own list, and Moodle's upload skips a row that has changed since.
  if (site === null || worksheet !== null) return [{ bytes: writeSheet(sheet, listEdits(columns, sheet)) }];
  // In a shared file, a student's new grade for one exercise would bring along an ungraded cell of another.
  const rowCount = findChangedStudents(columns).size;
  const filled = columns.filter(({ changes }) => changes.some(isChanged));
  const repeatsCells = filled.some((column) => findChangedStudents([column]).size < rowCount);
  if (!repeatsCells) return [{ bytes: writeChanges(sheet, filled.length > 0 ? filled : columns) }];
  return filled.map((column) => ({ bytes: writeChanges(sheet, [column]), title: column.title }));
}

/** What goes before the extension in the name of a file. The first has nothing there. */
export function fileSuffix(index: number): string {
  return index === 0 ? '' : `-${index + 1}`;
}

function findChangedStudents(columns: readonly ColumnPreview[]): ReadonlySet<Student> {
  return new Set(columns.flatMap(({ changes }) => changes.filter(isChanged).map(({ student }) => student)));
}

function writeChanges(sheet: Sheet, columns: readonly ColumnPreview[]): Uint8Array<ArrayBuffer> {
  const edits = listEdits(columns, sheet);
  const isCanvas = sheet.list.site === 'Canvas';
  const keys = isCanvas ? [] : listKeyColumns(sheet.list);
  return writeSheet(sheet, edits, {
    students: findChangedStudents(columns),
    leading: isCanvas ? listCanvasColumns(sheet.list) : [],
    columns: new Set([...keys, ...edits.map(({ at }) => at)]),
  });
}

const KEY_HEADING = /^(Username|OrgDefinedId|Email address|End-of-Line Indicator|Last downloaded .*)$/i;
/** Moodle's export ends with the Unix time of its download, by which the import notices newer grades. */
const DOWNLOAD_TIME = /^1\d{9}$/;

/** The columns that a site's import needs besides the grades. */
function listKeyColumns({ headings, columns, students }: ClassList): readonly number[] {
  const needed = [...headings.keys()].filter(
    (at) => KEY_HEADING.test(headings[at] ?? '') || DOWNLOAD_TIME.test(students[0]?.rows[0]?.[at] ?? ''),
  );
  return [...columns.ids, ...columns.names.map(({ at }) => at), ...needed];
}

/** The grades of each exercise, and its marks of lateness if there are any. */
function listEdits(columns: readonly ColumnPreview[], sheet: Sheet): readonly ColumnEdit[] {
  const { site, headings } = sheet.list;
  return columns.flatMap(({ at, title, heading, scale, changes }) => {
    const cells = new Map(changes.filter(isChanged).map(({ student, after }) => [student, after]));
    const grades = { at, heading, possible: String(scale.points), cells };
    const lateAt = findLateColumn(site, headings, title);
    // Canvas has its own marks, and would offer to make an assignment of ours.
    if (site === 'Canvas' || (lateAt < 0 && !changes.some(({ isLate }) => isLate))) return [grades];
    // A note that the teacher has written into this column stays.
    const marks = changes
      .filter(({ isLate }) => isLate !== undefined)
      .filter(({ student }) => /^(late|-|)$/.test(studentCells(sheet, student)[lateAt] ?? ''))
      .map(({ student, isLate }) => [student, isLate ? 'late' : ''] as const);
    return [grades, { at: lateAt, heading: lateHeading(site, title), possible: '', cells: new Map(marks) }];
  });
}
