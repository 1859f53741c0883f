/**
 * Everything that changes during a run, as one value, so that a checkpoint is a copy of it. Copies share what
 * is immutable (envelopes, clients, replica worlds); what is mutable is cloned.
 */

import type { Application } from '../kernel/application.ts';
import { invariant } from '../kernel/assert.ts';
import type { ClusterRules } from '../kernel/cluster.ts';
import type { StandingRule } from '../kernel/commands/standing-rules.ts';
import type { Authenticator } from '../kernel/crypto/authenticator.ts';
import type { Hex, TimerName, TimeUs } from '../kernel/ids.ts';
import type { MessageSummary } from '../kernel/present.ts';
import type { ClientRule } from '../kernel/protocol.ts';
import type { Spec } from '../kernel/spec.ts';
import type { Envelope, TraceEvent } from '../kernel/trace.ts';
import { Agenda } from './agenda.ts';
import { type ClientState, createClient } from './clients.ts';
import { Counts } from './counts.ts';
import type { ReplicaStatus } from './faults.ts';
import { type AgendaItem, type Instant, isEnvelope } from './instant.ts';
import { type LeaderSigns, type Leadership, noLeadership } from './leadership.ts';
import { LoopFinder } from './loop.ts';
import type { Monitor } from './monitor.ts';
import type { HeardMessages } from './network/heard.ts';
import { Network } from './network/network.ts';
import { isRouted } from './network/network-config.ts';
import type { RunPlan } from './plan.ts';
import { TraceHash } from './trace-hash.ts';

/** What the engine needs besides the plan, such as the client rule, the keys and the monitor. */
export interface EngineSetup extends LeaderSigns {
  /** True in a search, which also stops at an invariant that fails only because there are too many liars. */
  readonly awaitsAnyViolation?: true;
  readonly plan: RunPlan;
  readonly clientRule: ClientRule;
  readonly spec?: Spec | undefined;
  readonly cluster?: ClusterRules | undefined;
  readonly authenticator: Authenticator;
  readonly idleTypes: ReadonlySet<string>;
  readonly idleTimers: ReadonlySet<TimerName>;
  /** For standing rules and loops. Absent: no message has a view. */
  readonly summary?: (message: Envelope['message']) => MessageSummary;
  /** Only a plan with a topology or a bandwidth needs it, so it loads on demand. */
  readonly RoutedNetwork?: typeof Network | undefined;
  readonly monitor: Monitor;
  readonly bugs: ReadonlySet<string>;
  readonly readReceipt: Application['readReceipt'];
  readonly knowsBehaviour: (as: string) => boolean;
  /** False if the trace hash is not needed. Hashing takes a quarter of a run. */
  readonly hashes: boolean;
  /** Called with every event, in order. */
  readonly onEvent: (event: TraceEvent) => void;
}

export interface ReplicaWorld {
  readonly status: ReplicaStatus;
  readonly behaviour: string;
  readonly timers: ReadonlyMap<TimerName, ArmedTimer>;
  /** What arrived while the replica was paused. */
  readonly held: readonly AgendaItem[];
}

export interface ArmedTimer {
  readonly generation: number;
  readonly dueAt: TimeUs;
  /** The event that armed the timer. */
  readonly cause: number;
}

/** Everything that changes during a run. A mark is a copy of it. */
export interface EngineState {
  now: TimeUs;
  /** The number of events done at the time `now`. */
  done: number;
  events: number;
  generation: number;
  nextCommand: number;
  /** Copies in flight except idle traffic, and all copies in flight. */
  busyInFlight: number;
  inFlight: number;
  /** The messages that puppets hold back. They are neither in flight nor due. */
  held: Envelope[];
  heard: HeardMessages;
  agenda: Agenda<AgendaItem>;
  network: Network;
  /** By replica: when its uplink will have sent all that it holds. */
  uplinkFreeAt: TimeUs[];
  rules: readonly StandingRule[];
  replicas: ReplicaWorld[];
  clients: ClientState[];
  monitor: Monitor;
  counts: Counts;
  loops: LoopFinder;
  leadership: Leadership;
  hash: TraceHash;
}

/** What the parts of the engine share. */
export interface Core {
  readonly setup: EngineSetup;
  readonly state: EngineState;
  /** Appends an event to the trace: updates the hash, the verdicts and the counts, and calls the listener. */
  record(instant: Instant, event: TraceEvent, effects: Hex): void;
}

const noTimers: ReadonlyMap<TimerName, ArmedTimer> = new Map();

export function initialState(setup: EngineSetup): EngineState {
  const { plan, monitor, RoutedNetwork, spec, cluster, idleTypes, summary } = setup;
  const agenda = new Agenda<AgendaItem>();
  for (let replica = 0; replica < plan.replicas; replica++)
    agenda.put(0, { kind: 'start', replica, cause: -1 });
  for (const { id } of plan.clients) agenda.put(0, { kind: 'due', client: id, timestamp: 0 });
  const Kind = isRouted(plan.network) ? RoutedNetwork : Network;
  invariant(Kind !== undefined, 'expected that the routed network has loaded');
  return {
    now: 0,
    done: 0,
    events: 0,
    generation: 0,
    nextCommand: 0,
    busyInFlight: 0,
    inFlight: 0,
    held: [],
    heard: null,
    rules: [],
    agenda,
    network: new Kind(plan.replicas, plan.clients.length, plan.seed, plan.network),
    uplinkFreeAt: [],
    replicas: Array.from({ length: plan.replicas }, () => ({
      status: 'up',
      behaviour: 'honest',
      timers: noTimers,
      held: [],
    })),
    clients: plan.clients.map(createClient),
    monitor,
    counts: new Counts(plan.network.requestBytes, cluster?.work),
    loops: new LoopFinder({ plan, spec, cluster, idleTypes, summary }),
    leadership: noLeadership,
    hash: new TraceHash(plan.preface),
  };
}

/** The copied agenda leaves out the items that `isNeeded` rejects. */
export function cloneState(state: EngineState, isNeeded?: (item: AgendaItem) => boolean): EngineState {
  return {
    ...state,
    held: state.held.slice(),
    agenda: state.agenda.clone(isNeeded),
    network: state.network.clone(),
    uplinkFreeAt: state.uplinkFreeAt.slice(),
    replicas: state.replicas.slice(),
    clients: state.clients.slice(),
    monitor: state.monitor.clone(),
    counts: state.counts.clone(),
    loops: state.loops.clone(),
    hash: state.hash.clone(),
  };
}

/** False for a timer that was disarmed or armed again. It stays in the agenda and is skipped. */
export function isLive({ replicas }: EngineState, item: AgendaItem): boolean {
  if (isEnvelope(item) || item.kind !== 'timer') return true;
  return replicas[item.replica]?.timers.get(item.timer)?.generation === item.generation;
}

/** False for every item that leads to no event: a stale timer, or a retry of an answered request. */
export function isNeeded(state: EngineState, item: AgendaItem): boolean {
  if (isEnvelope(item) || item.kind !== 'retry') return isLive(state, item);
  const client = state.clients.find(({ id }) => id === item.client);
  return client?.outstanding?.request.timestamp === item.timestamp;
}
