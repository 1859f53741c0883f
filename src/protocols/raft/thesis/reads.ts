/**
 * Reads without a log entry, known as ReadIndex (§8, and Ongaro's thesis, §6.4). A leader may have been
 * deposed without knowing it, and its state is then old. So it answers only after a majority has confirmed
 * that its term is still the newest. The thesis asks them with heartbeats, and this code with CONFIRM.
 * A new leader's state may be old too, so it first executes every entry that may have been committed.
 */
import {
  type Applied,
  broadcast,
  type Done,
  type Endpoint,
  isClient,
  type ReplicaId,
  type Request,
  recheck,
  send,
  signReply,
  toExecute,
} from '../../kit/index.ts';
import { adoptHigherTerm, refusesStaleTerm } from '../all-servers.ts';
import { roleOf } from '../charts.ts';
import { isSame, lastLogIndex, termAt } from '../log.ts';
import { highestOnQuorum } from '../majority.ts';
import type { RaftMessageOf } from '../messages.ts';
import { cite, isPlanted, refuse } from '../rules.ts';
import type { RaftState, Read, Turn } from '../state.ts';

/** A read changes nothing, so no server keeps its result. A client without an answer asks again. */
export function onRead(turn: Turn, request: Request, from: Endpoint): Done {
  const { state } = turn;
  const { client, timestamp } = request;
  if (roleOf(state) !== 'leader') {
    if (state.leaderId === null || !isClient(from)) return refuse(turn, 'not-leader');
    return send(turn, state.leaderId, request);
  }
  const last = state.replies[client]?.timestamp ?? 0;
  if (last > timestamp) return refuse(turn, 'stale-request', { client, found: timestamp, last });
  const known = state.reads.find((read) => read.request.client === client);
  const waits = known?.request.timestamp ?? 0;
  if (waits > timestamp) return refuse(turn, 'overtaken-request', { client, timestamp, waits });
  // Only the client's own repetition starts another round, and not the copies that followers pass on.
  if (waits === timestamp && !isClient(from)) return refuse(turn, 'duplicate-request', { client, timestamp });
  if (waits < timestamp) keepRead(turn, request);
  askForConfirmation(turn);
}

/**
 * Steps 1 and 2. A leader knows what is committed only once it has committed an entry of its own term. Until
 * then, any entry of its log may be.
 */
function keepRead(turn: Turn, request: Request): Done {
  const { state, ctx } = turn;
  const isSure = termAt(state, state.commitIndex) === state.currentTerm;
  const index = isSure ? state.commitIndex : lastLogIndex(state);
  const round = (state.confirmed[ctx.self] ?? 0) + 1;
  const others = state.reads.filter((read) => read.request.client !== request.client);
  turn.state = { ...state, reads: [...others, { request, round, index }] };
  cite(turn, 'read', { self: ctx.self, client: request.client, slot: index });
  if (!isSure) recheck(turn, 'append');
}

/** Step 3. An answer to an earlier round may be older than the read, so each round has a number. */
function askForConfirmation(turn: Turn): Done {
  const { state, ctx } = turn;
  const round = (state.confirmed[ctx.self] ?? 0) + 1;
  turn.state = { ...state, confirmed: state.confirmed.with(ctx.self, round) };
  recheck(turn, 'reads');
  if (isPlanted(ctx, 'read-unconfirmed')) return;
  broadcast<RaftMessageOf<'CONFIRM'>>(turn, { type: 'CONFIRM', term: state.currentTerm, round });
}

/** A server of a later term answers with that term, which deposes the sender. */
export function onConfirm(turn: Turn, message: RaftMessageOf<'CONFIRM'>, leaderId: ReplicaId): Done {
  adoptHigherTerm(turn, message.term);
  // The sender may lead the later term by now. Round 0 confirms nothing to it.
  const round = refusesStaleTerm(turn, message) ? 0 : message.round;
  send<RaftMessageOf<'CONFIRMED'>>(turn, leaderId, {
    type: 'CONFIRMED',
    term: turn.state.currentTerm,
    round,
  });
}

export function onConfirmed(turn: Turn, message: RaftMessageOf<'CONFIRMED'>, follower: ReplicaId): Done {
  adoptHigherTerm(turn, message.term);
  const { state, ctx } = turn;
  if (refusesStaleTerm(turn, message) || roleOf(state) !== 'leader') return;
  const latest = state.confirmed[ctx.self] ?? 0;
  const answered = isPlanted(ctx, 'late-confirmations') ? latest : message.round;
  const round = Math.max(state.confirmed[follower] ?? 0, answered);
  turn.state = { ...state, confirmed: state.confirmed.with(follower, round) };
  recheck(turn, 'reads');
}

/** Steps 4 and 5: the state machine runs the reads that are ready, on a copy that is thrown away. */
export function runReads(turn: Turn): Done {
  const { state, ctx } = turn;
  if (state.reads.length === 0 || state.isApplying || roleOf(state) !== 'leader') return;
  let round = highestOnQuorum(turn, state.confirmed);
  if (isPlanted(ctx, 'read-unconfirmed')) round = Number.POSITIVE_INFINITY;
  const isReady = (read: Read): boolean => read.round <= round && read.index <= state.lastApplied;
  const commands = state.reads.filter(isReady).map(({ request }) => request);
  if (commands.length === 0) return;
  const reads = state.reads.map((read) => ({ ...read, isAsked: isReady(read) }));
  turn.state = { ...state, reads, isApplying: true };
  turn.effects.push({ kind: 'execute', slot: state.lastApplied + 1, commands }, { kind: 'rollback' });
}

export function answerReads(turn: Turn, { receipts }: Applied): Done {
  const { state, ctx } = turn;
  for (const [i, { request }] of state.reads.filter(({ isAsked }) => isAsked).entries()) {
    const { client, timestamp } = request;
    cite(turn, 'read-answered', { self: ctx.self, client, slot: state.lastApplied });
    const reply = { view: state.currentTerm, timestamp, client, result: receipts[i] ?? '', tentative: false };
    turn.effects.push({ kind: 'reply', to: client, message: signReply(ctx, reply) });
  }
  turn.state = { ...state, reads: state.reads.filter(({ isAsked }) => !isAsked), isApplying: false };
  recheck(turn, 'apply', 'reads');
}

/** The read that a leader is asked about: that of the goal, or the one that waits longest. */
export function readAskedAbout(
  state: RaftState,
  goal?: Pick<Request, 'client' | 'timestamp'>,
): Read | undefined {
  const open = state.reads.filter(({ request }) => toExecute(state, [request]).length > 0);
  return open.find(({ request }) => goal === undefined || isSame(request, goal));
}
