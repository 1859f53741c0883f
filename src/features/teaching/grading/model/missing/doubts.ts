/**
 * A missing file does not prove that a student did no work, and a failed draft does not prove that the work
 * fails. This file collects the reasons to doubt it, and a student with such a reason never gets a 0.
 */
import type { ClassList, Student } from '../class/class-list.ts';
import { isEmptyCell } from '../reading.ts';
import { areAllForOtherChallenges, type GradeRow, isInDownload, studentsOf } from '../row.ts';
import { findExtensions } from './extensions.ts';
import { findGroupWorkSign } from './group-work.ts';
import { findDownloadedGroup, findMissingGroups } from './groups.ts';
import { findNotes, type GradedExercise } from './notes.ts';
import { findPartners } from './partners.ts';
import { findOpenStudents, findSubmitters, listSubmissions } from './submitters.ts';

/** What happens to the grade of a student who has submitted nothing, if there is no doubt about that. */
export type MissingPolicy = 'keep' | 'zero';

export type Doubt =
  | { readonly kind: 'open' | 'not found' | 'no link' | 'whole class' }
  | {
      readonly kind: 'group work' | 'partner' | 'whole group' | 'other group' | 'note';
      /** The text of the download or of the class list that raised the doubt. */
      readonly sign: string;
    };

export function findDoubts(
  rows: readonly GradeRow[],
  list: ClassList,
  exercise: GradedExercise,
): ReadonlyMap<Student, Doubt> {
  return new Map([...findUnfinished(rows, list, exercise), ...findMissingDoubts(rows, list, exercise)]);
}

/** The students who have no points yet, but a draft or an extension. That of one member covers a group. */
export function findUnfinished(
  rows: readonly GradeRow[],
  list: ClassList,
  exercise: GradedExercise,
): ReadonlyMap<Student, Doubt> {
  const submissions = listSubmissions(rows, exercise.id);
  const signs = new Map(findExtensions(list, findSubmitters(rows, exercise.id), exercise));
  for (const { team = [] } of submissions) {
    const sign = team.map((member) => signs.get(member)).find(Boolean);
    if (sign !== undefined) for (const member of team) signs.set(member, sign);
  }
  const successful = submissions.filter(({ outcome, points }) => outcome === 'graded' && points > 0);
  for (const student of successful.flatMap(studentsOf)) signs.delete(student);
  return new Map([...signs].map(([student, sign]) => [student, { kind: 'note', sign }]));
}

/** A submission that the teacher has left out raises no doubt, because the teacher has seen it. */
function findMissingDoubts(
  rows: readonly GradeRow[],
  list: ClassList,
  exercise: GradedExercise,
): ReadonlyMap<Student, Doubt> {
  const submissions = listSubmissions(rows, exercise.id);
  const submitters = findSubmitters(rows, exercise.id);
  const leftOut = new Set(rows.flatMap(({ leftOutFor }) => leftOutFor ?? []));
  const present = new Set([...submitters, ...leftOut]);
  const missing = list.students.filter((student) => !present.has(student));
  if (missing.length === 0) return new Map();

  // A worksheet has a status for each student, which says more than the names of the files.
  const named = list.worksheet === null ? submissions.filter(({ isScorm }) => !isScorm) : [];
  const groupWork = findGroupWorkSign(named, list, missing.length);
  const partners = findPartners(named, missing);
  const downloadedGroup = findDownloadedGroup(named, list);
  const missingGroups = findMissingGroups(list, present);
  const notes = findNotes(list, present, exercise);
  const isOpen = findOpenStudents(rows, exercise.id);
  const senders = new Set(rows.filter(isInDownload).flatMap(studentsOf));
  const isOtherAssignment = areAllForOtherChallenges(submissions);
  const lacksLink = submissions.some((row) => row.lacksLink);

  function findDoubt(student: Student): Doubt | undefined {
    if (groupWork !== undefined) return { kind: 'group work', sign: groupWork };
    if (isOpen(student)) return { kind: 'open' };
    if (!senders.has(student) && !isEmptyCell(student.submitted ?? '')) return { kind: 'not found' };
    if (lacksLink) return { kind: 'no link' };
    if (present.size === 0 || isOtherAssignment) return { kind: 'whole class' };
    const signs = [
      ['note', notes.get(student)],
      ['partner', partners.get(student)],
      ['whole group', missingGroups.get(student)],
      ['other group', downloadedGroup],
    ] as const;
    for (const [kind, sign] of signs) if (sign !== undefined) return { kind, sign };
    return undefined;
  }

  const doubts = new Map<Student, Doubt>();
  for (const student of missing) {
    const doubt = findDoubt(student);
    if (doubt !== undefined) doubts.set(student, doubt);
  }
  return doubts;
}
