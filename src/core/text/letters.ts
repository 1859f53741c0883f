/** The names of a run's values, by their number from 0: A to Z, then A2 to Z2, and so on. */

/** R2 is a replica. */
const LETTERS = 'ABCDEFGHIJKLMNOPQSTUVWXYZ';

/** The reverse of {@link letterOfNumber}; null for any other text. */
export function numberOfLetter(name: string): number | null {
  const [, letter = '?', lap = '1'] = /^([A-Z])([1-9]\d*)?$/.exec(name) ?? [];
  const index = LETTERS.indexOf(letter);
  return index < 0 ? null : (Number(lap) - 1) * LETTERS.length + index;
}

export function letterOfNumber(number: number): string {
  const lap = Math.floor(number / LETTERS.length);
  return `${LETTERS[number % LETTERS.length]}${lap === 0 ? '' : lap + 1}`;
}
