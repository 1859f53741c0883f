/**
 * Lets the replicas drift apart, so that they have something to recover from. Each drift stops while the
 * replicas still differ, and leaves its faults in place.
 */

import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { Envelope } from '../../../core/kernel/trace.ts';
import { isBusy } from '../../../core/sim/clients.ts';
import { isIdle } from '../../../core/sim/quiet.ts';
import { dropAll, isolate } from '../../attack/leaders/network.ts';
import { type Acts, allReplicas } from '../../attack/situation.ts';
import { advanceAtMost } from '../advance.ts';
import { limits } from '../limits.ts';
import {
  type DeepSituation,
  findCurrentView,
  listExecutedSlots,
  listOthers,
  listTypes,
  type Strategy,
} from '../situation.ts';

/** One attack on the recovery. */
export interface Attack extends DeepSituation {
  /** The replica that comes to differ from the others. In the end, they need it for their quorum. */
  readonly victim: ReplicaId;
  /** The strategies that act all the time, such as those of the liars. */
  readonly background: readonly Strategy[];
}

export function drift(attack: Attack): Promise<void> {
  const drifts = attack.setting.known.cluster.work
    ? [splitMiners, splitMiners, missSlots]
    : [missSlots, missSlots, missSlots, missViews, missViews, decideAlone, decideAlone, losePhase, losePhase];
  return attack.rng.pick('drift', drifts)(attack);
}

/** The others answer all requests without the victim. */
export async function missSlots(attack: Attack, first: Acts = []): Promise<void> {
  const isHalfDeaf = attack.rng.chance('half-deaf', 0.25);
  const absence = isHalfDeaf ? loseOneType(attack, /proposal|vote/, [attack.victim]) : leave(attack);
  await runUntil(attack, [...first, ...absence], () => isAnswered(attack));
  await waitFor(attack, [], timeoutOf(attack) * attack.rng.pick('lingers', [0, 0.5, 1, 2]));
}

/** The others give up a view or two without the victim. */
async function missViews(attack: Attack): Promise<void> {
  const { rng, harness, victim } = attack;
  const view = findCurrentView(attack) + rng.pick('missed-views', [1, 1, 2, 3]);
  const losses = loseOneType(
    attack,
    rng.pick('failing-phase', [/proposal/, /proposal|vote/]),
    allReplicas(attack),
  );
  const others = listOthers(attack, victim);
  const isLate = startTimer(attack, timeoutOf(attack) * 10);
  await runUntil(
    attack,
    [...leave(attack), ...losses],
    () => isLate() || others.every((id) => harness.viewOf(id) >= view),
  );
  if (rng.chance('decides-in-new-view', 0.2))
    await runUntil(attack, [{ do: 'lift' }], () => isAnswered(attack));
}

/** The victim hears everything first. When it decides, the others lose what would let them follow. */
async function decideAlone(attack: Attack): Promise<void> {
  const { rng, harness, victim, background } = attack;
  const { state } = harness.engine;
  const others = listOthers(attack, victim);
  const shortcuts: Acts = others.map((from) => ({
    do: 'link',
    from,
    to: victim,
    delayMs: { min: 1, max: 1 },
  }));
  let underWay: readonly Envelope[] = [];
  let hasDecided = false;
  const silence: Strategy = ({ events, inFlight }) => {
    underWay = [...underWay, ...inFlight].filter(({ dueAt }) => dueAt > state.now);
    const step = events
      .filter((event) => event.kind === 'replica')
      .find(
        ({ replica, effects }) =>
          replica === victim &&
          effects.some((effect) => effect.kind === 'commit' && effect.commands.length > 0),
      );
    if (step === undefined) return [];
    hasDecided = true;
    const losses = dropAll(underWay.filter(({ to }) => to !== victim));
    if (step.input.kind !== 'message' || rng.chance('isolates', 0.3))
      return [...losses, ...isolate(attack, victim)];
    const { message } = step.input.envelope;
    const { view } = harness.parts.manifest.summary(message);
    return [...losses, { do: 'drop-all', type: message.type, to: others, ...(view !== null && { view }) }];
  };
  await advanceAtMost(
    attack,
    limits.driftEvents,
    shortcuts,
    [silence, ...background],
    () => hasDecided || harness.engine.isQuiet,
  );
  const view = findCurrentView(attack) + rng.pick('later-views', [0, 1, 2, 2, 3]);
  const isLate = startTimer(attack, timeoutOf(attack) * 5);
  await runUntil(attack, [], () => isLate() || findCurrentView(attack) >= view || harness.engine.isQuiet);
}

/** One or two phases do not reach some replicas, so their work stays half-finished. */
async function losePhase(attack: Attack): Promise<void> {
  const { rng, victim } = attack;
  const all = allReplicas(attack);
  const drawDeaf = (): readonly ReplicaId[] =>
    rng.pick('deaf-kind', [[victim], listOthers(attack, victim), all, rng.some('deaf', all)]);
  const losses = [
    ...loseOneType(attack, /proposal|vote/, drawDeaf()),
    ...(rng.chance('loses-change', 0.6) ? loseOneType(attack, /change/, drawDeaf()) : []),
  ];
  const isLate = startTimer(attack, timeoutOf(attack) * rng.pick('phase-timeouts', [0.5, 1.5, 3, 5]));
  await runUntil(attack, losses, () => isLate() || isAnswered(attack));
}

/** Both sides mine until each has confirmed blocks of its own. */
async function splitMiners(attack: Attack): Promise<void> {
  const slot = Math.max(...listExecutedSlots(attack)) + attack.rng.pick('forked-slots', [1, 8, Infinity]);
  const isLong = (): boolean => Math.min(...listExecutedSlots(attack)) >= slot;
  await runUntil(attack, isolate(attack, attack.victim), () => isLong() || isIdle(attack.harness.engine));
}

/** A victim that does not hear the clients has no reason to suspect that it is behind. */
function leave(attack: Attack): Acts {
  const { rng, harness, victim } = attack;
  const cuts: Acts = harness.parts.plan.clients.map(({ id }) => ({ do: 'cut', from: id, to: victim }));
  const partition = isolate(attack, victim);
  return rng.pick<Acts>('absence', [[{ do: 'crash', replica: victim }], partition, [...partition, ...cuts]]);
}

function loseOneType(attack: Attack, hues: RegExp, to: readonly ReplicaId[]): Acts {
  const types = listTypes(attack, hues);
  if (types.length === 0) return [];
  const type = attack.rng.pick('lost-phase', types);
  return [
    attack.rng.chance('only-delays', 0.1)
      ? { do: 'delay-all', type, to, byMs: 700 }
      : { do: 'drop-all', type, to },
  ];
}

export function waitFor(attack: Attack, first: Acts, time: TimeUs): Promise<void> {
  return runUntil(attack, first, startTimer(attack, time));
}

function runUntil(attack: Attack, first: Acts, isOver: () => boolean): Promise<void> {
  return advanceAtMost(attack, limits.driftEvents, first, attack.background, isOver);
}

function isAnswered({ harness }: Attack): boolean {
  return !harness.engine.state.clients.some(isBusy);
}

/** Returns a test of whether this time will have passed at the next instant. */
function startTimer({ harness }: Attack, time: TimeUs): () => boolean {
  const end = harness.engine.state.now + time;
  return () => (harness.engine.nextTime ?? end) >= end;
}

export function timeoutOf({ harness }: Attack): TimeUs {
  return harness.parts.plan.options.requestTimeout;
}
