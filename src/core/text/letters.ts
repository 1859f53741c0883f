/** The names of a run's values, by their number from 0: A to Z, then A2 to Z2, and so on. */
const LETTERS = 26;

export function letterOfNumber(number: number): string {
  const lap = Math.floor(number / LETTERS);
  return `${String.fromCharCode('A'.charCodeAt(0) + (number % LETTERS))}${lap === 0 ? '' : lap + 1}`;
}
