/** The sentences that sum up a class, for the page and the command line. */
import { isUnicode } from '../../../../core/scenario/formats/encodings.ts';
import { formatCount, groupDigits, joinWithAnd } from '../../../../core/text/names.ts';
import { needsLink } from './assignment.ts';
import type { ClassList, Student } from './class/class-list.ts';
import { latenessNotes } from './lateness.ts';
import { listSome } from './names.ts';
import { uncheckedBankNotes } from './other-banks.ts';
import { areAllForOtherChallenges, type Graded, type GradeRow, type RowOutcome } from './row.ts';
import type { GradingContext } from './rows.ts';
import type { Submission } from './sources/submission.ts';
import { findUnlistedIds, unlistedIdNotes } from './typed-names.ts';

/** "200 submissions: 150 solved (90 at par), 46 not solved, 4 unreadable. 2 are missing." */
export function formatSummary(all: readonly GradeRow[]): string {
  const rows = all.filter(({ outcome }) => outcome !== 'ignored');
  const count = (wanted: GradeRow['status']): number => rows.filter(({ status }) => status === wanted).length;
  const atPar = rows.filter((row) => row.atPar).length;
  const partly = rows.filter(({ solved, points }) => !solved && points > 0).length;
  const unread = rows.filter(({ status }) => status === 'unreadable');
  const withoutLink = unread.filter(({ lacksLink }) => lacksLink).length;
  const withoutFile = unread.filter(({ lacksFile }) => lacksFile).length;
  const others = {
    'partly right': partly,
    'not solved': count('not solved') - partly,
    'not judged': count('not judged'),
    'waiting for the assignment’s link': withoutLink,
    'waiting for your challenge': withoutFile,
    unreadable: unread.length - withoutLink - withoutFile,
  };
  const parts = [
    `${groupDigits(count('solved'))} solved${atPar > 0 ? ` (${groupDigits(atPar)} at par)` : ''}`,
    ...Object.entries(others).flatMap(([words, number]) =>
      number > 0 ? `${groupDigits(number)} ${words}` : [],
    ),
  ];
  const missing = count('missing') > 0 ? ` ${formatCount(count('missing'), 'is', 'are')} missing.` : '';
  return `${formatCount(rows.length - count('missing'), 'submission')}: ${parts.join(', ')}.${missing}`;
}

/** "206 files, rows and links: 190 graded, 6 duplicates, 6 ignored, 4 need a look." */
export function formatInputCounts(rows: readonly GradeRow[]): string {
  const count = (wanted: RowOutcome | null): number =>
    rows.filter(({ outcome }) => outcome === wanted).length;
  const parts = [
    `${groupDigits(count('graded'))} graded`,
    formatCount(count('duplicate'), 'duplicate'),
    `${groupDigits(count('ignored'))} ignored`,
    `${formatCount(count('needs a look'), 'needs', 'need')} a look`,
  ];
  return `${itemsWords(rows.length - count(null))}: ${parts.join(', ')}.`;
}

export function itemsWords(count: number): string {
  return formatCount(count, 'file, row or link', 'files, rows and links');
}

/** "2 students from Canvas. Names are read from “Student”, and ids from “ID” and “SIS Login ID”." */
export function classListWords({ students, site, headings, columns, encoding }: ClassList): string {
  const quoteHeadings = (indexes: readonly number[]): string =>
    joinWithAnd(indexes.map((at) => `“${headings[at] ?? `column ${at + 1}`}”`)) || 'no column';
  const guessed = encoding === null || isUnicode(encoding) ? '' : ` The file was read as ${encoding}.`;
  const names = quoteHeadings(columns.names.map(({ at }) => at));
  const from = site === null ? '' : ` from ${site}`;
  const used = `Names are read from ${names}, and ids from ${quoteHeadings(columns.ids)}.`;
  return `${formatCount(students.length, 'student')}${from}. ${used}${guessed}`;
}

export function studentWords({ name, id, ids, lines }: Student): string {
  const key = id || (ids[0] ?? `line ${lines[0]}`);
  return key === name ? name : `${name} (${key})`;
}

/**
 * Null unless the list's encoding was guessed and a name has found no student.
 * @param how the way to choose an encoding, such as "with --encoding"
 */
export function guessedEncodingWords(
  rows: readonly GradeRow[],
  list: ClassList | null,
  how: string,
): string | null {
  if (!list?.isGuess) return null;
  const unmatched = rows.filter(({ outcome, student }) => outcome === 'needs a look' && student === null);
  const names = new Set(unmatched.flatMap(({ name, sender }) => name || sender || []));
  if (names.size === 0) return null;
  return (
    `No student was found for ${listSome([...names].map((name) => `“${name}”`))}. The class list is not in ` +
    `Unicode, so its encoding was guessed: ${list.encoding}. If its names look wrong, choose another ` +
    `encoding ${how}.`
  );
}

/** Null if every hand-in has found its challenge. */
export function unknownChallengeWords(all: readonly Graded[]): string | null {
  const unknown = all.flatMap(({ file, challenge, task }) =>
    file.ok && !challenge && !task ? file.value : [],
  );
  if (unknown.some(needsLink))
    return 'Some submissions are rounds or personal homework, so add the link that you gave the class.';
  return unknown.length > 0
    ? 'Some submissions are for another challenge. If you assigned it, add its file or its course.'
    : null;
}

/**
 * Null unless the assignment was guessed and a submission is for another challenge.
 * @param how the way to name the assignment, such as "with --challenge"
 */
export function guessedAssignmentWords(
  rows: readonly GradeRow[],
  { isGuess }: GradingContext['assignment'],
  how: string,
): string | null {
  const titles = listOtherChallenges(rows);
  if (!isGuess || titles.length === 0) return null;
  return (
    `Submissions for ${listSome(titles)} were not graded, because only what most students played counts as ` +
    `assigned. If you assigned more, select each challenge ${how}.`
  );
}

function listOtherChallenges(rows: readonly GradeRow[]): readonly string[] {
  return [...new Set(rows.flatMap(({ playedInstead }) => (playedInstead ? `“${playedInstead}”` : [])))];
}

function warnAboutAssignment(rows: readonly GradeRow[]): readonly string[] {
  if (!areAllForOtherChallenges(rows)) return [];
  const titles = listSome(listOtherChallenges(rows));
  return [
    `Warning: Check the assignment and its link, because all submissions are for another one: ${titles}.`,
  ];
}

/** What concerns the whole class is said once, instead of in a remark on every student. */
export function classNotes(
  found: readonly Submission[],
  rows: readonly GradeRow[],
  { list, due }: Pick<GradingContext, 'list' | 'due'>,
): readonly string[] {
  const senders = found.map(({ sender }) => sender);
  return [
    ...warnAboutAssignment(rows),
    ...unlistedIdNotes(findUnlistedIds(senders, rows, list)),
    ...uncheckedBankNotes(rows),
    ...latenessNotes(senders, rows, due),
  ];
}
