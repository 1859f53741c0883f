/**
 * Everything that happens at one simulated time, in this order: session commands in list order; messages
 * that a crash has left unsent, or that reach a relay; then, for each replica in id order, its deliveries (by
 * sender, clients after replicas, then by order of sending) and its timers; then clients. A command with
 * `after: k` waits until k events of the instant are done, so such an instant runs event by event.
 */
import type { SimCommand } from '../kernel/commands/types.ts';
import {
  type ClientId,
  clientNumber,
  type Endpoint,
  endpointIndex,
  type ReplicaId,
  type TimerName,
  type TimeUs,
} from '../kernel/ids.ts';
import { roundTimer } from '../kernel/spec.ts';
import type { Envelope } from '../kernel/trace.ts';
import type { HostInput } from './host.ts';

/** As `after`, it makes a command the last of its instant. The trace has the number that this came to. */
export const AFTER_ALL = Number.POSITIVE_INFINITY;

export interface TimerItem {
  readonly kind: 'timer';
  readonly replica: ReplicaId;
  readonly timer: TimerName;
  /** Identifies one arming of this timer. Older generations are stale. */
  readonly generation: number;
}

export interface ClientItem {
  readonly kind: 'retry' | 'due';
  readonly client: ClientId;
  /** The timestamp of the request to retry. */
  readonly timestamp: number;
  /** The only receiver of this retry. Absent: the usual ones. */
  readonly to?: ReplicaId;
}

/** A replica starts, for the first time or after a crash. */
export interface StartItem {
  readonly kind: 'start' | 'recover';
  readonly replica: ReplicaId;
  readonly cause: number;
}

/** A message reaches a replica that has to pass it on to `next`. */
export interface RelayItem {
  readonly kind: 'relay';
  readonly envelope: Envelope;
  readonly relay: ReplicaId;
  readonly next: Endpoint;
}

/** An item that waits for a replica. */
export type Pending = Envelope | TimerItem | StartItem;

/** An item of the agenda. Envelopes are not wrapped, because there are too many of them. */
export type AgendaItem = Pending | ClientItem | RelayItem;

/**
 * The items of one instant, in a queue for each receiver. The lowest receiver is served first. Most instants
 * have a single item, so an empty one must cost next to nothing.
 */
class Queues<T> {
  /** The number of queues. None of them is empty. */
  size = 0;
  private readonly queues: (T[] | undefined)[] = [];

  /** Returns the queue that the item is now in. */
  add(receiver: number, item: T): T[] {
    const queue = this.queues[receiver];
    if (queue !== undefined) {
      queue.push(item);
      return queue;
    }
    const begun = [item];
    this.queues[receiver] = begun;
    this.size++;
    return begun;
  }

  /** The lowest receiver with a queue; −1 without any. */
  first(): number {
    for (let receiver = 0; receiver < this.queues.length; receiver++)
      if (this.queues[receiver] !== undefined) return receiver;
    return -1;
  }

  /** Removes and returns the first items of a receiver that has a queue. Default: all of them. */
  take(receiver: number, max = Number.POSITIVE_INFINITY): T[] {
    const queue = this.queues[receiver] as T[];
    if (queue.length > max) return queue.splice(0, max);
    this.queues[receiver] = undefined;
    this.size--;
    return queue;
  }

  all(): readonly T[][] {
    return this.queues.filter((queue) => queue !== undefined);
  }

  /** Removes the first item that `wanted` accepts. */
  remove(wanted: (item: T) => boolean): T | undefined {
    for (const [receiver, queue = []] of this.queues.entries()) {
      const index = queue.findIndex(wanted);
      if (index >= 0) return (queue.length > 1 ? queue.splice(index, 1) : this.take(receiver))[0];
    }
    return undefined;
  }
}

export function isEnvelope(item: AgendaItem): item is Envelope {
  return (item as Envelope).message !== undefined;
}

function endsRound(item: AgendaItem): item is TimerItem {
  return 'timer' in item && item.timer === roundTimer;
}

/** Converts a pending item to the host's input. */
export function toInput(pending: Pending): HostInput {
  if (isEnvelope(pending)) return { kind: 'message', from: pending.from, message: pending.message };
  return bare(pending);
}

export function bare(pending: Exclude<Pending, Envelope>) {
  return pending.kind === 'timer' ? { kind: pending.kind, timer: pending.timer } : { kind: pending.kind };
}

export class Instant {
  /** The events of this instant done so far. Not 0 at first if a branch begins inside the instant. */
  done: number;
  readonly unsent: Envelope[] = [];
  readonly relays: RelayItem[] = [];
  readonly replicas = new Queues<Pending>();
  /** By the number in a client's name. */
  readonly clients = new Queues<Envelope | ClientItem>();

  readonly at: TimeUs;
  /** Commands at this time that have not run yet, in list order. */
  private readonly commands: SimCommand[];

  constructor(at: TimeUs, commands: SimCommand[], items: readonly AgendaItem[], done = 0) {
    this.at = at;
    this.commands = commands;
    this.done = done;
    for (const item of items) this.append(item);
    if (items.length < 2) return;
    for (const queue of [...this.replicas.all(), ...this.clients.all()]) sortBySender(queue);
  }

  /** True while a command waits for an exact number of events. */
  get oneByOne(): boolean {
    return (
      this.commands.length > 0 &&
      this.commands.some((command) => command.after !== undefined && command.after > this.done)
    );
  }

  /** The next command that is due. When nothing else is left, all commands are due. */
  takeCommand(): SimCommand | undefined {
    if (this.commands.length === 0) return undefined;
    const left = this.replicas.size + this.clients.size + this.relays.length + this.unsent.length > 0;
    const index = this.commands.findIndex((command) => !left || (command.after ?? 0) <= this.done);
    const [command] = index < 0 ? [] : this.commands.splice(index, 1);
    if (command?.after !== AFTER_ALL) return command;
    const { after: _after, ...unplaced } = command;
    return this.done > 0 ? { ...unplaced, after: this.done } : unplaced;
  }

  /** Adds an item that a command caused, at its place in the order. */
  add(item: AgendaItem): void {
    const queue = this.append(item);
    sortBySender(queue);
    if (queue.some(endsRound))
      queue.sort((a, b) => Number(this.isOfNextRound(a)) - Number(this.isOfNextRound(b)));
  }

  /**
   * In lock-step, a round ends for all at once, although their timers fire in turn. So a message of the next
   * round must not overtake its receiver's timer, however early it is delivered.
   */
  private isOfNextRound(item: AgendaItem): boolean {
    if (!isEnvelope(item) || item.sentAt < this.at || typeof item.from !== 'number') return false;
    const timers = this.replicas.all().flat().filter(endsRound);
    return !timers.some(({ replica }) => replica === item.from);
  }

  /** The first waiting envelope that `wanted` accepts. */
  find(wanted: (item: object) => boolean): Envelope | undefined {
    return [...this.replicas.all(), ...this.clients.all()].flat().find(wanted) as Envelope | undefined;
  }

  /** Removes the first waiting envelope that `wanted` accepts. */
  remove(wanted: (item: object) => boolean): Envelope | null {
    return (this.replicas.remove(wanted) ?? this.clients.remove(wanted) ?? null) as Envelope | null;
  }

  private append(item: AgendaItem): (Pending | ClientItem)[] {
    if (isEnvelope(item)) {
      return typeof item.to === 'number'
        ? this.replicas.add(item.to, item)
        : this.clients.add(clientNumber(item.to), item);
    }
    if (item.kind === 'relay') {
      this.relays.push(item);
      return [];
    }
    return 'replica' in item
      ? this.replicas.add(item.replica, item)
      : this.clients.add(clientNumber(item.client), item);
  }
}

/** A stable sort. It costs nothing if the order is already right, as for a broadcast with equal delays. */
function sortBySender(queue: (Pending | ClientItem)[]): void {
  for (let i = 1; i < queue.length; i++) {
    if (compare(queue[i - 1] as Pending, queue[i] as Pending) > 0) {
      queue.sort(compare);
      return;
    }
  }
}

/** By sender, then by order of sending, which is the order of the numbers on a link. */
function compare(a: Pending | ClientItem, b: Pending | ClientItem): number {
  const difference = rank(a) - rank(b);
  return difference !== 0 || !('message' in a) || !('message' in b) ? difference : a.number - b.number;
}

const timerRank = 0x8000_0000;

function rank(item: Pending | ClientItem): number {
  if ('message' in item) return endpointIndex(item.from);
  return item.kind === 'start' || item.kind === 'recover' ? -1 : timerRank + (item.kind === 'due' ? 1 : 0);
}
