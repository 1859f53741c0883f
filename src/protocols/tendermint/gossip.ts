/**
 * What replicas pass on in place of the paper's gossip. A replica whose height takes long tells the others
 * how far it is (STATUS). They answer with what it may lack (RELAY): decisions, or values with their votes.
 * The receiver counts each part as if it had come by itself. Requests are passed on to those who seem to lack
 * them, so a client need reach only one replica.
 */
import {
  at,
  broadcast,
  type Digest,
  type Done,
  hasReplica,
  type Inspect,
  isMember,
  quotaOf,
  type Refusal,
  type ReplicaId,
  type Request,
  refusal,
  type Slot,
  type StepContext,
  send,
  type View,
  votesFor,
  waitingOf,
} from '../kit/index.ts';
import type { Relay, Status, Vote } from './messages.ts';
import { cite } from './rules.ts';
import { type Laggard, logOf, type TendermintState, type Turn } from './state.ts';
import { idleStatusTime, timeoutsOf } from './timeouts.ts';
import { validatorsOf } from './validators.ts';

/**
 * The most answers to one STATUS. A laggard gets the oldest decisions first, and then two more for each new
 * one.
 */
export const maxAnswers = 32;

export function statusMessage({ h, round }: TendermintState): Status {
  return { type: 'STATUS', slot: h, round };
}

/** The votes of one type for a value in a round, and its proposal if it is known. */
export function createRelay(state: TendermintState, type: Vote['type'], round: View, value: Digest): Relay {
  const log = logOf(state, round);
  const votes = votesFor<Vote>(log[type], value);
  return { type: 'RELAY', slot: state.h, round, proposals: votesFor(log.PROPOSAL, value), votes };
}

/** What is wrong with a part of a RELAY. `inspect` judges it as if it had come by itself. */
export function validateRelay(relay: Relay, ctx: StepContext, inspect: Inspect): Refusal | null {
  for (const part of [...relay.proposals, ...relay.votes]) {
    const belongs = part.slot === relay.slot && part.round === relay.round;
    const bad = belongs ? inspect(part, ctx) : refusal('relay-mixed');
    if (bad !== null) return bad;
  }
  return null;
}

/**
 * Sends what the other replica may lack. A replica asks in return if it is behind itself, or if the other one
 * has voted in a round for which this one has no request.
 */
export function onStatus(turn: Turn, status: Status, from: ReplicaId): Done {
  const { state, ctx } = turn;
  const { slot, round } = status;
  const quota = quotaOf(ctx.options, maxAnswers);
  const relays = slot < state.h ? decisionsFrom(state, slot, quota) : votesToRelay(state, status);
  const isSameRound = slot === state.h && round === state.round;
  const hasNoValue = isSameRound && relays.every(({ proposals }) => proposals.length === 0);
  const isIdle = hasNoValue && isMember(validatorsOf(state), from) && !hasSigned(state, from);
  const requests = isIdle ? state.waiting.slice(0, quota).map(({ request }) => request) : [];
  const answers = [...relays, ...requests];
  cite(turn, 'status', { from, slot, round, answers: answers.length });
  for (const message of answers) send(turn, from, message, true);
  const lacksRequest =
    isSameRound && state.waiting.length === 0 && hasSigned(state, from) && !hasSigned(state, ctx.self);
  const isFull = slot + quota <= state.h;
  if (isFull || lacksRequest) send(turn, from, statusMessage(state));
  if (slot > state.h) askBack(turn, from, state.h + quota <= slot);
  if (slot + quota < state.h && !state.laggards.some(({ replica }) => replica === from))
    turn.state = { ...turn.state, laggards: [...state.laggards, { replica: from, next: slot + quota }] };
}

/**
 * A full answer comes with a STATUS, which leads here again. So a replica that is far behind asks again only
 * if it has advanced, and otherwise waits for its timer. Else each timeout would start an endless exchange.
 */
function askBack(turn: Turn, to: ReplicaId, isFarBehind: boolean): Done {
  const { state } = turn;
  if (isFarBehind) {
    if (state.askedBack[to] === state.h) return;
    turn.state = { ...state, askedBack: { ...state.askedBack, [to]: state.h } };
  }
  send(turn, to, statusMessage(state));
}

/**
 * A height has ended. In one round trip to a distant replica, more may be decided than an answer holds. So
 * each new decision also sends it two old ones, and it gains on the others however fast they are.
 */
export function serveLaggards(turn: Turn): Done {
  const { state } = turn;
  if (state.laggards.length === 0) return;
  const laggards: Laggard[] = [];
  for (const { replica, next } of state.laggards) {
    for (const relay of decisionsFrom(state, next, 2)) send(turn, replica, relay, true);
    if (next + 2 < state.h) laggards.push({ replica, next: next + 2 });
  }
  turn.state = { ...state, laggards };
}

/**
 * A height has begun, which restarts the timer of STATUS. By handing over one decision just before each
 * timeout, a liar could remain the only source. So a replica that stays behind asks all others anyway.
 */
export function askIfStillBehind(turn: Turn): Done {
  const { state, ctx } = turn;
  if (!state.later.some(({ slot }) => slot > state.h)) {
    if (state.askAt !== null) turn.state = { ...state, askAt: null };
    return;
  }
  if (state.askAt !== null && ctx.now < state.askAt) return;
  if (state.askAt !== null) broadcast(turn, statusMessage(state));
  turn.state = { ...state, askAt: ctx.now + idleStatusTime(timeoutsOf(state.round, ctx)) };
}

/**
 * A liar that shows each polka to only one replica can keep the locks apart for ever, in rounds that end
 * before a STATUS is due. So if values still compete after round 2n, a lock comes with its polka. An
 * earlier round would do, but it would change the runs behind released practice rounds.
 */
export function passOnPolka(turn: Turn, value: Digest): Done {
  const { state, ctx } = turn;
  if (state.round <= 2 * ctx.replicas) return;
  const proposed = Object.values(state.log).flatMap(({ PROPOSAL }) => PROPOSAL.groups);
  if (proposed.some(({ digest }) => digest !== value))
    broadcast(turn, createRelay(state, 'PREVOTE', state.round, value));
}

/**
 * A replica at this height gets all votes of the current round. If it is in an earlier round, it also gets
 * those of the round before. It can follow with them, because this replica or more than a third of the others
 * did.
 */
function votesToRelay(state: TendermintState, { slot, round }: Status): readonly Relay[] {
  if (slot > state.h) return [];
  const rounds = round < state.round ? [state.round - 1, state.round] : [state.round];
  return rounds.flatMap((number) => [
    ...relaysForRound(state, 'PREVOTE', number),
    ...relaysForRound(state, 'PRECOMMIT', number),
  ]);
}

function decisionsFrom({ decision }: TendermintState, first: Slot, count: number): readonly Relay[] {
  const known = Array.from({ length: count }, (_, offset) => at(decision, first - 1 + offset) ?? []).flat();
  return known.map(({ proposal, votes }) => {
    const { slot, round } = proposal;
    return { type: 'RELAY', slot, round, proposals: [proposal], votes };
  });
}

function relaysForRound(state: TendermintState, type: Vote['type'], round: View): readonly Relay[] {
  return logOf(state, round)[type].groups.map(({ digest }) => createRelay(state, type, round, digest));
}

/** True if the replica has proposed or voted in the current round. One with a request does so soon. */
function hasSigned(state: TendermintState, replica: ReplicaId): boolean {
  return Object.values(logOf(state)).some(({ heard }) => hasReplica(heard, replica));
}

/**
 * Passes on a request that its client sends again, if the proposers seem to lack it. They take the oldest
 * request, and a client has one at a time. So a request that they know waits about one slot for each client.
 */
export function passOn(turn: Turn, request: Request): boolean {
  const { h, waiting, replies } = turn.state;
  const { client, timestamp } = request;
  const slots = h - (waitingOf(waiting, client)?.since ?? h);
  if (slots <= waiting.length + Object.keys(replies).length) return false;
  cite(turn, 'passed-on', { self: turn.ctx.self, client, timestamp, slots });
  broadcast(turn, request);
  return true;
}
