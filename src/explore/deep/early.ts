/** Delivers messages before their time, as "Deliver now" does in the sandbox. No assumption forbids that. */

import { isLockStep } from '../../core/kernel/spec.ts';
import { envelopeId } from '../../core/kernel/trace.ts';
import { type Acts, aimedAt } from '../attack/situation.ts';
import { limits } from './limits.ts';
import type { DeepSituation, Strategy } from './situation.ts';

export function drawEarlyDeliveries({ rng, harness }: DeepSituation): readonly Strategy[] {
  if (!rng.chance('delivers-early', 0.15)) return [];
  const deliver = isLockStep(harness.engine.state.monitor.world.spec) ? overtakeTimer : overtakeMessages;
  let left: number = limits.earlyDeliveries;
  const strategy: Strategy = (situation) => {
    const acts = left > 0 ? deliver(situation) : [];
    left -= acts.length;
    return acts;
  };
  return [strategy];
}

function overtakeMessages(situation: DeepSituation): Acts {
  if (!situation.rng.chance('delivers-now', 0.3)) return [];
  return aimedAt(situation).map((envelope) => ({ do: 'deliver', message: envelopeId(envelope) }));
}

/**
 * In lock-step, the replicas begin a round one after the other, within one instant. A message can arrive in
 * between only if it is named before it is sent. A wrong guess is refused, and changes nothing.
 */
function overtakeTimer({ rng, question, trace }: DeepSituation): Acts {
  const from = rng.whole('early-sender', 0, question.replicas - 2);
  const to = rng.whole('early-receiver', from + 1, question.replicas - 1);
  const last = trace.flatMap(({ sent }) => sent).findLast((sent) => sent.from === from && sent.to === to);
  const message = envelopeId({ from, to, number: (last?.number ?? 0) + 1, duplicate: false });
  const delivery = { do: 'deliver', message, after: rng.whole('early-place', 1, to) } as const;
  return [delivery];
}
