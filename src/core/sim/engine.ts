/**
 * The two-phase engine: `turn()` says what the host must do next, and `answer()` merges the result. The
 * engine owns time, chance, the network, clients and the trace; the host runs the replicas. The same plan
 * gives the same trace on every host.
 */

import { broken, invariant } from '../kernel/assert.ts';
import type { SimCommand } from '../kernel/commands/types.ts';
import type { Digest, Hex, ReplicaId, TimeUs } from '../kernel/ids.ts';
import type { Envelope, TraceEvent } from '../kernel/trace.ts';
import { runClient } from './client-turns.ts';
import { createClient } from './clients.ts';
import { applyCommand } from './commands.ts';
import { awaitsView } from './elections.ts';
import { refuseChange, refuseCommand, toHostControl, warnOfChange } from './faults.ts';
import type { Control, ControlResult, HostOutcome, StepRequest, StepResult } from './host.ts';
import { bare, Instant, isEnvelope, type Pending, toInput } from './instant.ts';
import { followLeadership } from './leadership.ts';
import { limits } from './limits.ts';
import { endingViolation } from './monitor.ts';
import { lieControl, loseAtReceiver, loseUnsent, passRelay, refuseMessage } from './network/mailbox.ts';
import { performEffects, takePendingInput } from './perform.ts';
import { markQuiescence, withReplicaState } from './problems/event-details.ts';
import { isCatchingUp, isIdle, isTimeUp } from './quiet.ts';
import type { EndReason } from './report-types.ts';
import {
  type Core,
  cloneState,
  type EngineSetup,
  type EngineState,
  initialState,
  isLive,
  isNeeded,
  type ReplicaWorld,
} from './state.ts';

export type EngineTurn =
  | { readonly kind: 'control'; readonly control: Control }
  | { readonly kind: 'step'; readonly requests: readonly StepRequest[] }
  /** An instant is over. The host has nothing to do, and only now can the engine be marked. */
  | { readonly kind: 'rest' };

/** The inputs that were handed out for one replica, kept so that results and losses are merged in order. */
interface InputBatch {
  readonly replica: ReplicaId;
  readonly pending: readonly Pending[];
  readonly up: boolean;
}

const nothing: readonly Envelope[] = [];
const rest: EngineTurn = { kind: 'rest' };

export class Engine implements Core {
  state: EngineState;
  ended: EndReason | null = null;
  /**
   * The last recorded step, if a violation ended the run in it. The host may have given this replica further
   * inputs of the same instant, which the trace does not have.
   */
  finalStep: { readonly replica: ReplicaId; readonly outcome: HostOutcome } | null = null;
  private instant: Instant | null = null;
  private awaiting: EngineTurn | null = null;
  private command: SimCommand | null = null;
  private taken: InputBatch[] = [];
  readonly setup: EngineSetup;

  constructor(setup: EngineSetup, state = initialState(setup)) {
    this.setup = setup;
    this.state = state;
  }

  /**
   * Runs until a host is needed and returns the host's next task, or null when the run has ended. With
   * `isBatched`, a step covers all replicas that are due; otherwise it covers one. Both give the same trace,
   * because no message arrives at the instant at which it was sent.
   */
  turn(isBatched = true): EngineTurn | null {
    invariant(this.awaiting === null, 'expected an answer to the last turn, found another call of turn()');
    while (this.ended === null) {
      const instant = this.instant ?? this.begin();
      if (instant === null) break;
      this.awaiting = this.advance(instant, isBatched);
      if (this.awaiting !== null) return this.awaiting;
      if (this.instant === null) return rest;
    }
    return null;
  }

  /** Merges the result of the last turn. A `rest` needs no answer. */
  answer(result: ControlResult | readonly StepResult[]): void {
    const { awaiting, instant } = this;
    invariant(awaiting !== null && instant !== null, 'expected a turn before an answer, found none');
    this.awaiting = null;
    if (awaiting.kind === 'control') this.finishCommand(instant, result as ControlResult);
    else this.merge(instant, result as readonly StepResult[]);
  }

  /** True between instants, when the engine can be marked. */
  get atRest(): boolean {
    return this.instant === null && this.awaiting === null;
  }

  mark(): EngineState {
    invariant(this.atRest, 'expected an engine between two instants for a mark, found one inside an instant');
    return cloneState(this.state, (item) => isNeeded(this.state, item));
  }

  /** The mark may be from a run in which later commands add other clients. Those have done nothing yet. */
  restore(mark: EngineState): void {
    const { clients } = this.setup.plan;
    this.state = cloneState(mark);
    this.state.clients = clients.map((client, index) => mark.clients[index] ?? createClient(client));
    this.state.network.connectClients(clients.length);
    this.instant = null;
    this.awaiting = null;
    this.ended = null;
    this.finalStep = null;
  }

  get traceHash(): Digest {
    return this.state.hash.digest();
  }

  /** The time of the next event; undefined if nothing is left. */
  get nextTime(): TimeUs | undefined {
    if (this.instant !== null) return this.instant.at;
    const command = this.setup.plan.commands[this.state.nextCommand];
    const next = this.state.agenda.next();
    if (command === undefined) return next;
    return next === undefined ? command.at : Math.min(next, command.at);
  }

  record(instant: Instant, given: TraceEvent, effects: Hex): void {
    const { state, setup } = this;
    const event = setup.spec === undefined ? given : markQuiescence(state, given);
    state.events++;
    state.done = ++instant.done;
    if (setup.hashes) state.hash.add(event, effects);
    state.monitor.observe(event);
    state.counts.observe(event, state.monitor.world);
    state.loops.observe(event, state.monitor.world);
    if (event.kind === 'replica')
      state.leadership = followLeadership(state.leadership, event, setup, state.monitor.world.hasLied);
    setup.onEvent(event);
    const { until } = setup.plan;
    if (until.goesOn || endingViolation(state.monitor, until) === null) return;
    const isAwaited = until.violated !== undefined || setup.awaitsAnyViolation;
    if (isAwaited || state.monitor.hasHarm()) this.ended = 'violation';
  }

  private begin(): Instant | null {
    const { state } = this;
    this.ended = this.endReason();
    if (this.ended !== null) return null;
    const at = this.nextTime;
    if (at === undefined || isTimeUp(this, at)) {
      this.ended = at === undefined ? 'quiet' : 'time';
      return null;
    }
    // A branch may begin inside an instant. The events of this instant that are already done still count.
    if (at !== state.now) state.done = 0;
    state.now = at;
    const items = state.agenda.next() === at ? state.agenda.take() : [];
    const live = items.every((item) => isLive(state, item))
      ? items
      : items.filter((item) => isLive(state, item));
    this.instant = new Instant(at, this.takeCommands(at), live, state.done);
    return this.instant;
  }

  private takeCommands(at: TimeUs): SimCommand[] {
    const { commands } = this.setup.plan;
    const first = this.state.nextCommand;
    let next = first;
    while ((commands[next]?.at ?? Number.POSITIVE_INFINITY) <= at) next++;
    this.state.nextCommand = next;
    return next === first ? [] : commands.slice(first, next);
  }

  /** The reason to end the run between two instants, or null. */
  private endReason(): EndReason | null {
    const { state, setup } = this;
    const { until, commands } = setup.plan;
    const full = state.inFlight > limits.inFlight || state.held.length > limits.held;
    if (full || state.events >= until.events) return 'limit';
    if (until.commits !== null && state.counts.decided >= until.commits) return 'commits';
    const busy = state.events === 0 || state.busyInFlight > 0 || state.nextCommand < commands.length;
    return until.quiet && !busy && this.isQuiet ? 'quiet' : null;
  }

  /** True if all requested work is done, no replica is still catching up, and no new view is to come. */
  get isQuiet(): boolean {
    return isIdle(this) && !isCatchingUp(this.state) && !awaitsView(this);
  }

  /** Runs the next part of the instant. Returns a turn if it needs a host, or null to be called again. */
  private advance(instant: Instant, isBatched: boolean): EngineTurn | null {
    const command = instant.takeCommand();
    if (command !== undefined) return this.runCommand(instant, command);
    const unsent = instant.unsent.shift();
    if (unsent !== undefined) {
      loseUnsent(this, instant, unsent);
      return null;
    }
    const relayed = instant.relays.shift();
    if (relayed !== undefined) {
      passRelay(this, instant, relayed);
      return null;
    }
    if (instant.replicas.size > 0) {
      const requests = this.takeRequests(instant, isBatched);
      if (requests.length > 0) return { kind: 'step', requests };
      this.merge(instant, []);
      return null;
    }
    if (instant.clients.size > 0) runClient(this, instant);
    else this.instant = null;
    return null;
  }

  private runCommand(instant: Instant, command: SimCommand): EngineTurn | null {
    this.command = command;
    const { replicas, monitor } = this.state;
    const senseless = refuseCommand(command, replicas, this.setup.knowsBehaviour);
    const refused =
      senseless ?? refuseChange(command, monitor.world) ?? refuseMessage(this, instant, command);
    const control = refused === null ? (toHostControl(command) ?? lieControl(this, instant, command)) : null;
    if (control !== null) return { kind: 'control', control };
    const note = refused === null ? warnOfChange(command, monitor.world) : null;
    this.finishCommand(instant, { refused, note, root: null });
    return null;
  }

  private finishCommand(instant: Instant, { refused, message, ...details }: ControlResult): void {
    const { command } = this;
    invariant(command !== null, 'expected a command before a control result, found none');
    this.command = null;
    const index = this.state.events;
    const world =
      refused === null ? applyCommand(this, instant, command, index, message) : { refused, sent: nothing };
    const head = { kind: 'command', index, at: instant.at, cause: -1, sent: world.sent, command } as const;
    this.record(instant, Object.assign(head, world, details), '');
  }

  /**
   * Requests for all replicas with pending inputs. While a command waits for an exact number of events, there
   * is only one input of one replica.
   */
  private takeRequests(instant: Instant, isBatched: boolean): StepRequest[] {
    const requests: StepRequest[] = [];
    const single = instant.oneByOne;
    do {
      const replica = instant.replicas.first();
      const request = this.takeRequest(
        instant,
        replica,
        instant.replicas.take(replica, single ? 1 : undefined),
      );
      if (request !== null) requests.push(request);
    } while (isBatched && !single && instant.replicas.size > 0);
    return requests;
  }

  /** A paused replica keeps its inputs; a crashed one loses them. */
  private takeRequest(instant: Instant, replica: ReplicaId, queue: readonly Pending[]): StepRequest | null {
    const world = this.state.replicas[replica] as ReplicaWorld;
    if (world.status === 'paused') {
      this.state.replicas[replica] = { ...world, held: [...world.held, ...queue] };
      return null;
    }
    const up = world.status === 'up';
    const isWanted = (item: Pending): boolean => isEnvelope(item) || (up && isLive(this.state, item));
    const pending = queue.every(isWanted) ? queue : queue.filter(isWanted);
    if (pending.length === 0) return null;
    this.taken.push({ replica, pending, up });
    return up ? { replica, at: instant.at, inputs: pending.map(toInput) } : null;
  }

  private merge(instant: Instant, results: readonly StepResult[]): void {
    const { taken } = this;
    this.taken = [];
    for (const { replica, pending, up } of taken) {
      const own = results.find((result) => result.replica === replica)?.outcomes;
      for (let position = 0; position < pending.length; position++) {
        if (this.ended !== null) return;
        const item = pending[position] as Pending;
        if (!up) loseAtReceiver(this, instant, item as Envelope);
        else {
          const outcome = own?.[position];
          if (outcome === undefined)
            broken(`expected outcome ${position} of R${replica} in the result, found none`);
          if (outcome !== null) this.recordStep(instant, replica, item, outcome);
        }
      }
    }
  }

  private recordStep(instant: Instant, replica: ReplicaId, item: Pending, outcome: HostOutcome): void {
    const index = this.state.events;
    const cause = takePendingInput(this, replica, item);
    const { effects, applied, root, digest } = outcome;
    const sent = performEffects(this, replica, effects, index);
    const input = isEnvelope(item) ? ({ kind: 'message', envelope: item } as const) : bare(item);
    const { at } = instant;
    const { spec } = this.setup;
    const event = {
      kind: 'replica',
      index,
      at,
      cause,
      sent,
      replica,
      input,
      effects,
      applied,
      root,
    } as const;
    this.record(instant, spec === undefined ? event : withReplicaState(spec, event, outcome), digest);
    if (this.ended !== null) this.finalStep = { replica, outcome };
  }
}
