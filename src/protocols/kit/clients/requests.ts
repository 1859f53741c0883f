/**
 * Waiting requests and stored replies (OSDI'99 §4.1): how a REQUEST relates to what the replica knows, the
 * waiting requests with one per client, and exactly-once execution. Each protocol decides what to do with
 * them.
 */

import {
  isClientId,
  isCount,
  isHex,
  isRecord,
  replyDigest,
  requestDigest,
} from '../../../core/kernel/crypto/signed.ts';
import type { Commit, Effect } from '../../../core/kernel/effect.ts';
import type { ClientId, Digest, Hex, View } from '../../../core/kernel/ids.ts';
import { limits } from '../../../core/kernel/limits.ts';
import { hasOnlyWithMembers, type Members } from '../../../core/kernel/members.ts';
import type { Reply, Request } from '../../../core/kernel/message.ts';
import type { StepContext } from '../../../core/kernel/protocol.ts';
import type { commonRules } from '../rules/common.ts';
import type { RuleTable } from '../rules/define.ts';
import { explainOldRequest } from './reasons.ts';

/** A request that is not executed yet. */
export interface WaitingRequest {
  readonly request: Request;
  readonly digest: Digest;
  /** The time of arrival in the protocol's own unit: ticks or epochs. */
  readonly since: number;
}

/** The last executed request of a client. It prevents a second execution. */
export interface LastReply {
  readonly timestamp: number;
  readonly result: Hex;
  /** As in {@link Reply}. */
  readonly members?: Members;
}

/** The last reply to each client. A state that is sent to others contains it. */
export type ReplyTable = Readonly<Record<ClientId, LastReply>>;

/** The most clients that a table may name. A run has far fewer. */
export const maxClients = 4_096;

/** True if a value from another replica has the form of a `ReplyTable`. */
export function isReplyTable(value: unknown): value is ReplyTable {
  if (!isRecord(value)) return false;
  const clients = Object.keys(value);
  return clients.length <= maxClients && clients.every((name) => isClientId(name) && isReply(value[name]));
}

function isReply(value: unknown): boolean {
  return (
    isRecord(value) &&
    isCount(value.timestamp) &&
    isHex(value.result, limits.operationDigits) &&
    hasOnlyWithMembers(value, 2)
  );
}

/**
 * The most requests that wait. A client has one at a time, so this many clients can wait. A liar cannot fill
 * the queue, because only clients sign requests, and a run has far fewer.
 */
export const maxWaiting = 1_024;

/** The part of a replica's state that concerns clients. */
export interface ClientRecords {
  /** By client: its last executed request. */
  readonly replies: Readonly<Record<ClientId, LastReply>>;
  /** The requests that wait, in order of arrival, one for each client. */
  readonly waiting: readonly WaitingRequest[];
}

/**
 * What a replica knows of a request. `stale`: it is older than the client's last executed request.
 * `executed`: it is that request. `waits`: it is the client's waiting request. `overtaken`: it is older than
 * the waiting one. `too-many`: too many requests wait. `new`: none of these.
 */
export type RequestStatus = 'stale' | 'executed' | 'waits' | 'overtaken' | 'too-many' | 'new';

/** Whether a request is 'stale', 'executed', 'waits', is 'overtaken', one 'too-many', or 'new'. */
export function standingOf(
  { replies, waiting }: ClientRecords,
  { client, timestamp }: Request,
): RequestStatus {
  const last = replies[client]?.timestamp ?? 0;
  if (timestamp < last) return 'stale';
  if (timestamp === last) return 'executed';
  const known = waitingOf(waiting, client);
  if (known === undefined) return waiting.length >= maxWaiting ? 'too-many' : 'new';
  if (timestamp === known.request.timestamp) return 'waits';
  return timestamp < known.request.timestamp ? 'overtaken' : 'new';
}

/** The waiting request of a client. */
export function waitingOf(waiting: readonly WaitingRequest[], client: ClientId): WaitingRequest | undefined {
  return waiting.find((request) => request.request.client === client);
}

/** The waiting request that a replica is asked about: the client's, or the one that waits longest. */
export function askedAbout(
  waiting: readonly WaitingRequest[],
  goal?: Pick<Request, 'client' | 'timestamp'>,
): WaitingRequest | undefined {
  if (goal === undefined) return waiting[0];
  const asked = waitingOf(waiting, goal.client);
  return asked?.request.timestamp === goal.timestamp ? asked : undefined;
}

/** The part of a turn that concerns clients. */
interface ClientTurn<D extends ClientRecords> {
  state: D;
}

/**
 * Adds a new request to `waiting`, in place of an older one of its client, and returns true. Any other
 * request changes nothing. `since` is the time of arrival in your own unit.
 */
export function keepWaiting<D extends ClientRecords>(
  turn: ClientTurn<D>,
  request: Request,
  since: number,
): boolean {
  const { state } = turn;
  if (standingOf(state, request) !== 'new') return false;
  const others = state.waiting.filter((other) => other.request.client !== request.client);
  turn.state = { ...state, waiting: [...others, { request, digest: requestDigest(request), since }] };
  return true;
}

/** Removes the client's waiting request unless it is newer than the executed one. */
export function removeWaiting<D extends ClientRecords>(
  turn: ClientTurn<D>,
  { client, timestamp }: Request,
): undefined {
  const { waiting } = turn.state;
  const executed = waitingOf(waiting, client);
  if (executed === undefined || executed.request.timestamp > timestamp) return;
  turn.state = { ...turn.state, waiting: waiting.filter((request) => request !== executed) };
}

/** Stores the client's last reply in place of the previous one. */
export function keepReply<
  R extends LastReply,
  D extends ClientRecords & { readonly replies: Record<ClientId, R> },
>(turn: ClientTurn<D>, { client }: Pick<Request, 'client'>, reply: R): undefined {
  const { state } = turn;
  turn.state = { ...state, replies: { ...state.replies, [client]: reply } };
}

/** Exactly once: a request is executed only if it is newer than the last executed one of its client. */
export function toExecute({ replies }: ClientRecords, requests: readonly Request[]): readonly Request[] {
  return requests.filter(({ client, timestamp }) => timestamp > (replies[client]?.timestamp ?? 0));
}

/**
 * Tells the ledger to execute a decided slot. Then `steps.applied` runs. Returns the requests that it
 * executes: those that were not executed before.
 */
export function commit(
  { state, effects }: ClientTurn<ClientRecords> & { readonly effects: Effect[] },
  { slot, view, digest, commands, certificate }: Omit<Commit, 'kind' | 'execute'>,
): readonly Request[] {
  const execute = toExecute(state, commands);
  effects.push({ kind: 'commit', slot, view, digest, commands, execute, certificate });
  return execute;
}

/** Tells the ledger to execute a decided slot that holds one request, or none. Then `steps.applied` runs. */
export function commitOne(
  turn: Parameters<typeof commit>[0],
  request: Request | null,
  { slot, view, certificate }: Pick<Commit, 'slot' | 'view' | 'certificate'>,
): readonly Request[] {
  const digest = request && requestDigest(request);
  const commands = request === null ? [] : [request];
  return commit(turn, { slot, view, digest, commands, certificate });
}

/** How a protocol handles requests: its rules, and what it does with each request. */
export interface Counter<T> {
  readonly rules: Pick<RuleTable<keyof typeof commonRules, ClientRefusal>, 'cite' | 'refuse'>;
  /** The view in which the stored result of an executed request is sent again. */
  readonly view: View;
  /** True if each slot holds one request. A request is then a value, and a reason shows its letter. */
  readonly isValue?: true;
  /** The request is new. */
  add(turn: T, request: Request): undefined;
  /**
   * The client sends a waiting request again. Returns false if there is nothing to do. Absent: there is not.
   */
  repeat?(turn: T, request: Request): boolean;
}

type ClientRefusal = {
  [K in keyof typeof commonRules]: keyof (typeof commonRules)[K]['refusals'];
}[keyof typeof commonRules];

/**
 * The handler of a REQUEST. It answers an executed request again, refuses an old one, and gives a new one to
 * `add`.
 */
export function receiveRequest<T extends ReplyTurn>(
  turn: T,
  request: Request,
  { rules, view, isValue, add, repeat }: Counter<T>,
): undefined {
  const { client, timestamp } = request;
  const { replies, waiting } = turn.state;
  const waits = waitingOf(waiting, client);
  const last = replies[client]?.timestamp ?? 0;
  const explain = () => explainOldRequest(request, last, isValue);
  switch (standingOf(turn.state, request)) {
    case 'stale':
      return rules.refuse(turn, 'stale-request', { client, found: timestamp, last }, explain);
    case 'executed':
      rules.cite(turn, 'reply-again', { client, timestamp }, explain);
      return sendReply(turn, client, { view, resend: true });
    case 'waits':
      if (requestDigest(request) !== waits?.digest) {
        return rules.refuse(turn, 'other-request-waits', { client, timestamp });
      }
      if (repeat?.(turn, request) === true) return;
      return rules.refuse(turn, 'duplicate-request', { client, timestamp });
    case 'overtaken':
      return rules.refuse(turn, 'overtaken-request', {
        client,
        timestamp,
        waits: waits?.request.timestamp ?? 0,
      });
    case 'too-many':
      return rules.refuse(turn, 'too-many-waiting', { most: maxWaiting });
    case 'new':
      add(turn, request);
      return rules.cite(turn, 'request', { client, timestamp });
  }
}

/**
 * Stores the result of an executed request, removes it from `waiting`, and sends the client a REPLY of this
 * view. With the view null, another replica sends it. A request that was executed before has no `result`.
 */
export function finish(
  turn: ReplyTurn,
  request: Request,
  result: Hex | undefined,
  view: View | null,
  members?: Members,
): undefined {
  const news = members !== undefined && members.from > 0 && { members };
  if (result !== undefined) keepReply(turn, request, { timestamp: request.timestamp, result, ...news });
  removeWaiting(turn, request);
  if (view !== null) sendReply(turn, request.client, { view, resend: false });
}

/** A signed REPLY, for a protocol that does not send it with `finish` or `sendReply`. */
export function signReply(
  ctx: StepContext,
  content: Pick<Reply, 'view' | 'timestamp' | 'client' | 'result' | 'tentative' | 'members'>,
): Reply {
  const unsigned = { type: 'REPLY', ...content, replica: ctx.self } as const;
  return Object.assign(unsigned, { signature: ctx.sign(replyDigest(unsigned)) });
}

type ReplyTurn = ClientTurn<ClientRecords> & { readonly effects: Effect[]; readonly ctx: StepContext };

/** Sends the client the result of its last executed request, in a final REPLY. */
export function sendReply(
  turn: ReplyTurn,
  client: ClientId,
  { view, resend }: { readonly view: View; readonly resend: boolean },
): undefined {
  const last = turn.state.replies[client];
  if (last === undefined) return;
  const { timestamp, result, members } = last;
  const message = signReply(turn.ctx, {
    view,
    timestamp,
    client,
    result,
    tentative: false,
    ...(members && { members }),
  });
  turn.effects.push({ kind: 'reply', to: client, message, ...(resend && { resend }) });
}
