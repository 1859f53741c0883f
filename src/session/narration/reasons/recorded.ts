/**
 * Reads the reasons that a replica gives for one step. The trace holds none, so the step is repeated. Steps
 * are pure, so the repetition has the same effects in the same order.
 */
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Reason, ReasonPart } from '../../../core/kernel/shown/reason.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import type { Fact } from '../../frames/narration.ts';
import type { PageRun } from '../../run/page-run.ts';

/** By the index of the effect. A restart has none, because the history keeps no disk to repeat it with. */
export function recordedReasons(run: PageRun, event: ReplicaEvent): readonly (Reason | undefined)[] {
  if (event.input.kind === 'recover') return [];
  const before = run.recording.stateAt(event.replica, event.index);
  return before === null ? [] : run.assembly.host.explainStep(before, event).map(reasonOf);
}

/** What the rule behind a fact has tested. */
export function recordedParts(run: PageRun, fact: Fact): readonly ReasonPart[] {
  const event = run.recording.glance(fact.event);
  if (event?.kind !== 'replica' || fact.effect === undefined) return [];
  return recordedReasons(run, event)[fact.effect]?.parts ?? [];
}

function reasonOf(effect: Effect): Reason | undefined {
  return effect.kind === 'cite' || effect.kind === 'refuse' ? effect.reason : undefined;
}
