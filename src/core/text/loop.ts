/** Says how often the views of a loop have repeated. A trace cannot prove that they will do so for ever. */

import { numberWord } from './names.ts';

export function describeLoop(
  { period, repeats }: { readonly period: number; readonly repeats: number },
  viewWord = 'view',
): string {
  const count = numberWord(repeats).toLowerCase();
  if (period === 1) return `The same steps have repeated in ${count} ${viewWord}s without a decision.`;
  const views = `${numberWord(period).toLowerCase()} ${viewWord}s`;
  return `The same ${views} have repeated ${count} times without a decision.`;
}
