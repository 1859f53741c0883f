/** The sentence above the map. It follows the messages that the answer has to wait for. */
import type { Endpoint, TimeUs } from '../../../core/kernel/ids.ts';
import { cityOf } from '../model/placement.ts';
import { type MapRun, stepsDone } from '../model/run.ts';
import { mapWords } from './map.ts';

export function momentWords(run: MapRun, at: TimeUs): string {
  const { placement, steps, latency, start, timerWait } = run;
  const where = (who: Endpoint) =>
    `${typeof who === 'number' ? `R${who}` : 'the client'} in ${cityOf(placement, who).name}`;
  if (latency === null) return `The payment of ${where('c0')} gets no answer.`;
  if (at < start + timerWait) return 'The payment waits until a timer starts the round that decides.';
  const done = stepsDone(run, at);
  const step = steps[done];
  if (step === undefined)
    return `The client has its answer. It had to wait for these ${done} messages, one after the other.`;
  return (
    `Message ${done + 1} of ${steps.length}: the ${step.type} of ${where(step.from)} needs ` +
    `${mapWords.time(step.time)} to reach ${where(step.to)}.`
  );
}
