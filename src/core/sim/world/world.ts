/**
 * The world as properties see it, derived from the trace: which replicas are up and correct, what the network
 * is like, how far every replica has executed, and which votes were really sent. The updates are in
 * world-fold.ts.
 */

import { clientNumber, type ReplicaId, type TimeUs } from '../../kernel/ids.ts';
import { lookUp } from '../../kernel/maps/int-map.ts';
import { membersAt } from '../../kernel/members.ts';
import { answerRead } from '../../kernel/reads.ts';
import { plainSpec } from '../../kernel/spec.ts';
import type { CommandEvent } from '../../kernel/trace.ts';
import { neverOver } from '../../kernel/verdicts/lost-disk.ts';
import type { Faults } from '../../kernel/verdicts/tolerance.ts';
import { sign } from '../event-flags.ts';
import { latestArrival } from '../network/network-config.ts';
import { findOtherMembers } from './blame.ts';
import type { Assumed } from './conduct.ts';
import { hasMissed } from './connected.ts';
import { isCorrect, isStateCorrect, wasFaulty } from './correct.ts';
import { describeValue, requestsIn, stateWithRoot } from './describe.ts';
import { isCut, isGood } from './links.ts';
import { NeededDelays } from './needed-delays.ts';
import { resultsOf } from './results.ts';
import type { JudgeRoutes, Paths } from './routed.ts';
import { isIdleRuleCommand, losesOnLink } from './rule-hits.ts';
import { followSplits, noteSplit, repeatsSplit } from './splits.ts';
import { executedSlot } from './timeline.ts';
import { longestArmedTimer } from './timers.ts';
import type { FoldedWorld, WorldConfig, WorldObserver } from './trace-world.ts';
import { beginEvent, finishEvent, type Judged } from './world-fold.ts';
import {
  applyRuleHits,
  copyWorldState,
  holdsWrongReply,
  longestLinkDelay,
  newWorldState,
  type WorldState,
} from './world-state.ts';

/**
 * The members of the world that change from event to event. They belong to a class, because V8
 * keeps an object with getters of its own as a slow dictionary, and every verdict reads the world.
 */
class Readings implements Judged {
  decided: Judged['decided'] = [];
  voted: Judged['voted'] = [];
  applied: Judged['applied'] = [];
  executions: Judged['executions'] = [];
  results: Judged['results'] = [];
  wrongRead: Judged['wrongRead'] = null;
  settles = false;
  private readonly state: WorldState;

  constructor(state: WorldState) {
    this.state = state;
  }

  get conduct(): WorldState['conduct'] {
    return this.state.conduct;
  }

  get version(): WorldState['version'] {
    return this.state.version;
  }

  get settledAt(): WorldState['settledAt'] {
    return this.state.settledAt;
  }

  get waitsFrom(): WorldState['waitsFrom'] {
    return this.state.waitsFrom;
  }

  get isStable(): WorldState['isStable'] {
    return this.state.isStable;
  }

  get answered(): WorldState['answered'] {
    return this.state.answered;
  }

  get changedAt(): WorldState['changedAt'] {
    return this.state.changedAt;
  }

  get membership(): WorldState['membership'] {
    return this.state.membership;
  }
}

export function createWorld(config: WorldConfig, judgeRoutes?: JudgeRoutes): FoldedWorld {
  const state = newWorldState(config);
  const world = createWorldView(config, state, judgeRoutes);
  if (assumesSynchrony(config)) noteSplit(world, state);
  return world;
}

function assumesSynchrony({ cluster }: WorldConfig): boolean {
  return cluster.work !== undefined || cluster.timely === true;
}

function createWorldView(config: WorldConfig, state: WorldState, judgeRoutes?: JudgeRoutes): FoldedWorld {
  const judged = new Readings(state);
  const standingOf = (replica: ReplicaId) => state.standings[replica];
  const isUp = (replica: ReplicaId) => state.running[replica] === true && state.paused[replica] === false;
  const { gst } = config.network;
  const delays = new NeededDelays(state, gst?.delta);
  const routes = judgeRoutes?.(state, isUp, config);
  const asked: Omit<FoldedWorld, keyof Readings> = {
    replicas: config.replicas,
    faults: config.faults,
    cluster: config.cluster,
    repairsLostDisks: config.lostDisk !== neverOver,
    spec: config.assumed?.spec ?? plainSpec,
    membersAt: (slot) => membersAt(state.membership.history, slot),
    isUp,
    isCorrect: (replica) => isCorrect(standingOf(replica)),
    isStateCorrect: (replica) => isStateCorrect(standingOf(replica)),
    isGoodLink: (from, to) => world.isLossless(from, to) && !losesOnLink(state.links.hits, from, to),
    ...(routes?.paths ?? directPaths(state)),
    isTooSlow: (delay) => config.isTooSlow?.(delay) ?? false,
    application: config.application,
    answerTo: (read, snapshot) => answerRead(config.application, read, snapshot),
    lastOperation: (client) => lookUp(state.lastRequests, clientNumber(client))?.operation ?? '',
    decidedLog: (replica) => state.lastEntries[replica] ?? null,
    requestsIn: (digest) => requestsIn(config, state, digest),
    describeValue: (digest) => describeValue(config, state, digest),
    stateWithRoot: (slot, root) => stateWithRoot(config, state, slot, root),
    longestDelay: () => Math.max(longestLinkDelay(state, gst), state.promises?.longestDelay ?? 0),
    neededDelay: (client) =>
      Math.max(
        delays.amongReplicas(),
        client ? delays.ofRequests(client) : 0,
        state.promises?.longestDelay ?? 0,
      ),
    replyDelay: (client) => delays.ofReplies(client),
    measuredDelay: () => Math.max(delays.amongReplicas(), state.promises?.measuredDelay ?? 0),
    ruleHits: () => state.links.hits,
    campaigns: () => state.campaigns,
    lastCommandAt: () => state.lastCommandAt,
    hasRepairs: () => state.hasRepairs,
    isPaused: (replica) => state.paused[replica] === true,
    lastOverflowAt: () => state.lastOverflowAt,
    lastValue: (replica) => state.timeline.values[replica],
    votes: (message) => config.votes(message),
    wasSent: (vote) => state.votes.wasCast(vote),
    signed: state.votes,
    isSigned: config.isSigned,
    executedSlot: (replica) => executedSlot(state.timeline, replica),
    longestTimer: () => longestTimer(state, world),
    wasFaulty: (replica) => wasFaulty(standingOf(replica)),
    mayShowDamage: ({ signer, phase }) =>
      phase === config.checkpointPhase && standingOf(signer)?.wasDamaged === true && !world.hasLied(signer),
    hasLied: (replica) => standingOf(replica)?.lied === true,
    resultsOf: (client, timestamp) => resultsOf(state.results, client, timestamp),
    replyLog: (client) => state.replyLogs.get(client)?.[0],
    rootAt: (slot) => lookUp(state.roots, slot),
    faultsNow: () => summariseFaults(config, state, world),
    begin(event) {
      if (event.kind === 'command' && config.cluster.work) state.slowest = slowestSoFar(state, config);
      const delayBefore = event.kind === 'command' ? delays.amongReplicas() : 0;
      let signs = beginEvent(config, state, judged, event);
      if (applyRuleHits(state, event, config)) signs |= sign.due;
      if (signs & (sign.command | sign.due)) delays.forget();
      if (event.kind === 'command') followAbsence(state, event, delayBefore, delays.amongReplicas());
      for (const observer of observers) signs |= observer.begin(event);
      return signs;
    },
    finish(event) {
      finishEvent(config, state, judged, event);
      for (const observer of observers) observer.finish?.();
    },
    skipIfIdle: (event) => skipIfIdle(event, state, world),
    clone: () => createWorldView(config, copyWorldState(state), judgeRoutes),
  };
  const world: FoldedWorld = Object.assign(judged, asked);
  const { followGst, assumed } = config;
  const observers: WorldObserver[] = [];
  if (gst && followGst) observers.push(followGst(world, state, gst));
  if (assumed) observers.push(followConduct(world, state, judged, assumed));
  if (routes) observers.push(routes.follow(world, delays));
  if (assumesSynchrony(config)) observers.push(followSplits(world, state));
  return world;
}

/** Slow messages may still be on their way from a replica that crashes, or to one that is back. */
function followAbsence(
  state: WorldState,
  { at, command }: CommandEvent,
  before: TimeUs,
  after: TimeUs,
): void {
  if (command.do === 'recover' || command.do === 'resume')
    state.waitsFrom = Math.max(state.waitsFrom, state.settledAt);
  const stops = command.do === 'crash' || command.do === 'pause';
  if (stops && after < before) state.waitsFrom = Math.max(state.waitsFrom, at + before);
}

function directPaths(state: WorldState): Paths {
  return {
    isLossless: (from, to) => isGood(state.links, from, to),
    isOpenLink: (from, to) => !isCut(state.links, from, to),
    isCutOff: (from, to) => isCut(state.links, from, to),
    downRelays: () => [],
  };
}

function skipIfIdle(event: CommandEvent, state: WorldState, world: FoldedWorld): boolean {
  if (isIdleRuleCommand(event.command, state.links.hits)) return true;
  // Before GST, no wait has a time limit, and this event may be the one at which they all begin.
  if (!state.isStable || !repeatsSplit(event.command, world, state.links)) return false;
  // The partition will matter when a replica recovers, but no wait starts again now.
  const { version } = state;
  world.begin(event);
  state.version = version;
  return true;
}

function followConduct(
  world: FoldedWorld,
  state: WorldState,
  judged: Judged,
  assumed: Assumed,
): WorldObserver {
  return {
    begin(event) {
      state.conduct = assumed.conductAfter(state.conduct, event, world);
      if (event.kind === 'replica' && assumed.countsAsTraitor(state.conduct, event.replica, world))
        judged.decided = [];
      return event.still ? sign.due : 0;
    },
  };
}

/** The longest delay among honest replicas until now. Before GST, a message can take longer than Δ. */
function slowestSoFar(state: WorldState, { network }: WorldConfig): TimeUs {
  return Math.max(state.slowest, new NeededDelays(state, latestArrival(network.gst, 0)).amongReplicas());
}

function summariseFaults(config: WorldConfig, state: WorldState, world: FoldedWorld): Faults {
  const { cluster, safeDelay, assumed, isTooSlow } = config;
  const { standings, speeds, wasCut, wasAbsent } = state;
  const ids = [...standings.keys()];
  const lapses = [...(assumed?.lapsesOf(state.conduct, world) ?? [])];
  const late = state.lateLinks.find(({ replicas }) => !replicas.some(world.hasLied));
  if (late) lapses.push(late);
  const restarted = ids.filter((id) => world.isUp(id) && hasMissed(world, id));
  const formerLiars = ids.filter((id) => world.hasLied(id) && state.lies[id]?.at(-1)?.as === 'honest');
  const badDisks = ids.filter((id) => standings[id]?.refusedDisk);
  const wrongReplies = ids.filter((id) => holdsWrongReply(state, id));
  const unrepaired = [...badDisks, ...wrongReplies];
  const ever = {
    damaged: ids.filter((id) => standings[id]?.wasDamaged),
    diskless: ids.filter((id) => standings[id]?.hasLostDisk),
  };
  const faults: Faults = {
    ...(formerLiars.length > 0 && { formerLiars }),
    ...(badDisks.length > 0 && { badDisks }),
    ...(wrongReplies.length > 0 && { wrongReplies }),
    ...(ever.damaged.length + ever.diskless.length + badDisks.length > 0 && { ever }),
    ...(lapses.length > 0 && { lapses }),
    ...(restarted.length > 0 && { restarted }),
    ...(state.believedLiars.length > 0 && { believedLiars: state.believedLiars }),
    ...(state.lostRelays.length > 0 && { lostRelays: state.lostRelays }),
    ...(state.hasLeaked && { hasLeaked: true }),
    ...(isTooSlow?.(world.measuredDelay()) && { isTooSlow: true }),
    down: ids.filter((id) => !world.isUp(id)),
    lied: ids.filter(world.hasLied),
    damaged: ids.filter((id) => standings[id]?.damaged !== null || unrepaired.includes(id)),
    diskless: ids.filter((id) => standings[id]?.forgotten !== null),
    speeds,
    wasCut,
    wasAbsent,
    wasSlow: cluster.work !== undefined && slowestSoFar(state, config) > safeDelay,
  };
  const otherMembers = findOtherMembers(world, faults);
  return otherMembers ? { ...faults, otherMembers } : faults;
}

function longestTimer(state: WorldState, world: FoldedWorld): TimeUs {
  let longest = 0;
  for (let replica = 0; replica < world.replicas; replica++) {
    if (!world.isCorrect(replica) || !world.isUp(replica)) continue;
    longest = Math.max(longest, longestArmedTimer(state.timers, replica));
  }
  return longest;
}
