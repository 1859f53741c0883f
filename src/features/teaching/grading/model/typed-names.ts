/**
 * Checks the names and ids in submissions across a whole class. One name from several senders suggests a
 * copy. An id of a kind that the class list does not have says nothing about the student who used it.
 */
import { formatCount, joinWithAnd } from '../../../../core/text/names.ts';
import type { ClassList, Student } from './class/class-list.ts';
import { getFinder, isSimilar } from './class/finder.ts';
import { exactKey, plainWords } from './class/spelling.ts';

import type { Match } from './match.ts';
import { type Graded, type GradeRow, listGroups } from './row.ts';
import { type Sender, senderKey } from './sources/sender.ts';

export interface GradedEntry {
  readonly graded: Graded;
  readonly match: Match;
  /** Equal for the hand-ins of one person. */
  readonly author: string;
  readonly row: GradeRow;
}

const MAX_NAMED = 4;

/**
 * If several senders use one name, each of them whose name it is not known to be needs a look.
 * @param decided the teacher's decisions, by the index of the entry
 */
export function withCopiesInDoubt(
  entries: readonly GradedEntry[],
  list: ClassList | null,
  decided: ReadonlyMap<number, unknown> | undefined,
): readonly GradedEntry[] {
  const named = entries.filter(
    (entry) => entry.row.name !== '' && entry.row.outcome !== 'ignored' && identifySender(entry) !== '',
  );
  const remarks = new Map<GradedEntry, string>();
  for (const group of listGroups(named, ({ row }) => exactKey(row.name))) {
    const senders = listGroups(group, identifySender).flatMap(([first]) => (first ? senderName(first) : []));
    if (senders.length < 2) continue;
    const more = senders.length > MAX_NAMED ? [`${senders.length - MAX_NAMED} more`] : [];
    const names = joinWithAnd([...senders.slice(0, MAX_NAMED), ...more]);
    for (const entry of group) remarks.set(entry, `${names} submitted work under the same name or id`);
  }
  return entries.map((entry, at) => {
    const [{ row, match }, remark] = [entry, remarks.get(entry)];
    if (remark === undefined || row.outcome !== 'graded' || decided?.has(at) || isOwnName(entry, list))
      return entry;
    return {
      ...entry,
      match: { ...match, remarks: [remark], mayBeCopy: true },
      row: { ...row, outcome: 'needs a look', student: null, candidates: row.student ? [row.student] : [] },
    };
  });
}

function identifySender({ match, graded }: GradedEntry): string {
  return match.sender ? `${match.sender.lines}` : senderKey(graded.sender);
}

export function senderName({ match, row }: GradedEntry): string {
  return (match.sender ?? match.student)?.name ?? row.sender ?? row.name;
}

function isOwnName({ row, match, graded }: GradedEntry, list: ClassList | null): boolean {
  if (list !== null && match.sender !== undefined)
    return (
      getFinder(list.students).find(row.name).includes(match.sender) || isSimilar(row.name, match.sender)
    );
  return isCalled(graded.sender, row.name);
}

/** Sites change the order of a student's names, and Canvas also removes the spaces. */
export function isCalled({ texts }: Sender, name: string): boolean {
  const letters = (text: string): string => [...plainWords(text).join('')].sort().join('');
  return texts.some((text) => letters(text) === letters(name));
}

const ID_KINDS = {
  mail: /^\S+@\S+$/,
  number: /^[a-z]{0,3}\d[\d ./-]{2,}\d[a-z]?$/i,
  login: /^[a-z][\w.-]*$/i,
};

function kindOfId(text: string): string | undefined {
  return Object.entries(ID_KINDS).find(([, pattern]) => pattern.test(text.trim()))?.[0];
}

/** With anonymous marking, the list has no names. */
export function isAnonymous({ spellings, ids }: Student): boolean {
  return spellings.length === 0 && !ids.some(kindOfId);
}

/**
 * The rows with an id that the class list cannot confirm: a login that the course site chose, or an id of a
 * kind that the list has for nobody.
 * @param senders in the order of the rows
 */
export function findUnlistedIds(
  senders: readonly Sender[],
  rows: readonly GradeRow[],
  list: ClassList | null,
): ReadonlySet<GradeRow> {
  const listedKinds = new Set(
    list?.students.flatMap(({ ids, siteId }) => ids.filter((id) => id !== siteId).map(kindOfId)),
  );
  const names = rows.slice(0, senders.length).flatMap(({ name }) => name || []);
  // Any word could pass for a login, so it counts as one only if most of the class typed one.
  const usesLogins = names.filter((name) => kindOfId(name) === 'login').length > names.length / 2;
  const isUnlisted = ({ name, student, version }: GradeRow, at: number): boolean => {
    if (student === null || version === null) return false;
    if ([...student.spellings, ...student.ids].map(exactKey).includes(exactKey(name))) return false;
    if (senders[at]?.isScorm) return true;
    const kind = kindOfId(name);
    if (isAnonymous(student)) return true;
    return kind !== undefined && !listedKinds.has(kind) && (kind !== 'login' || usesLogins);
  };
  return new Set(rows.filter(isUnlisted));
}

export function unlistedIdNotes(unlisted: ReadonlySet<GradeRow>): readonly string[] {
  const [first] = unlisted;
  if (first === undefined) return [];
  const count = formatCount(unlisted.size, 'submission');
  return [`The class list has no ids such as “${first.name}”, so the id could not be checked in ${count}.`];
}
