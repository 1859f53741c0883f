/**
 * Guesses the encoding of a class list that is not in Unicode. Detectors for prose fail on a list of names.
 * So each encoding is tried, and the one wins that gives known headings, typed names, and words like names.
 */
import { decodeText, detectEncoding } from '../../../../../core/scenario/formats/text-of.ts';
import type { Submission } from '../sources/submission.ts';
import { isKnownHeading } from './headings.ts';
import { accentedWords } from './spelling.ts';

/** A word whose letters fit, with at least one of ASCII. */
const LATIN = /^(?=.*[a-z])\p{sc=Latin}+$/iu;
const HAN = /^\p{sc=Han}+$/u;

/** With what a word looks like in each. Of two that fit equally well, the earlier one is taken. */
const LEGACY: Readonly<Record<string, RegExp>> = {
  'windows-1252': LATIN,
  'windows-1250': LATIN,
  'windows-1254': LATIN,
  'windows-1257': LATIN,
  macintosh: LATIN,
  'windows-1251': /^\p{sc=Cyrillic}+$/u,
  'koi8-r': /^\p{sc=Cyrillic}+$/u,
  'windows-1253': /^\p{sc=Greek}+$/u,
  'euc-kr': /^\p{sc=Hangul}+$/u,
  shift_jis: /^[\p{sc=Han}\u3041-\u30ff]+$/u,
  gb18030: HAN,
  big5: HAN,
  'windows-1255': /^\p{sc=Hebrew}+$/u,
  'windows-1256': /^\p{sc=Arabic}+$/u,
};

export const ENCODINGS: readonly string[] = ['utf-8', 'utf-16le', 'utf-16be', ...Object.keys(LEGACY)];

const SAMPLE_BYTES = 20_000;

/** The words of the names in the hand-ins. These are in Unicode. */
export function typedWords(all: readonly Submission[]): ReadonlySet<string> {
  return new Set(
    all.flatMap(({ file, sender }) =>
      accentedWords(`${file.ok ? file.value.handIn.name : ''} ${sender.label ?? ''}`),
    ),
  );
}

export function guessEncoding(bytes: Uint8Array, typedWords: ReadonlySet<string>): string {
  const unicode = detectEncoding(bytes);
  if (unicode !== 'windows-1252') return unicode;
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const scores = Object.entries(LEGACY).map(([encoding, pattern]) => {
    const words = decode(sample, encoding)
      .split(/[\s,;"'’|().-]+/)
      .filter((word) => /\P{ASCII}/u.test(word));
    const score = (word: string): number =>
      pattern.test(word)
        ? Number(isCasedLikeName(word)) +
          2 * Number(typedWords.has(word.toLowerCase()) || isKnownHeading(word))
        : 0;
    return words.reduce((sum, word) => sum + score(word), 0) / Math.max(1, words.length);
  });
  return Object.keys(LEGACY)[scores.indexOf(Math.max(...scores))] ?? unicode;
}

/** "Ada" and "ADA" are. Bytes of another alphabet give capitals at random, or none at all. */
function isCasedLikeName(word: string): boolean {
  return (
    word === word.toUpperCase() || (/^.\P{Lu}*$/u.test(word) && (/^\p{Lu}/u.test(word) || LATIN.test(word)))
  );
}

export function decode(bytes: Uint8Array, encoding: string): string {
  const western =
    encoding === 'windows-1252' && detectEncoding(bytes) === encoding ? decodeText(bytes) : null;
  return western?.ok ? western.value : new TextDecoder(encoding).decode(bytes);
}
