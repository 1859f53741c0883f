/** What one payment cost in time and traffic, read from its trace. */

import { sizeOf } from '../../../core/kernel/crypto/hash.ts';
import type { Endpoint, ReplicaId, Slot, TimeUs } from '../../../core/kernel/ids.ts';
import type { Envelope, TraceEvent } from '../../../core/kernel/trace.ts';
import { isAnswer } from '../../../core/sim/event-predicates.ts';
import type { Outcome } from '../../../session/frames/outcome.ts';

/** A message that the answer had to wait for. */
export interface AwaitedMessage {
  readonly type: string;
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly via: readonly ReplicaId[];
  readonly time: TimeUs;
}

export interface PaymentLatency {
  /** The moment after the client sent the request. */
  readonly cursor: number;
  /** The moment after the last event; null if the client got no result. */
  readonly endCursor: number | null;
  readonly start: TimeUs;
  /** The slot that holds the payment; null if nobody executed it. */
  readonly slot: Slot | null;
  /** From the request to the result that the client accepted; null if it got none. */
  readonly latency: TimeUs | null;
  /** The critical path: each message caused the next one, and the last one completed the answer. */
  readonly steps: readonly AwaitedMessage[];
  /** The time before the first step, if a timer sent that one. With the steps it adds up to the latency. */
  readonly timerWait: TimeUs;
  /** The replica on whom the quorum waited longest. */
  readonly awaited: ReplicaId | null;
  /** Counted on every link that they take, without routine messages. */
  readonly messages: number;
  readonly bytes: number;
}

export function paymentCost(
  { requests }: Outcome,
  events: readonly TraceEvent[],
  idleTypes: readonly string[],
): PaymentLatency {
  const { index = 0, at: start = 0 } = events.find(({ kind }) => kind === 'client') ?? {};
  const answer = events.find(isAnswer);
  const { wait: latency = null, slot = null } = requests[0] ?? {};
  const steps: AwaitedMessage[] = [];
  for (
    let envelope = getReceived(answer);
    envelope !== null && envelope.sentAt >= start;
    envelope = getReceived(events[envelope.cause])
  ) {
    const { message, from, to, via = [], sentAt, dueAt } = envelope;
    steps.unshift({
      type: message.type,
      from,
      to,
      via: via.map(({ replica }) => replica),
      time: dueAt - sentAt,
    });
  }
  const sent = events
    .slice(index)
    .flatMap((event) => event.sent)
    .filter(({ message }) => !idleTypes.includes(message.type));
  return {
    cursor: index + 1,
    endCursor: answer === undefined ? null : events.length,
    start,
    slot,
    latency,
    steps,
    timerWait: steps.reduce((left, { time }) => left - time, latency ?? 0),
    awaited: slowestReplica(steps),
    messages: sent.reduce((sum, envelope) => sum + countTransmissions(envelope), 0),
    bytes: sent.reduce((sum, envelope) => sum + countTransmissions(envelope) * sizeOf(envelope.message), 0),
  };
}

/** The replica on the path that took longest to hear from a replica and to reach the next one. */
function slowestReplica(steps: readonly AwaitedMessage[]): ReplicaId | null {
  const between = steps.filter(({ from, to }) => typeof from === 'number' && typeof to === 'number');
  const detours = between.map(({ time }, at) => time + (between[at - 1]?.time ?? 0));
  const vote = between[detours.lastIndexOf(Math.max(...detours))];
  return vote === undefined ? null : Number(vote.from);
}

function countTransmissions({ transmissions, lost }: Envelope): number {
  return transmissions ?? (lost === 'cut' ? 0 : 1);
}

function getReceived(event: TraceEvent | undefined): Envelope | null {
  if (event?.kind === 'replica' && event.input.kind === 'message') return event.input.envelope;
  return event?.kind === 'client' && event.action.kind === 'received' ? event.action.envelope : null;
}
