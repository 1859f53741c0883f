/**
 * The network: one-way links with delay, loss, duplication and cuts, and groups of replicas. Every draw is a
 * function of the link, the purpose and the copy's number on that link, so the twelfth message of a link has
 * the same fate whatever happens elsewhere. A cut drops what is sent while it lasts; messages in flight
 * arrive.
 */
import type { DelayUs } from '../../kernel/commands/types.ts';
import { clientNumber, type Endpoint, endpointName, type ReplicaId, type TimeUs } from '../../kernel/ids.ts';
import type { Message } from '../../kernel/message.ts';
import { drawAt, integerBetween, streamKey } from '../../kernel/random.ts';
import type { Envelope, Upload } from '../../kernel/trace.ts';
import { type Gst, latestArrival, type NetworkConfig } from './network-config.ts';

/** The current settings of a link. */
export interface NetworkLink {
  readonly delay: DelayUs;
  readonly lossRate: number;
  readonly duplicateRate: number;
  readonly bandwidthMbps: number | undefined;
  readonly cut: boolean;
}

/** A message to send, without its receiver. */
export interface Sending {
  readonly from: Endpoint;
  readonly message: Message;
  readonly at: TimeUs;
  readonly cause: number;
  readonly resend: boolean;
  /** How long a liar or a standing rule delays the message. Absent: not at all. */
  readonly late?: TimeUs;
  /** The copy stays with its sender. */
  readonly held?: true;
  /** The same object is sent to all other replicas. */
  readonly isBroadcast?: true;
  /** When it occupies its sender's uplink. */
  readonly upload?: Upload;
  /** Its sender's uplink had no room for it. */
  readonly overflows?: true;
}

/** When a message begins its way through the network. */
export function startOf({ at, upload, late = 0 }: Sending): TimeUs {
  return (upload?.end ?? at) + late;
}

export class Network {
  private readonly usual: NetworkLink;
  private links: readonly NetworkLink[];
  /** The group of each replica. A replica r in no group has −1 − r. Empty without a partition. */
  private groupOf: readonly number[] = [];
  private numbers: Uint32Array;
  /** The replicas that are down or paused. */
  private stopped: readonly ReplicaId[] = [];
  protected keys: LinkKeys;

  private readonly replicas: number;
  private readonly gst: Gst | undefined;

  constructor(replicas: number, clients: number, seed: number, config: NetworkConfig) {
    this.gst = config.gst;
    this.replicas = replicas;
    this.usual = {
      delay: config.delay,
      lossRate: config.lossRate,
      duplicateRate: config.duplicateRate,
      bandwidthMbps: config.bandwidthMbps,
      cut: false,
    };
    const links = new Array<NetworkLink>((replicas + clients) ** 2).fill(this.usual);
    for (const { from, to, ...changes } of config.links)
      links[this.index(from, to)] = { ...this.usual, ...changes };
    this.links = links;
    this.numbers = new Uint32Array(links.length);
    this.keys = new LinkKeys(seed, links.length, replicas);
  }

  /** Adds the links of the clients that it does not have yet. */
  connectClients(clients: number): void {
    const length = (this.replicas + clients) ** 2;
    if (length <= this.links.length) return;
    const { links, numbers } = this;
    this.links = Array.from({ length }, (_, index) => links[index] ?? this.usual);
    this.numbers = new Uint32Array(length);
    this.numbers.set(numbers);
    this.keys = new LinkKeys(this.keys.seed, length, this.replicas);
  }

  /**
   * Numbers the copy, draws its fate, and appends the envelope to `out`. If the network duplicates the copy,
   * the second envelope follows.
   */
  send(sending: Sending, to: Endpoint, out: Envelope[]): void {
    const { from, message, at, cause, resend, held, upload, overflows } = sending;
    const start = startOf(sending);
    const index = this.index(from, to);
    const link = this.links[index] as NetworkLink;
    const number = this.nextNumber(index);
    const lost = overflows ? 'overflow' : this.fate(from, to, link, index, number);
    const dueAt = this.arrival(start, this.delay(link, 'delay', index, number));
    const envelope: Envelope = {
      from,
      to,
      number,
      message,
      sentAt: at,
      dueAt,
      cause,
      resend,
      duplicate: false,
      lost,
    };
    if (upload !== undefined) Object.assign(envelope, { upload });
    if (held && lost === null) {
      out.push({ ...envelope, dueAt: at, held });
      return;
    }
    out.push(envelope);
    if (lost !== null || !this.duplicates(link, index, number)) return;
    const again = this.arrival(start, this.delay(link, 'again', index, number));
    out.push({ ...envelope, dueAt: again, duplicate: true });
  }

  /** The number of copies sent on this link so far, including lost ones. */
  sentOn(from: Endpoint, to: Endpoint): number {
    return this.numbers[this.index(from, to)] ?? 0;
  }

  /** True if messages between these endpoints can arrive in both directions. */
  joins(a: Endpoint, b: Endpoint): boolean {
    return this.carries(a, b) && this.carries(b, a);
  }

  partition(groups: readonly (readonly ReplicaId[])[]): void {
    const groupOf = Array.from({ length: this.replicas }, (_, replica) => -1 - replica);
    for (const [number, group] of groups.entries()) for (const replica of group) groupOf[replica] = number;
    this.groupOf = groups.length === 0 ? [] : groupOf;
    this.onChange();
  }

  /** Ends the partition and mends every cut link. */
  heal(): void {
    this.groupOf = [];
    this.links = this.links.map((link) => (link.cut ? { ...link, cut: false } : link));
    this.onChange();
  }

  change(from: Endpoint, to: Endpoint, changes: Partial<NetworkLink>): void {
    const links = this.links.slice();
    const index = this.index(from, to);
    links[index] = { ...(links[index] as NetworkLink), ...changes };
    this.links = links;
    this.onChange();
  }

  setUp(replica: ReplicaId, isUp: boolean): void {
    const others = this.stopped.filter((other) => other !== replica);
    this.stopped = isUp ? others : [...others, replica];
    this.onChange();
  }

  canRelay(replica: ReplicaId): boolean {
    return !this.stopped.includes(replica);
  }

  clone(): this {
    const copy: this = Object.assign(Object.create(Object.getPrototypeOf(this)), this);
    copy.numbers = this.numbers.slice();
    return copy;
  }

  isCut(from: Endpoint, to: Endpoint, link = this.link(from, to)): boolean {
    if (link.cut) return true;
    if (this.groupOf.length === 0 || typeof from !== 'number' || typeof to !== 'number') return false;
    return this.groupOf[from] !== this.groupOf[to];
  }

  protected onChange(): void {
    // Only a network with routes has something to compute again.
  }

  protected link(from: Endpoint, to: Endpoint): NetworkLink {
    return this.links[this.index(from, to)] as NetworkLink;
  }

  protected carries(from: Endpoint, to: Endpoint): boolean {
    return this.link(from, to).lossRate < 1 && !this.isCut(from, to);
  }

  protected nextNumber(index: number): number {
    const number = (this.numbers[index] as number) + 1;
    this.numbers[index] = number;
    return number;
  }

  protected duplicates({ duplicateRate }: NetworkLink, index: number, number: number): boolean {
    return duplicateRate > 0 && drawAt(this.keys.of('duplicate', index), number) < duplicateRate;
  }

  protected fate(
    from: Endpoint,
    to: Endpoint,
    link: NetworkLink,
    index: number,
    number: number,
  ): Envelope['lost'] {
    if (this.isCut(from, to, link)) return 'cut';
    if (link.lossRate === 0) return null;
    return drawAt(this.keys.of('loss', index), number) < link.lossRate ? 'loss' : null;
  }

  /** Draws are numbered, so skipping one changes no other. It is skipped if only one delay is possible. */
  protected delay(link: NetworkLink, purpose: Purpose, index: number, number: number): TimeUs {
    const { min, max } = link.delay;
    return min === max ? min : integerBetween(drawAt(this.keys.of(purpose, index), number), min, max);
  }

  /**
   * Szudzik's pairing: the links among the first k endpoints get the first k² indexes, however many follow.
   */
  protected index(from: Endpoint, to: Endpoint): number {
    const sender = this.place(from);
    const receiver = this.place(to);
    return sender < receiver ? receiver * receiver + sender : sender * sender + sender + receiver;
  }

  protected arrival(sentAt: TimeUs, delay: TimeUs): TimeUs {
    return Math.min(sentAt + delay, latestArrival(this.gst, sentAt));
  }

  private place(endpoint: Endpoint): number {
    return typeof endpoint === 'number' ? endpoint : this.replicas + clientNumber(endpoint);
  }
}

type Purpose = 'delay' | 'loss' | 'duplicate' | 'again' | 'gossip';

/** The stream keys by purpose and link, created on first use. */
class LinkKeys {
  private readonly made = new Map<Purpose, Float64Array>();

  readonly seed: number;
  private readonly links: number;
  private readonly replicas: number;

  constructor(seed: number, links: number, replicas: number) {
    this.seed = seed;
    this.links = links;
    this.replicas = replicas;
  }

  of(purpose: Purpose, index: number): number {
    let keys = this.made.get(purpose);
    if (keys === undefined) {
      keys = new Float64Array(this.links).fill(-1);
      this.made.set(purpose, keys);
    }
    let key = keys[index] as number;
    if (key < 0) {
      const larger = Math.floor(Math.sqrt(index));
      const rest = index - larger * larger;
      const [from, to] = rest < larger ? [rest, larger] : [larger, rest - larger];
      key = streamKey(this.seed, `${purpose}/${this.name(from)}>${this.name(to)}`);
      keys[index] = key;
    }
    return key;
  }

  private name(place: number): string {
    return place < this.replicas ? endpointName(place) : `c${place - this.replicas}`;
  }
}
