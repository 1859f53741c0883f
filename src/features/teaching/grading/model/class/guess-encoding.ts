/**
 * Names the encoding of a class list. Outside Unicode it is a guess, which is often wrong for a few names.
 * So it gives way to an encoding in which the list has more of the names that the students typed.
 */

import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import { chardet } from 'jschardet';
import { isUnicode, LEGACY_ENCODINGS } from '../../../../../core/scenario/formats/encodings.ts';
import { detectEncoding } from '../../../../../core/scenario/formats/text-of.ts';
import type { Submission } from '../sources/submission.ts';
import { accentedWords } from './spelling.ts';

/** Names are looked for in this much of a list, once for each encoding. */
const SAMPLE_BYTES = 100_000;

/** The words of the submissions' names that are not in ASCII. */
export function typedWords(all: readonly Submission[]): ReadonlySet<string> {
  const names = all.map(
    ({ file, sender }) => `${file.ok ? file.value.handIn.name : ''} ${sender.label ?? ''}`,
  );
  return new Set(names.flatMap(accentedWords).filter((word) => /\P{ASCII}/u.test(word)));
}

export function guessEncoding(bytes: Uint8Array, typed: ReadonlySet<string>): string {
  const common = detectEncoding(bytes);
  if (isUnicode(common)) return common;
  const { encoding } = chardet.detect(bytes, {
    includeEncodings: Object.keys(LEGACY_ENCODINGS),
    maxBytes: bytes.length + 1,
    compatNames: false,
  });
  const guess = LEGACY_ENCODINGS[encoding ?? ''] ?? common;
  if (typed.size === 0) return guess;
  const candidates = [guess, ...Object.values(LEGACY_ENCODINGS)];
  const counts = candidates.map((candidate) => {
    const words = accentedWords(legacyHookDecode(bytes.subarray(0, SAMPLE_BYTES), candidate));
    return new Set(words.filter((word) => typed.has(word))).size;
  });
  return candidates[counts.indexOf(Math.max(...counts))] ?? guess;
}
