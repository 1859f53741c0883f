/** Finds the students who may have worked with a partner, in a class that otherwise submits alone. */
import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import type { Student } from '../class/class-list.ts';
import { findMisread } from '../class/finder.ts';
import { plainWords } from '../class/spelling.ts';
import type { GradeRow } from '../row.ts';
import { senderOfPath } from '../sources/sender.ts';
import { listPathParts } from './group-work.ts';

/** For each missing student who is named beside the author of a submission: the text that has it. */
export function findPartners(
  submissions: readonly GradeRow[],
  missing: readonly Student[],
): ReadonlyMap<Student, string> {
  const keys = missing.flatMap((student) =>
    [...new Set(listNames(student).flat())].map((word) => ({ word, student })),
  );
  const byWord = groupBy(keys, ({ word }) => word);
  const partners = new Map<Student, string>();
  for (const { student, name, file, groupAnswer } of submissions) {
    if (student === null) continue;
    const own = new Set(listNames(student).flat());
    const isFromSite = senderOfPath(file).site !== undefined;
    const texts = [name, ...listPathParts(file)];
    if (groupAnswer !== undefined) texts.push(`${student.name} & ${groupAnswer}`);
    for (const text of texts) {
      // A site puts numbers of its own into a path, which may equal a student's id by chance.
      const words = plainWords(text).filter((word) => text === name || !isFromSite || /\D/.test(word));
      if (!words.some((word) => own.has(word))) continue;
      const added = words.filter((word) => !own.has(word) && word.length > 2);
      if (added.length > 0) for (const other of findMisread(text, missing)) partners.set(other, text);
      const isList = JOINED.test(text);
      for (const { student: other } of added.flatMap((word) => byWord.get(word) ?? []))
        if (isList || listNames(other).some((parts) => parts.every((part) => words.includes(part))))
          partners.set(other, text);
    }
  }
  return partners;
}

/** In "Ann and Lars", a part of a name is enough. */
const JOINED = /[&+/]|\s(and|und|et|y)\s/i;

/** The words of each spelling and id. The domain of a mail address is left out, because many share it. */
function listNames({ spellings, ids }: Student): readonly (readonly string[])[] {
  return [...spellings, ...ids.map((id) => id.replace(/@.*/, ''))]
    .map(plainWords)
    .filter(({ length }) => length > 0);
}
