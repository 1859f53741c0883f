/** Tells who has submitted something for an exercise, and who may have. */
import type { Student } from '../class/class-list.ts';
import { isEmptyCell } from '../reading.ts';
import { type GradeRow, isInDownload, studentsOf } from '../row.ts';

/** An unreadable file may be for any exercise. An empty id stands for all exercises. */
export function listSubmissions(rows: readonly GradeRow[], id: string): readonly GradeRow[] {
  return rows.filter((row) => isInDownload(row) && (id === '' || [id, ''].includes(row.challenge)));
}

export function findSubmitters(rows: readonly GradeRow[], id: string): ReadonlySet<Student> {
  return new Set(listSubmissions(rows, id).flatMap(studentsOf));
}

/** The students whose points in the table of grades are 0 or empty, as the teacher chooses. */
export function listMissingInRows(rows: readonly GradeRow[]): readonly Student[] {
  const missing = rows.filter(({ status, mayHaveWork }) => status === 'missing' && !mayHaveWork);
  return [...new Set(missing.flatMap(studentsOf))];
}

/** A submission whose sender is not known may belong to any student who has none. */
export function findOpenStudents(rows: readonly GradeRow[], id: string): (student: Student) => boolean {
  const own = listSubmissions(rows, id);
  const graded = new Set(
    own.filter(({ outcome, challenge }) => outcome === 'graded' && challenge !== '').flatMap(studentsOf),
  );
  const doubtful = own.filter(({ outcome }) => outcome === 'needs a look');
  const named = new Set(doubtful.flatMap((row) => [...studentsOf(row), ...row.candidates]));
  const unowned = own.filter(
    (row) => row.isSenderUnknown || (row.outcome === 'needs a look' && !row.student),
  );
  const allHaveCandidates = unowned.every(({ candidates }) => candidates.length > 0);
  // A worksheet tells who has sent nothing.
  const isRuledOut = ({ submitted }: Student): boolean =>
    allHaveCandidates && submitted !== undefined && isEmptyCell(submitted);
  return (student) =>
    named.has(student) || (unowned.length > 0 && !graded.has(student) && !isRuledOut(student));
}
