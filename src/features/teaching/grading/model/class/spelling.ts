/** The forms in which names and ids are compared. The strictest is that of a seed. */
import { withoutAccents } from '../../../banks/model/accents.ts';

export { exactKey } from '../../../../course/challenges/model/seed.ts';

export { withoutAccents };

/** The words of a text, with their accents. */
export function accentedWords(text: string): readonly string[] {
  return (
    text
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
  );
}

/** The words of a text, without accents and leading zeros. */
export function plainWords(text: string): readonly string[] {
  return accentedWords(withoutAccents(text)).map((word) => word.replace(/^0+(?=\d)/, ''));
}

/** True for "Hùng" against "Hưng". To leave accents out, or to add them to a word without any, is none. */
export function hasOtherAccents(typed: string, listed: string): boolean {
  const accentsOf = (word: string): readonly string[] =>
    word.normalize('NFD').match(/[\u0300-\u036f]/g) ?? [];
  return accentedWords(typed).some((word) => {
    const alike = accentedWords(listed).filter((other) => withoutAccents(other) === withoutAccents(word));
    const differs = (own: readonly string[]): boolean =>
      own.length > 0 && accentsOf(word).some((accent) => !own.includes(accent));
    return alike.length > 0 && alike.map(accentsOf).every(differs);
  });
}

/** "Müller" as it is typed on an English keyboard: "mueller". */
export function withUmlautsSpelt(text: string): string {
  return text.normalize('NFD').replace(/([aou])\u0308/gi, '$1e');
}

/**
 * Whether a typed word may be a listed one whose encoding was guessed. Only the ASCII letters at its two ends
 * are certain: "Dvoøák" may be "Dvořák" or "Dvorak".
 */
export function mayBeMisread(typed: string, listed: string): boolean {
  const parts = listed.split(/\P{ASCII}+/u).map((part) => part.toLowerCase());
  const start = parts[0] ?? '';
  const end = parts.at(-1) ?? '';
  const plain = withoutAccents(typed);
  if (parts.length === 1) return plain === start;
  if (start === '' && end === '') return /\P{ASCII}/u.test(typed);
  return plain.length > start.length + end.length && plain.startsWith(start) && plain.endsWith(end);
}

/** Splits only at ASCII, because a misread letter may look like punctuation. */
export function guessedWords(name: string): readonly string[] {
  return name.match(/[a-zA-Z\d\P{ASCII}]+/gu) ?? [];
}
