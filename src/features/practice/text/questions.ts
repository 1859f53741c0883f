/** The sentences of the questions that stand alone. */

import { joinWithAnd, sentenceCase } from '../../../core/text/names.ts';
import type { ChangeOutcome } from '../model/pack/exam.ts';

/** The answer that selects these of the question's items. */
export function selectionText(selected: readonly string[], items: readonly string[]): string {
  if (selected.length === 0) return items.length === 2 ? 'Neither' : 'None of them';
  const list = joinWithAnd(items.filter((item) => selected.includes(item)));
  if (selected.length < items.length) return `Only ${list}`;
  return items.length === 2 ? 'Both' : sentenceCase(list);
}

export function changeIntro(protocol: string, instead: string, replicas: number, mayLie: boolean): string {
  const faults = mayLie
    ? 'fewer than a third of them are faulty'
    : 'they may crash and restart, but never lie';
  return (
    `An implementation of ${protocol} makes one change. ${instead} There are ${replicas} replicas, and ` +
    `${faults}. Messages can be delayed, reordered or lost, until the network eventually becomes reliable.`
  );
}

export const CHANGE_PROMPT = 'What is the worst that this change can cause?';

export const STILL_PROVED =
  'A solver has proved agreement for our model of one slot with this change. The proof does not ' +
  'cover liveness.';

export function outcomeTexts(mayLie: boolean): Readonly<Record<ChangeOutcome, string>> {
  const fault = mayLie ? 'lies' : 'restarts';
  return {
    harmless: 'Nothing, because safety and liveness both still hold',
    stall: 'A correct replica can be stuck forever, but safety holds',
    'unsafe with fault': `Safety can be violated, but only if a replica ${fault}`,
    unsafe: `Safety can be violated even if no replica ${fault}`,
  };
}

export function droppedRuleText(rule: string, source: string): string {
  return `The rule before the change: ${rule} (${source})`;
}

export function shortfallText(found: number, asked: number): string {
  return `We found only ${found} of the ${asked} different questions that you asked for.`;
}
