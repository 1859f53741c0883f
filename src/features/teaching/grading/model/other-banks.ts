/**
 * Checks that each student has robbed their own bank. Another spelling of a name gives another bank, so a
 * student could otherwise try spellings until a friend's moves fit.
 */
import { formatCount } from '../../../../core/text/names.ts';
import { isBank } from '../../banks/model/bank-challenge.ts';
import { chooseBank } from '../../banks/model/homework.ts';
import { isPlayedOn } from './assignment.ts';
import type { ClassList } from './class/class-list.ts';
import { getFinder } from './class/finder.ts';
import { accentedWords, plainWords, withoutAccents, withUmlautsSpelt } from './class/spelling.ts';
import { listedSpellings } from './match.ts';
import { type GradeRow, studentsOf } from './row.ts';
import { type GradedEntry, isAnonymous } from './typed-names.ts';

/** The names whose banks count for a hand-in, and where they come from. */
interface OwnNames {
  readonly names: readonly string[];
  readonly origin: string;
}

/** @param decided the teacher's decisions, by the index of the entry */
export function withOtherBanksInDoubt(
  entries: readonly GradedEntry[],
  list: ClassList | null,
  decided: ReadonlyMap<number, unknown> | undefined,
): readonly GradedEntry[] {
  const usesSenders = list === null && mostHaveBankOfSender(entries);
  return entries.map((entry, at) => {
    const { row, graded } = entry;
    const { challenge, file } = graded;
    if (!isBank(challenge) || !file.ok || row.outcome === 'ignored' || decided?.has(at)) return entry;
    if (!isPlayedOn(file.value, challenge)) {
      const playedInstead = file.value.handIn.title || file.value.handIn.challenge;
      const because = `it was made with another link, whose title is “${playedInstead}”`;
      return markUnjudged(entry, { playedInstead, because });
    }
    const known = findListedNames(entry, list) ?? (usesSenders ? findSenderNames(entry) : null);
    const own = known ?? { names: [row.name], origin: 'its name' };
    if (!hasBankOf(entry, own)) {
      const verb = row.solved ? 'robs' : 'tries';
      const because = `it ${verb} a bank other than the one that ${own.origin} gives`;
      return markUnjudged(entry, { because });
    }
    const isUnchecked = known === null && !row.isScorm && row.outcome === 'graded';
    return isUnchecked ? { ...entry, row: { ...row, isBankUnchecked: true } } : entry;
  });
}

function markUnjudged(entry: GradedEntry, doubt: Pick<GradeRow, 'because' | 'playedInstead'>): GradedEntry {
  const unjudged = { outcome: 'needs a look', status: 'not judged', solved: false, score: null } as const;
  return { ...entry, row: { ...entry.row, ...unjudged, ...doubt, mayHaveWork: true } };
}

function hasBankOf({ graded: { challenge } }: GradedEntry, { names }: OwnNames): boolean {
  return isBank(challenge) && names.some((name) => chooseBank(challenge.homework, name) === challenge.bank);
}

/** Null if the class list cannot tell. In a SCORM package, the course site has chosen the name. */
function findListedNames({ row }: GradedEntry, list: ClassList | null): OwnNames | null {
  if (list === null || row.student === null || row.isScorm || isAnonymous(row.student)) return null;
  const students = studentsOf(row);
  const named = getFinder(list.students).find(row.name);
  const listed = students.flatMap(listedSpellings);
  const typed = named.some((student) => students.includes(student))
    ? [withListedZeros(row.name, listed)]
    : [];
  return { names: [...listed, ...typed], origin: 'the listed name or id' };
}

/** The finder ignores leading zeros in every word, so only those of the list may choose a bank. */
function withListedZeros(name: string, listed: readonly string[]): string {
  const listedWords = new Set(listed.map(withoutAccents).flatMap(accentedWords));
  return accentedWords(withoutAccents(name))
    .flatMap((word) => (listedWords.has(word) ? word : plainWords(word)))
    .join(' ');
}

/** Null unless a site or a form names the sender. A student chooses the name of a file. */
function findSenderNames({ graded: { sender } }: GradedEntry): OwnNames | null {
  if (sender.label === undefined || sender.isScorm) return null;
  return { names: [...sender.texts, ...sender.texts.map(withUmlautsSpelt)], origin: 'its sender’s name' };
}

/** The senders say nothing about the banks if they are anonymous or groups, or if the class has typed ids. */
function mostHaveBankOfSender(entries: readonly GradedEntry[]): boolean {
  const results = entries.flatMap((entry) => {
    const own = isBank(entry.graded.challenge) ? findSenderNames(entry) : null;
    return own === null ? [] : hasBankOf(entry, own);
  });
  return 2 * results.filter(Boolean).length >= results.length;
}

export function uncheckedBankNotes(rows: readonly GradeRow[]): readonly string[] {
  const count = rows.filter(({ isBankUnchecked }) => isBankUnchecked).length;
  if (count === 0) return [];
  return [
    `For ${formatCount(count, 'submission')}, the grader could not check that the bank is the student’s ` +
      'own. To check it, grade with a class list that has the names or ids that your students typed.',
  ];
}
