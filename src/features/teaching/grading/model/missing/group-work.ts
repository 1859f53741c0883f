/**
 * Recognises a download in which one file may stand for several students. It knows no site's names for
 * groups, and only asks whether the files are named after the students for whom they count.
 */
import type { ClassList, Student } from '../class/class-list.ts';
import { getFinder, isSimilar } from '../class/finder.ts';
import { TEAM_WORDS } from '../class/headings.ts';
import { plainWords, withoutAccents, withUmlautsSpelt } from '../class/spelling.ts';
import { type GradeRow, listGroups } from '../row.ts';
import { senderOfPath } from '../sources/sender.ts';
import { findTeamColumns, listGroupsOf } from './groups.ts';

interface OwnedRow extends GradeRow {
  readonly student: Student;
}

const isOwned = (row: GradeRow): row is OwnedRow => row.student !== null;

/** Returns the name of a file or a column that suggests group work. */
export function findGroupWorkSign(
  submissions: readonly GradeRow[],
  list: ClassList,
  missingCount: number,
): string | undefined {
  const owned = submissions.filter(isOwned);
  // If every pair submits once, half of the class is missing. Some students work alone.
  const areManyMissing = 3 * missingCount >= list.students.length;
  return (
    owned.find(({ team, isSenderUnknown }) => team !== undefined || isSenderUnknown)?.sender ??
    findTeamName(owned) ??
    findSingleGroup(owned, ({ groupAnswer = '' }) => groupAnswer)?.groupAnswer ??
    findOtherSender(owned, list, areManyMissing) ??
    (areManyMissing ? findOtherFolder(owned) : undefined) ??
    findTeamColumn(owned, list)
  );
}

const TEAM_NAME = new RegExp(`(?<!\\p{L})(?:${TEAM_WORDS})(?!\\p{L})[ _-]*[\\p{L}\\p{N}]+`, 'u');

/** A name such as "Team 4" in the path, the sender or the typed name. */
function findTeamName(rows: readonly OwnedRow[]): string | undefined {
  const findText = ({ file, sender, name }: OwnedRow): string | undefined =>
    [name, ...(sender === null ? listPathParts(file) : [sender])].find((text) => readTeamName(text) !== '');
  const row = findSingleGroup(rows, (each) => readTeamName(findText(each) ?? ''));
  return row && findText(row);
}

function readTeamName(text: string): string {
  return TEAM_NAME.exec(withoutAccents(text))?.[0] ?? '';
}

/** Returns a row of such a group if most groups have only one student's work. A section would have many. */
function findSingleGroup(
  rows: readonly OwnedRow[],
  groupOf: (row: OwnedRow) => string,
): OwnedRow | undefined {
  const groups = listGroups(rows, groupOf);
  const single = groups.filter((group) => new Set(group.map(({ student }) => student)).size === 1);
  return 2 * single.length > groups.length ? single[0]?.[0] : undefined;
}

/**
 * A sender whom the site does not call by the student's name or id. Another list than the site's own export
 * may lack the logins or spell the names differently, so there it needs a further sign.
 */
function findOtherSender(
  rows: readonly OwnedRow[],
  list: ClassList,
  areManyMissing: boolean,
): string | undefined {
  const finder = getFinder(list.students);
  const senders = rows.flatMap(({ file, student }) => {
    const { site, label, texts } = senderOfPath(file);
    // With anonymous grading, the site names nobody.
    if (label === undefined || texts.length === 0) return [];
    // Moodle's folders are checked when they are matched, but there one word of a name passes.
    if (site === 'Moodle' && (plainWords(label).length > 1 || !isSimilar(label, student))) return [];
    const names = site === 'Blackboard' ? texts : [label];
    // The teacher may have given one student's file to another.
    const isStudent = names.some(
      (name) => isCalled(student, name) || finder.find(name, 'any order').length > 0,
    );
    const isUnrelated = site !== 'Blackboard' && !sharesNameWith(student, label);
    return { label, isOwnExport: site === list.site, isOther: !isStudent, isUnrelated };
  });
  const others = senders.filter(({ isOther }) => isOther);
  const isCommon = areManyMissing && 2 * others.length >= senders.length;
  const areSomeStudents = others.length < senders.length;
  return others.find(
    ({ isOwnExport, isUnrelated }) => isOwnExport || isCommon || (isUnrelated && areSomeStudents),
  )?.label;
}

/** The words of each way to write the student's name. Sites drop or replace accents. */
function listNameForms({ spellings }: Student): readonly (readonly string[])[] {
  return spellings
    .flatMap((name) => [name, withUmlautsSpelt(name), name.replace(/[^ -~]/g, '')])
    .map(plainWords);
}

function sharesNameWith(student: Student, text: string): boolean {
  const joined = plainWords(text).join('');
  return listNameForms(student).some((words) => words.some((word) => joined.includes(word)));
}

/**
 * True if the text consists of the student's names and ids, which sites may join. One word of a longer name
 * is not enough, because a group may be named after a member.
 */
function isCalled(student: Student, text: string): boolean {
  const joined = plainWords(text).join('');
  const forms = [...listNameForms(student), ...student.ids.map(plainWords)];
  const words = forms.flat().sort((a, b) => b.length - a.length);
  const hasNothingElse = words.reduce((rest, word) => rest.replaceAll(word, ''), joined) === '';
  const isComplete = (form: readonly string[]): boolean =>
    form.filter((word) => joined.includes(word)).length >= Math.min(2, form.length);
  return hasNothingElse && forms.some(isComplete);
}

/** Without a site, the folder of each submission should be named after its student. */
function findOtherFolder(rows: readonly OwnedRow[]): string | undefined {
  const folderOf = ({ file, sender }: OwnedRow): string => (sender ? '' : (listPathParts(file).at(-2) ?? ''));
  const folders = listGroups(rows, folderOf);
  const others = folders.flatMap(([row, ...rest]) => {
    if (row === undefined || rest.some(({ student }) => student !== row.student)) return [];
    return listPathParts(row.file).some((part) => isSimilar(part, row.student)) ? [] : folderOf(row);
  });
  return others.length > 1 && 2 * others.length > folders.length ? others[0] : undefined;
}

/** A column of the class list in which most groups have submitted exactly once. */
function findTeamColumn(rows: readonly OwnedRow[], list: ClassList): string | undefined {
  const submitters = new Set(rows.map(({ student }) => student));
  const at = findTeamColumns(list).find((column) => {
    const counts = listGroups(list.students, (student) => listGroupsOf(student, column)[0] ?? '')
      .filter((members) => members.length > 1)
      .map((members) => members.filter((student) => submitters.has(student)).length)
      .filter((count) => count > 0);
    return 2 * counts.filter((count) => count === 1).length > counts.length;
  });
  return list.headings[at ?? -1];
}

/** The file and the two folders above it, as far as they are inside the download's zip. */
export function listPathParts(path: string): readonly string[] {
  return path
    .replace(/^.*?\.zip\//i, '')
    .split(/[/\\]/)
    .slice(-3);
}
