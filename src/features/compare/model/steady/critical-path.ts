/**
 * Measures on what a run waits. Each step follows from the message that arrived last, so the steps before an
 * answer form one chain. Its time is spent either in a sender's connection, or on the way to the receiver.
 */
import type { Endpoint, TimeUs } from '../../../../core/kernel/ids.ts';
import type { Message } from '../../../../core/kernel/message.ts';
import { departureOf, type Envelope, type TraceEvent } from '../../../../core/kernel/trace.ts';

/** The times of the messages in a chain, added up since the first event. */
export interface PathTimes {
  readonly travel: TimeUs;
  /** Without the waits in a queue. */
  readonly sending: TimeUs;
  /** The part of `sending` that goes into requests. */
  readonly requests: TimeUs;
}

const noTimes: PathTimes = { travel: 0, sending: 0, requests: 0 };

export class CriticalPath {
  /** By event, from the first one on. */
  private readonly times: PathTimes[] = [];
  /** Those of the last message to each replica and client. A step without a message follows from it. */
  private readonly latest = new Map<Endpoint, PathTimes>();
  private readonly requestPart: (message: Message) => number;

  /** @param requestPart the part of a message's bytes that are requests */
  constructor(requestPart: (message: Message) => number) {
    this.requestPart = requestPart;
  }

  /** Gets every event in order, and returns the times of its chain. */
  observe(event: TraceEvent): PathTimes {
    const times = this.timesUntil(event);
    this.times.push(times);
    return times;
  }

  private timesUntil(event: TraceEvent): PathTimes {
    if (event.kind !== 'replica' && event.kind !== 'client') return noTimes;
    const place = event.kind === 'replica' ? event.replica : event.client;
    const input = event.kind === 'replica' ? event.input : event.action;
    const envelope: Envelope | undefined = 'envelope' in input ? input.envelope : undefined;
    if (envelope === undefined) return this.latest.get(place) ?? noTimes;
    const before = this.times.at(envelope.cause - event.index) ?? noTimes;
    const sending = envelope.upload ? envelope.upload.end - envelope.upload.start : 0;
    const times = {
      travel: before.travel + event.at - departureOf(envelope),
      sending: before.sending + sending,
      requests: before.requests + sending * this.requestPart(envelope.message),
    };
    this.latest.set(place, times);
    return times;
  }
}
