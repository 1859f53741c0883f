/** Advances a deep run instant by instant, and asks the adversary's strategies for their acts in between. */

import { affects, hasTrait } from '../../core/kernel/commands/traits.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { Acts } from '../attack/situation.ts';
import { watchRecovery } from './ending.ts';
import { limits, scaleEvents } from './limits.ts';
import type { DeepSituation, Strategy } from './situation.ts';

/**
 * `stalled`: the events for the wait ran out. `cut-short`: a verdict was violated, or none set a time limit.
 */
export type Ending = 'recovered' | 'stalled' | 'cut-short';

export async function awaitRecovery(
  situation: DeepSituation,
  first: Acts,
  lies: readonly Strategy[],
): Promise<Ending> {
  const { state } = situation.harness.engine;
  const hasRecovered = watchRecovery(situation);
  const end = state.events + scale(situation, limits.waitEvents);
  const patience = scale(situation, limits.unpromisedEvents);
  let lastPromise = state.events;
  await advance(situation, first, lies, () => {
    if (state.monitor.isWaiting()) lastPromise = state.events;
    return hasRecovered() || state.events >= Math.min(end, lastPromise + patience);
  });
  if (state.events >= end) return 'stalled';
  return state.monitor.firstViolation() === null && hasRecovered() ? 'recovered' : 'cut-short';
}

export async function advance(
  situation: DeepSituation,
  first: Acts,
  strategies: readonly Strategy[],
  isOver: () => boolean,
): Promise<void> {
  const { harness } = situation;
  // New commands can revive a run that has nothing left to do.
  if (harness.engine.ended !== null && harness.engine.ended !== 'quiet') return;
  let events = await step(situation, first);
  while (harness.engine.ended === null && !isOver()) {
    const sent = events.flatMap((event) => (event.kind === 'command' ? [] : event.sent));
    const now = { ...situation, events, inFlight: sent.filter(({ lost }) => lost === null) };
    const mayAct = harness.commands.length < limits.commands;
    events = await step(situation, mayAct ? strategies.flatMap((strategy) => strategy(now)) : []);
  }
}

/** Also ends after this many events, which grow with the cluster. Without `isOver`, only they count. */
export function advanceAtMost(
  situation: DeepSituation,
  events: number,
  first: Acts,
  strategies: readonly Strategy[],
  isOver?: () => boolean,
): Promise<void> {
  const { state } = situation.harness.engine;
  const end = state.events + scale(situation, events);
  return advance(situation, first, strategies, () => state.events >= end || isOver?.() === true);
}

function step({ harness, setting }: DeepSituation, acts: Acts): Promise<readonly TraceEvent[]> {
  if (!setting.isTimely) return harness.instant(acts);
  return harness.instant(acts.filter((act) => !affects(act, 'links') && !hasTrait(act, 'restartsWait')));
}

export function scale({ question: { replicas } }: DeepSituation, events: number): number {
  return scaleEvents(events, replicas);
}
