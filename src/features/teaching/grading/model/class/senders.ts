/** Finds the student or the group of the class list that a course site names as the sender of a file. */
import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import { remembered } from '../../../../../core/kernel/maps/remembered.ts';
import type { Sender } from '../sources/sender.ts';
import type { ClassList, Student } from './class-list.ts';
import { getFinder } from './finder.ts';
import { exactKey, plainWords } from './spelling.ts';

/** Returns null if the site's own export lacks the sender. */
export function findSenders(sender: Sender, list: ClassList): readonly Student[] | null {
  const { site, siteId, label = '' } = sender;
  if (siteId === undefined || site !== list.site || list.students[0]?.siteId === undefined)
    return findSendersByName(sender, list);
  const students = getFinder(list.students)
    .bySiteId(siteId)
    .filter((student) => site !== 'Moodle' || isFolderOf(student, label));
  return students.length > 0 ? students : null;
}

export function findSendersByName({ site, siteId, texts }: Sender, list: ClassList): readonly Student[] {
  const finder = getFinder(list.students);
  // Canvas writes the last name first, without a comma.
  const found = texts.map((text) => finder.find(text, site === 'Canvas' ? 'any order' : undefined));
  const students = found.find(({ length }) => length === 1) ?? found.find(({ length }) => length > 0) ?? [];
  const withId = students.filter(({ ids }) => siteId !== undefined && ids.includes(siteId));
  return withId.length === 1 ? withId : students;
}

/** Moodle's name for every folder under anonymous marking, in English. */
const ANONYMOUS = 'participant';

/** The number in a folder's name may be a group's, so the rest of the name must fit the participant too. */
function isFolderOf({ spellings, ids, group }: Student, label: string): boolean {
  if (spellings.length === 0 && group === undefined) return true;
  const words = (text: string): readonly string[] => plainWords(text.replace(/['/\d]/g, ''));
  const known = [...spellings, ...ids.filter((id) => !id.includes('@')), ANONYMOUS].flatMap(words);
  return words(label).some((word) => known.includes(word));
}

/** True for a Moodle folder that is named after no student. It may hold the work of a group. */
export function isUnknownFolder(sender: Sender, list: ClassList): boolean {
  if (sender.site !== 'Moodle' || exactKey(sender.label ?? '') === ANONYMOUS) return false;
  return (
    list.columns.names.length > 0 &&
    findSenders(sender, list)?.length === 0 &&
    getFinder(list.students).similar(sender.label ?? '').length === 0
  );
}

/** Moodle removes these characters from the name of a folder. */
const folderKey = (name: string): string => exactKey(name.replace(/[_&<>"`|':\\/]/g, ''));

const getGroups = remembered(
  ({ students }: ClassList): ReadonlyMap<string, readonly Student[]> =>
    groupBy(
      students.filter(({ group }) => group !== undefined),
      ({ group = '' }) => folderKey(group),
    ),
);

/** The members of the group that a Moodle folder is named after (mod/assign/classes/downloader.php). */
export function findTeam({ site, label = '' }: Sender, list: ClassList): readonly Student[] | undefined {
  const members = site === 'Moodle' ? getGroups(list).get(folderKey(label)) : undefined;
  return members?.every(({ group }) => group === members[0]?.group) ? members : undefined;
}
