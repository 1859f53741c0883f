/**
 * Clients (OSDI'99 §4.1). Each has one outstanding request, which it sends to the presumed leader first and
 * to all replicas on a retry. The protocol's client rule decides when the replies are enough. Client states
 * are immutable.
 */
import type { Authenticator } from '../kernel/crypto/authenticator.ts';
import { isReply, replyDigest, requestDigest } from '../kernel/crypto/signed.ts';
import type { ClientId, Hex, ReplicaId, TimeUs } from '../kernel/ids.ts';
import { isChange, type Members } from '../kernel/members.ts';
import type { Reply, Request } from '../kernel/message.ts';
import type { ClientRule, PropertyConfig } from '../kernel/protocol.ts';
import type { Accepted, ClientAction, Envelope } from '../kernel/trace.ts';
import type { ClientPlan } from './plan.ts';

export interface ClientState {
  readonly id: ClientId;
  /** The client's operations, in order. */
  readonly queue: readonly QueuedOperation[];
  /** The position of the next operation. Sent ones stay in the queue, so that no request copies it. */
  readonly next: number;
  readonly every: TimeUs;
  readonly timestamp: number;
  readonly lastDueAt: TimeUs | null;
  readonly leader: ReplicaId;
  readonly outstanding: Outstanding | null;
  /** The members in the last reply that it accepted. Absent: it knows only the first ones. */
  readonly trusted?: Members;
}

export interface QueuedOperation {
  readonly operation: Hex;
  /** Null: `every` after the previous operation. */
  readonly dueAt: TimeUs | null;
  /** The only replica that the client asks. Absent: the protocol's client rule decides. */
  readonly to?: ReplicaId;
}

export interface Outstanding extends Pick<QueuedOperation, 'to'> {
  readonly request: Request;
  readonly dueAt: TimeUs;
  readonly sentAt: TimeUs;
  readonly attempt: number;
  /** One reply of each replica. */
  readonly replies: readonly Reply[];
}

export interface ClientWorld {
  readonly rule: ClientRule;
  readonly authenticator: Authenticator;
  readonly config: PropertyConfig;
  readonly bugs: ReadonlySet<string>;
}

export function createClient(plan: ClientPlan): ClientState {
  return {
    id: plan.id,
    queue: plan.operations.map((operation) => ({ operation, dueAt: null })),
    next: 0,
    every: plan.every,
    timestamp: 0,
    lastDueAt: null,
    leader: 0,
    outstanding: null,
  };
}

/** True if a request is outstanding or waits for its turn. */
export function isBusy(client: ClientState): boolean {
  return client.outstanding !== null || client.next < client.queue.length;
}

/** When the next request is due, at the earliest `now`. Null if the client may not send one. */
export function nextDue(client: ClientState, now: TimeUs): TimeUs | null {
  const next = client.queue[client.next];
  if (client.outstanding !== null || next === undefined) return null;
  return Math.max(now, dueTime(client));
}

/** Signs the next request and makes it the outstanding one. */
export function submit(
  client: ClientState,
  now: TimeUs,
  world: ClientWorld,
): { client: ClientState; action: ClientAction } | null {
  const next = client.queue[client.next];
  if (client.outstanding !== null || next === undefined) return null;
  const dueAt = dueTime(client);
  const timestamp = client.timestamp + 1;
  const unsigned = { type: 'REQUEST', client: client.id, timestamp, operation: next.operation } as const;
  const signature = world.authenticator.sign(client.id, requestDigest(unsigned));
  const request: Request = Object.assign(unsigned, { signature });
  const only = next.to !== undefined && { to: next.to };
  const outstanding = { request, dueAt, sentAt: now, attempt: 0, replies: [], ...only };
  return {
    client: { ...client, next: client.next + 1, timestamp, lastDueAt: dueAt, outstanding },
    action: { kind: 'submitted', timestamp, operation: next.operation, dueAt, ...only },
  };
}

/** Counts another attempt to send the outstanding request. It goes only to `to`, if there is one. */
export function retry(
  client: ClientState,
  to = client.outstanding?.to,
): { client: ClientState; action: ClientAction } | null {
  const { outstanding } = client;
  if (outstanding === null) return null;
  const attempt = outstanding.attempt + 1;
  const only = to !== undefined && { to };
  return {
    client: { ...client, outstanding: { ...outstanding, attempt } },
    action: { kind: 'retried', timestamp: outstanding.request.timestamp, attempt, ...only },
  };
}

/** A change of members does not wait for the workload, only for earlier changes. */
export function append(client: ClientState, operation: Hex, dueAt: TimeUs, to?: ReplicaId): ClientState {
  const { queue, next } = client;
  const place = isChange(operation)
    ? Math.max(next, 1 + queue.findLastIndex((queued) => isChange(queued.operation)))
    : queue.length;
  return {
    ...client,
    queue: queue.toSpliced(place, 0, { operation, dueAt, ...(to !== undefined && { to }) }),
  };
}

/** Handles any message to the client. A liar may send anything, so a reply is checked before it counts. */
export function receive(
  client: ClientState,
  envelope: Envelope,
  now: TimeUs,
  world: ClientWorld,
): { client: ClientState; action: ClientAction } {
  const { outstanding } = client;
  const refused = refusal(client, envelope, world);
  if (refused !== null || outstanding === null)
    return { client, action: receivedAction(envelope, refused, [], null) };
  const reply = envelope.message as Reply;
  const replies = [...outstanding.replies.filter((other) => other.replica !== reply.replica), reply];
  const equal = replies.filter((other) => other.result === reply.result).map((other) => other.replica);
  const result = world.rule.accept(replies, world.config, world.bugs, client.trusted);
  if (result === null) {
    const waiting = { ...client, outstanding: { ...outstanding, replies } };
    return { client: waiting, action: receivedAction(envelope, null, equal, null) };
  }
  const { sentAt, dueAt } = outstanding;
  const times = { latency: now - sentAt, sinceDue: now - dueAt };
  const accepted = { result: result.result, voters: result.voters, ...times };
  return {
    client: {
      ...client,
      outstanding: null,
      leader: result.leader,
      ...(reply.members && { trusted: reply.members }),
    },
    action: receivedAction(envelope, null, equal, accepted),
  };
}

type Refusal = 'malformed' | 'bad-signature' | 'not-waiting' | 'duplicate' | null;

function refusal(client: ClientState, envelope: Envelope, world: ClientWorld): Refusal {
  const { message } = envelope;
  if (!isReply(message) || message.client !== client.id || message.replica >= world.config.replicas)
    return 'malformed';
  const { outstanding } = client;
  if (outstanding === null || message.timestamp !== outstanding.request.timestamp) return 'not-waiting';
  const earlier = outstanding.replies.find((reply) => reply.replica === message.replica);
  if (earlier !== undefined && !replaces(message, earlier, envelope)) return 'duplicate';
  const genuine = world.authenticator.verify(message.replica, replyDigest(message), message.signature);
  return genuine ? null : 'bad-signature';
}

/**
 * A final reply replaces the replica's tentative one, as does one of a later view (OSDI'99 §5.1). A repaired
 * replica may also correct its final result, and still counts once. It must send the correction itself, or a
 * liar could undo it by replaying the old reply.
 */
function replaces(reply: Reply, earlier: Reply, { from }: Envelope): boolean {
  if (earlier.tentative) return !reply.tentative || reply.view > earlier.view;
  return !reply.tentative && reply.result !== earlier.result && from === reply.replica;
}

function receivedAction(
  envelope: Envelope,
  refused: Refusal,
  equal: readonly ReplicaId[],
  accepted: Accepted | null,
): ClientAction {
  return { kind: 'received', envelope, refused, equal, accepted };
}

function dueTime(client: ClientState): TimeUs {
  const next = client.queue[client.next];
  if (next !== undefined && next.dueAt !== null) return next.dueAt;
  return client.lastDueAt === null ? 0 : client.lastDueAt + client.every;
}
