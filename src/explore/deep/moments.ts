/** The events at which a fault is aimed. A fault at a random time seldom hits the instant that matters. */

import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import { type DeepSituation, listExecutedSlots, listTypes } from './situation.ts';

export type FaultTrigger = (event: ReplicaEvent, situation: DeepSituation) => boolean;

export function drawTrigger(situation: DeepSituation): FaultTrigger {
  const { rng } = situation;
  return rng.pick<FaultTrigger>('moment', [
    sendsOneOf(listTypes(situation, /proposal/)),
    sendsOneOf(listTypes(situation, /vote/)),
    sendsOneOf(rng.some('moment-types', listTypes(situation, /./))),
    usesNewRule(),
    usesNewRule(),
    decidesAlone,
    catchesUp,
    ({ input }) => input.kind === 'start' || input.kind === 'recover',
  ]);
}

export function sendsOneOf(types: readonly string[]): FaultTrigger {
  return ({ sent }) => sent.some(({ message, resend }) => !resend && types.includes(message.type));
}

/** A rare rule gets as many faults as one that fires all the time. */
function usesNewRule(): FaultTrigger {
  const used = new Set<string>();
  return ({ replica, effects }) => {
    const before = used.size;
    for (const effect of effects) if (effect.kind === 'cite') used.add(`${replica} ${effect.rule}`);
    return used.size > before;
  };
}

export function decidesAlone({ effects }: ReplicaEvent, situation: DeepSituation): boolean {
  const commit = effects.findLast((effect) => effect.kind === 'commit');
  if (commit === undefined) return false;
  return listExecutedSlots(situation).filter((slot) => slot >= commit.slot).length === 1;
}

/** The replica takes a snapshot from another, or speaks while it is more than a slot behind. */
function catchesUp({ replica, effects, sent }: ReplicaEvent, situation: DeepSituation): boolean {
  if (effects.some(({ kind }) => kind === 'restore')) return true;
  const own = situation.harness.engine.state.monitor.world.executedSlot(replica);
  return sent.length > 0 && listExecutedSlots(situation).some((slot) => slot > own + 1);
}
