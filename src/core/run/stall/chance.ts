/** Explains stalled elections: other random numbers could end them, or the timeouts are too alike. */

import { votesTo } from '../../kernel/cluster.ts';
import type { ReplicaId, TimeUs, View } from '../../kernel/ids.ts';
import { weightOf } from '../../kernel/members.ts';
import { nameInCode } from '../../kernel/options.ts';
import type { Chance, EqualTimeouts, FixedTimeouts } from '../../kernel/verdicts/stall.ts';
import { hadRival } from '../../sim/world/campaigns.ts';
import { everyone, findOutsiders } from '../../sim/world/connected.ts';
import { membersNow } from '../../sim/world/membership.ts';
import type { StallContext } from './context.ts';

/**
 * The replicas must draw, and must not follow a leader already. A removed rule, a liar or a replica that is
 * only partly connected may spoil every draw. Without draws, even unequal timeouts can fall into step.
 */
export function explainByChance(given: StallContext): Chance | FixedTimeouts | null {
  const moment = asElection(given);
  const { manifest, config, bugs, wait, world, stateOf, waitingOf } = moment;
  const luck = manifest.badLuck?.(config.options);
  if (!luck || !needsElection(moment) || bugs.length > 0 || everyone(world).some(world.hasLied)) return null;
  if (findOutsiders(world, wait.replicas).length > 0) return null;
  if (!couldElect(moment)) return null;
  const hasCoin = world.spec.assumes.includes('common-coin');
  const draws = (id: ReplicaId): boolean =>
    Object.keys(stateOf(id)?.draws ?? {}).length > 0 && exactTimeout(id, 0, moment) === null;
  const waits = wait.replicas.some((id) => (hasCoin || draws(id)) && waitingOf(id) !== null);
  if (waits) return wait.limit === 'ahead' || showsBadLuck(moment) ? { kind: 'chance', luck } : null;
  const areFixed = manifest.heartbeats !== undefined && !wait.replicas.some(draws);
  return areFixed && wait.limit === 'passed' ? { kind: 'fixed-timeouts', replicas: wait.replicas } : null;
}

/** In a protocol with heartbeats, a laggard learns only from a leader, so its group must elect one first. */
function asElection(moment: StallContext): StallContext {
  const { group, limit } = moment.wait;
  return group && moment.manifest.heartbeats ? { ...moment, wait: { replicas: group, limit } } : moment;
}

/** A time limit allows for at least twenty elections, so fewer contested campaigns do not explain a stall. */
const minContested = 10;
/** Without a rival, a replica may still fail with an old view or an old log, or be awaiting its votes. */
const maxUncontested = 3;

/** True if the wait passed its limit because those who could have won met a rival again and again. */
function showsBadLuck(moment: StallContext): boolean {
  const { wait, world } = moment;
  // The limit of miners already allows for their luck. Other draws we cannot see, so we believe the protocol.
  if (world.cluster.campaignRule === undefined) return world.cluster.work === undefined;
  const all = world.campaigns().filter(({ replica }) => wait.replicas.includes(replica));
  const campaigns = all.filter(({ at }) => at >= (wait.measuredFrom ?? 0));
  const uncontested = campaigns.filter((campaign) => !hadRival(campaign, all, world.longestDelay()));
  const failsAlone = (id: ReplicaId): boolean =>
    uncontested.filter(({ replica }) => replica === id).length > maxUncontested && couldElect(moment, id);
  return campaigns.length - uncontested.length >= minContested && !wait.replicas.some(failsAlone);
}

function couldElect({ manifest, config, wait, stateOf }: StallContext, candidate?: ReplicaId): boolean {
  const replicas = wait.replicas.flatMap((self) => {
    const state = stateOf(self);
    return state === null ? [] : [{ state: state.protocol, ctx: { ...config, self } }];
  });
  return manifest.canElect?.(replicas, candidate) ?? true;
}

interface Candidate {
  readonly id: ReplicaId;
  readonly view: View;
  readonly timeout: TimeUs;
}

/**
 * Finds candidates whose timeouts expire together. That is certain if they are equal and have all run since
 * the start. Others may drift apart in the end, so they are blamed only once the wait is too long.
 */
export function equalTimeouts(moment: StallContext): EqualTimeouts | null {
  const { bugs, wait, world, glyphOf, waitingOf } = moment;
  const isOverdue = wait.limit === 'passed';
  const isFirstElection = !world.hasRepairs() && everyone(world).every((id) => world.executedSlot(id) === 0);
  if (!needsElection(moment) || bugs.length > 0 || !(isOverdue || isFirstElection)) return null;
  const margin = isOverdue ? world.measuredDelay() : 0;
  const candidates = wait.replicas.flatMap((id): Candidate[] => {
    const timeout = exactTimeout(id, margin, moment);
    const asksForVotes = 'needs' in (waitingOf(id) ?? {});
    return timeout !== null && asksForVotes ? [{ id, timeout, view: glyphOf(id)?.view ?? 0 }] : [];
  });
  // One of them may just have begun the next view.
  const areTied = (one: Candidate, other: Candidate): boolean =>
    one !== other && Math.abs(one.view - other.view) <= 1 && Math.abs(one.timeout - other.timeout) <= margin;
  const tied = candidates.filter((one) => candidates.some((other) => areTied(one, other)));
  if (tied.length === 0) return null;
  const replicas = tied.map(({ id }) => id);
  // The votes of the others may still elect one of them.
  const members = membersNow(world.membership);
  const others = wait.replicas.filter((id) => !replicas.includes(id));
  const canWin = replicas.some((id) => weightOf(members, [id, ...others]) >= votesTo('elect', members));
  const areAllExact = isOverdue && others.every((id) => exactTimeout(id, margin, moment) !== null);
  return !canWin || areAllExact ? { kind: 'equal-timeouts', replicas } : null;
}

/** True if the protocol owes progress within a time, and the replicas do not follow a leader already. */
function needsElection({ manifest, wait, glyphOf }: StallContext): boolean {
  const hasLimit = wait.limit === 'ahead' || wait.limit === 'passed';
  const isLed = manifest.heartbeats && wait.replicas.some((id) => glyphOf(id)?.leaders.length !== 0);
  return hasLimit && wait.goal !== 'catch-up' && !isLed;
}

/** The replica's timeout. Null if any of its random timeouts has a range that is wider than the margin. */
function exactTimeout(replica: ReplicaId, margin: TimeUs, { manifest, config }: StallContext): TimeUs | null {
  const ranges = Object.entries(manifest.options ?? {})
    .filter(([, option]) => option.kind === 'ms' && option.random)
    .map(([name]) => config.options.ranges?.[nameInCode(name)])
    .map((all) => all?.[replica % all.length]);
  const areExact = ranges.every((range) => range !== undefined && range.max - range.min <= margin);
  return areExact ? (ranges[0]?.min ?? null) : null;
}
