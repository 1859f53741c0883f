/** The names of a run's values, by their number from 0: A to Z, then A2 to Z2, and so on. */

/** R2 is a replica. */
const LETTERS = 'ABCDEFGHIJKLMNOPQSTUVWXYZ';

export function letterOfNumber(number: number): string {
  const lap = Math.floor(number / LETTERS.length);
  return `${LETTERS[number % LETTERS.length]}${lap === 0 ? '' : lap + 1}`;
}
