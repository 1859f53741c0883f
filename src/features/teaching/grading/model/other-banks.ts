/**
 * Checks that each student has robbed their own bank. Another spelling of a name gives another bank, so a
 * student could otherwise try spellings until a friend's moves fit.
 */
import { isBank } from '../../banks/model/bank-challenge.ts';
import { chooseBank } from '../../banks/model/homework.ts';
import { isPlayedOn } from './assignment.ts';
import { listedSpellings } from './match.ts';
import { type GradeRow, studentsOf } from './row.ts';
import { type GradedEntry, isAnonymous } from './typed-names.ts';

/** @param decided the teacher's decisions, by the index of the entry */
export function withOtherBanksInDoubt(
  entries: readonly GradedEntry[],
  decided: ReadonlyMap<number, unknown> | undefined,
): readonly GradedEntry[] {
  return entries.map((entry, at) => {
    const doubt = decided?.has(at) ? null : findDoubt(entry);
    if (doubt === null) return entry;
    const unjudged = { outcome: 'needs a look', status: 'not judged', solved: false, score: null } as const;
    return { ...entry, row: { ...entry.row, ...unjudged, ...doubt, mayHaveWork: true } };
  });
}

function findDoubt(entry: GradedEntry): Pick<GradeRow, 'because' | 'playedInstead'> | null {
  const { row, graded } = entry;
  const { challenge, file } = graded;
  if (!isBank(challenge) || !file.ok || row.outcome === 'ignored') return null;
  if (!isPlayedOn(file.value, challenge)) {
    const playedInstead = file.value.handIn.title || file.value.handIn.challenge;
    return { playedInstead, because: `it was made with another link, whose title is “${playedInstead}”` };
  }
  const listed = listOwnNames(entry);
  const names = listed ?? [row.name];
  if (names.some((name) => chooseBank(challenge.homework, name) === challenge.bank)) return null;
  const source = listed === null ? 'its name' : 'the listed name or id';
  return { because: `it ${row.solved ? 'robs' : 'tries'} a bank other than the one that ${source} gives` };
}

/** Null if the class list cannot tell. In a SCORM package, the course site has chosen the name. */
function listOwnNames({ row }: GradedEntry): readonly string[] | null {
  if (row.student === null || row.isScorm || isAnonymous(row.student)) return null;
  return studentsOf(row).flatMap(listedSpellings);
}
