/** A student's own seed. */
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import type { HandIn } from './hand-in.ts';

/** Only capitals and spaces make no difference. Names with the same key have the same seed. */
export function exactKey(text: string): string {
  return text.normalize('NFKC').toLowerCase().replace(/\s+/g, '');
}

/** The result fits into an address. */
export function seedOfName(name: string, title: string): number {
  return Math.floor(drawAt(streamKey(0, `challenge/${title}/${exactKey(name)}`), 0) * 1_000_000_000);
}

/**
 * True if the hand-in's name gives its seed, with the challenge's title or with the title that it was made
 * for. So a corrected title keeps solved work. A student could choose that title, so grading remarks on it.
 */
export function hasOwnSeed({ name, seed, title: madeFor }: HandIn['handIn'], title: string): boolean {
  return seed === seedOfName(name, title) || (madeFor !== '' && seed === seedOfName(name, madeFor));
}
