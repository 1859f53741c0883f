/**
 * Finds the students who sent only files that are normally ignored, such as a hidden file or the challenge
 * itself. They did submit something, so they need a look instead of a 0.
 */
import { remembered } from '../../../../core/kernel/maps/remembered.ts';
import { refuse } from '../../../../core/scenario/problem.ts';
import type { ClassList, Student } from './class/class-list.ts';
import { getMatcher } from './match.ts';
import type { Graded } from './row.ts';
import { senderKey, senderOfPath } from './sources/sender.ts';

/** macOS names these after the file that they describe, which makes them look like another sender's. */
const MAC_METADATA = /(^|[/\\])\._[^/\\]*$/;

/** Turns the first ignored file of each such student into an unreadable submission. */
export function withLoneFilesInDoubt(all: readonly Graded[], list: ClassList | null): readonly Graded[] {
  if (list === null) return all;
  const listOwners = (graded: Graded): readonly (Student | string)[] => {
    const { team, student, candidates } = getMatcher(list)(graded);
    return team ?? (student === null ? candidates : [student]);
  };
  const read = all.filter(({ ignored }) => ignored === undefined);
  // Without any submission, the gradebook is refused as a whole.
  if (read.length === 0) return all;
  const present = new Set(['', ...read.flatMap((each) => [...listOwners(each), senderKey(each.sender)])]);
  return all.map((graded) => {
    if (graded.ignored === undefined || graded.sender.isScorm) return graded;
    const unreadable = toUnreadable(graded);
    const [students, key] = [listOwners(unreadable), senderKey(unreadable.sender)];
    const owners = students.length > 0 || MAC_METADATA.test(graded.source) ? students : [key];
    if ((key !== '' && present.has(key)) || owners.every((owner) => present.has(owner))) return graded;
    for (const owner of owners) present.add(owner);
    return unreadable;
  });
}

const toUnreadable = remembered(({ ignored, ...graded }: Graded): Graded => {
  const named = senderOfPath(graded.source);
  const problem = refuse(`expected a submission, found only ${ignored}`);
  const sender = { ...named, texts: [...named.texts, ...(named.site ? [] : graded.sender.texts)] };
  return { ...graded, sender, file: problem, grade: problem };
});
