/**
 * Reads the reasons of a step of a protocol file. They come from a repetition of the step, so a mistake in
 * them cannot change the run. A wrong reason is left out, and its author gets a warning.
 */
import type { Effect } from '../../core/kernel/effect.ts';
import type { Protocol } from '../../core/kernel/protocol.ts';
import type { Reason } from '../../core/kernel/shown/reason.ts';
import { isEqual } from './plain-data.ts';
import { findReasonProblem } from './reason-shape.ts';
import { type CodeTracker, isMistake } from './watch.ts';

type Step = ReturnType<Protocol<unknown>['step']>;

interface Repetition {
  readonly watch: CodeTracker;
  readonly replicas: number;
  /** Takes the step again, now with its reasons. */
  explain(): Step;
  /** The line that added the effect with this index. */
  findLine(index: number): number | undefined;
  /** Is told "expected …, found …, at …". */
  onProblem(sentence: string): void;
}

export function canHaveReason(effect: Effect): effect is Extract<Effect, { kind: 'cite' | 'refuse' }> {
  return effect.kind === 'cite' || effect.kind === 'refuse';
}

/** The step, with those of its reasons that the page can draw. */
export function withReasons(step: Step, repetition: Repetition): Step {
  const { watch, onProblem } = repetition;
  try {
    return watch.guard(
      () => readReasons(step, repetition),
      () => 'a reason that does not throw',
    );
  } catch (error) {
    if (!isMistake(error)) throw error;
    onProblem(error.message);
    return withoutReasons(step);
  }
}

function readReasons(step: Step, { watch, replicas, explain, findLine, onProblem }: Repetition): Step {
  const explained = explain();
  const plain = withoutReasons(step);
  if (!isEqual(plain, withoutReasons(explained)))
    throw watch.mistake('expected a reason that changes nothing, found one that changes its step');
  const effects = plain.effects.map((effect, index) => {
    const given = explained.effects[index];
    if (!canHaveReason(effect) || given === undefined || !('reason' in given)) return effect;
    const problem = findReasonProblem(given.reason, replicas);
    // The copy is plain data, which can cross to the page.
    if (problem === null) return { ...effect, reason: JSON.parse(JSON.stringify(given.reason)) as Reason };
    onProblem(watch.mistake(problem, findLine(index)).message);
    return effect;
  });
  return { ...step, effects };
}

function withoutReasons(step: Step): Step {
  const effects = step.effects.map((effect) => {
    if (!canHaveReason(effect)) return effect;
    const { reason: _reason, ...plain } = effect;
    return plain;
  });
  return { ...step, effects };
}
