/** Shrinks a failing deep run, while it fails in the same way and stays within the protocol's assumptions. */

import { known } from '../../assembly/known.ts';
import { findCrossFieldError } from '../../core/scenario/checks/cross-check.ts';
import { limits as fileLimits } from '../../core/scenario/limits.ts';
import type { SessionFile } from '../../core/scenario/types.ts';
import { caseCandidates } from '../minimise/candidates/candidates.ts';
import { type FailingCase, toScenario, toSessionFile } from '../minimise/candidates/case.ts';
import { caseKey, usualOptions } from '../minimise/minimise.ts';
import { createShrinker } from '../minimise/shrink/shrinker.ts';
import { type Failure, type Judgement, judge } from './judge.ts';
import { limits } from './limits.ts';
import type { DeepRun } from './run.ts';

export async function shrink(
  run: DeepRun,
  failure: Failure,
  budget: number = limits.shrinkEvents,
): Promise<SessionFile> {
  // A simpler run may take longer to fail.
  const until = { quiet: false, ms: Math.ceil(2 * (run.scenario.until.ms ?? 0)) };
  const whole: FailingCase = { scenario: { ...run.scenario, until }, commands: run.commands };
  const candidates = caseCandidates(usualOptions(whole));
  const shrinker = createShrinker(whole, { candidates, key: caseKey, maxRuns: budget });
  let { because } = failure;
  let left = budget;
  while (left > 0 && shrinker.question !== null) {
    const trial = await repeat(shrinker.question.candidate, 2 * run.events + limits.trialEvents);
    const again = trial?.failure?.property === failure.property ? trial.failure : null;
    because = again?.because ?? because;
    left -= limits.trialEvents + (trial?.harness.engine.state.events ?? 0);
    shrinker.answer({ breaks: again !== null, final: true });
  }
  return toSessionFile(shrinker.best, [because.slice(0, fileLimits.sentenceCharacters)], () => null);
}

/** Null if the case is not a valid scenario. */
async function repeat(candidate: FailingCase, maxEvents: number): Promise<Judgement | null> {
  const scenario = toScenario(candidate);
  if (findCrossFieldError(scenario, known) !== null) return null;
  return judge(scenario, async (harness) => {
    while (harness.engine.ended === null && harness.engine.state.events < maxEvents) await harness.instant();
  });
}
