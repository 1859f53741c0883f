/** Says how often the views of a loop have repeated. A trace cannot prove that they will do so for ever. */

import { numberWord } from './names.ts';

export function describeLoop(
  { period, repeats }: { readonly period: number; readonly repeats: number },
  viewWord = 'view',
): string {
  const views = period === 1 ? `${viewWord} has` : `${numberWord(period).toLowerCase()} ${viewWord}s have`;
  return `The same ${views} repeated ${numberWord(repeats).toLowerCase()} times without a decision.`;
}
