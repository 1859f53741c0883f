/** Finds the groups and sections that a download lacks. A teacher often downloads only their own. */
import type { ClassList, Student } from '../class/class-list.ts';
import { TEAM_WORDS } from '../class/headings.ts';
import { plainWords, withoutAccents } from '../class/spelling.ts';
import { isAssignmentColumn } from '../gradebook/column.ts';
import { isEmptyCell } from '../reading.ts';
import type { GradeRow } from '../row.ts';
import { senderOfPath } from '../sources/sender.ts';

/** These patterns are for small letters without accents. */
const SECTION_WORDS = 'section|seccion|sezione|abschnitt|turma|tutor|cohort|kohorte|班|クラス|분반';

const TEAM_HEADING = new RegExp(`${TEAM_WORDS}|^pro[jy]e[ck]?to?( (name|title))?$`);
const SECTION_HEADING = new RegExp(
  `${SECTION_WORDS}|^(class|klasse|classe|lab|seminar|recitation|discussion|ubung|ta|marker|grader)$`,
);

/** Moodle's worksheet lists the students who have no group under this name. */
const NO_GROUP = 'Default group';

/** The columns that divide the class into teams, sections or both. */
export function findGroupColumns(list: ClassList): readonly number[] {
  if (list.worksheet !== null) return [list.worksheet.group].filter((at) => at >= 0);
  return findColumns(list, (heading) => TEAM_HEADING.test(heading) || SECTION_HEADING.test(heading));
}

/** The columns whose groups may submit their work together. */
export function findTeamColumns(list: ClassList): readonly number[] {
  return findColumns(list, (heading) => TEAM_HEADING.test(heading));
}

function findColumns(list: ClassList, fits: (heading: string) => boolean): readonly number[] {
  const names = list.columns.names.map(({ at }) => at);
  return (
    [...list.headings.entries()]
      .filter(([, heading]) => fits(withoutAccents(heading)) && !isAssignmentColumn(list, heading))
      // A heading such as "Section 2 quiz" is that of a grade.
      .filter(([, heading]) => !/\d/.test(heading))
      .map(([at]) => at)
      .filter((at) => !names.includes(at))
  );
}

/** A student who is listed twice may be in two groups. */
export function listGroupsOf({ rows }: Student, at: number): readonly string[] {
  return rows.map((cells) => cells[at] ?? '').filter((group) => !isEmptyCell(group) && group !== NO_GROUP);
}

/** For each student in whose group nobody has submitted anything: the heading and the name of that group. */
export function findMissingGroups(
  list: ClassList,
  present: ReadonlySet<Student>,
): ReadonlyMap<Student, string> {
  const missing = new Map<Student, string>();
  for (const at of findGroupColumns(list)) {
    const covered = new Set([...present].flatMap((student) => listGroupsOf(student, at)));
    // Canvas lists the sections of a student who is in several as "A and B".
    const isCovered = (group: string): boolean =>
      [group, ...group.split(/,? and |, /)].some((part) => covered.has(part));
    for (const student of list.students) {
      const groups = listGroupsOf(student, at);
      if (groups.length > 0 && !groups.some(isCovered))
        missing.set(student, `${list.headings[at]}: ${groups[0]}`);
    }
  }
  return missing;
}

/**
 * In the download of one group, Moodle puts that group before each student's name. Returns it if the class
 * list does not say who else is in it.
 */
export function findDownloadedGroup(submissions: readonly GradeRow[], list: ClassList): string | undefined {
  const prefixes = submissions.filter(({ student, team }) => student && !team).map(findPrefix);
  const [prefix] = prefixes;
  if (prefix === undefined || prefixes.includes(undefined)) return undefined;
  const key = (group: string): string => plainWords(group).join('');
  const isListed = findGroupColumns(list).some((at) =>
    list.students.some((student) => listGroupsOf(student, at).map(key).includes(key(prefix))),
  );
  return isListed ? undefined : prefix;
}

function findPrefix({ file, student }: GradeRow): string | undefined {
  const { site, label = '' } = senderOfPath(file);
  if (site !== 'Moodle') return undefined;
  const own = student?.spellings.flatMap(plainWords) ?? [];
  const parts = label.split('-');
  const nameAt = parts.findIndex((part) => plainWords(part).some((word) => own.includes(word)));
  return nameAt > 0 ? parts.slice(0, nameAt).join('-') : undefined;
}
