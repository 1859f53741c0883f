/**
 * The permanent index of a run's events, about ten bytes each: time, endpoint, cause, type of the received
 * message, and communication step. Moves, searches and chains of causes read it, also for forgotten events.
 */
import { type Endpoint, endpointIndex, type TimeUs } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { Names } from './names.ts';
import { NumberColumn } from './number-column.ts';
import { receivedMessage } from './taken-in.ts';

/** The place of an event without an endpoint: a command, or a message that reached a crashed receiver. */
const nowhere = 0xffff;
/** The type of an event that received no message. Real types start at 1. */
const nothing = 0;

export class TraceIndex {
  private times = new NumberColumn(Float64Array);
  /** The distance back to the cause. It is a small number, which packs better than the cause's index. */
  private causes = new NumberColumn(Uint32Array);
  private steps = new NumberColumn(Uint32Array);
  private places = new NumberColumn(Uint16Array);
  private types = new NumberColumn(Uint16Array);
  private names = new Names();

  get length(): number {
    return this.times.length;
  }

  add(event: TraceEvent, step: number): void {
    const where = endpointOf(event);
    const taken = receivedMessage(event);
    this.times.push(event.at);
    this.causes.push(this.causes.length - event.cause);
    this.steps.push(step);
    this.places.push(where === null ? nowhere : endpointIndex(where));
    this.types.push(taken === null ? nothing : this.names.add(taken.message.type) + 1);
  }

  /** The time of an event; 0 when it does not exist. */
  timeOf(index: number): TimeUs {
    return this.times.at(index) ?? 0;
  }

  causeOf(index: number): number {
    const before = this.causes.at(index);
    return before === undefined ? -1 : index - before;
  }

  /** The communication step: the length of the longest chain of messages that led to the event. */
  stepOf(index: number): number {
    return this.steps.at(index) ?? 0;
  }

  /** The endpoint, numbered as in arrows; null for an event without one. */
  placeOf(index: number): number | null {
    const place = this.places.at(index) ?? nowhere;
    return place === nowhere ? null : place;
  }

  isAt(index: number, where: Endpoint): boolean {
    return this.places.at(index) === endpointIndex(where);
  }

  /** True when the event received a message of this type, or lost it at a crashed receiver. */
  tookIn(index: number, type: string): boolean {
    const number = this.names.find(type);
    return number >= 0 && this.types.at(index) === number + 1;
  }

  /** The number of events up to this time. */
  cursorAt(at: TimeUs): number {
    return this.times.countUpTo(at);
  }

  /** The first event of the instant that this event belongs to. */
  instantStart(index: number): number {
    return this.times.countUpTo(this.timeOf(index) - 1);
  }

  /** The index of the events before `cursor`. */
  upTo(cursor: number): TraceIndex {
    const copy = new TraceIndex();
    copy.times = this.times.upTo(cursor);
    copy.causes = this.causes.upTo(cursor);
    copy.steps = this.steps.upTo(cursor);
    copy.places = this.places.upTo(cursor);
    copy.types = this.types.upTo(cursor);
    copy.names = this.names;
    return copy;
  }
}

function endpointOf(event: TraceEvent): Endpoint | null {
  if (event.kind === 'replica') return event.replica;
  return event.kind === 'client' ? event.client : null;
}
