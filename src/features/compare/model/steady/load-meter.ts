/** Measures a run under a steady load event by event, by the same rules for every protocol. */
import { sizeOf } from '../../../../core/kernel/crypto/hash.ts';
import type { ReplicaId, TimeUs } from '../../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../../core/kernel/maps/remembered.ts';
import type { Message } from '../../../../core/kernel/message.ts';
import type { Manifest } from '../../../../core/kernel/protocol.ts';
import type { Envelope, TraceEvent, Upload } from '../../../../core/kernel/trace.ts';
import type { TimeSpan } from '../replay.ts';
import { clipSpans, findBottleneck, mergeSpans, type RequestTraffic, shareOf } from './bottleneck.ts';
import { CriticalPath, type PathTimes } from './critical-path.ts';
import type { AnswerCounts, Load } from './load.ts';
import type { Activity, Failure, Measured } from './point.ts';

interface Moment {
  readonly at: TimeUs;
  readonly cursor: number;
}

/** By Little's law, a steady run has rate × latency = clients. A run may miss that by this share. */
const TOLERANCE = 0.2;

export class LoadMeter {
  private readonly answers: (Moment & { readonly latency: TimeUs; readonly times: PathTimes })[] = [];
  private readonly path = new CriticalPath((message) => this.requestPart(message));
  /** By replica. */
  private readonly uploads: TimeSpan[][];
  /** The same, but only for messages with requests. */
  private readonly requestUploads: TimeSpan[][];
  /** By request: the sender of each copy that has passed between replicas. */
  private readonly senders = new Map<string, ReplicaId[]>();
  /** By request: when a replica first got it. */
  private readonly arrivals = new Map<string, TimeUs>();
  /** How long each request then waited until a replica passed it on. */
  private readonly queueTimes: TimeUs[] = [];
  private readonly requests = new WeakMap<Message, readonly string[]>();
  private readonly leaderChanges: readonly string[];
  private readonly load: Load;
  private readonly counts: AnswerCounts;
  /** The bytes of a request without its padding. */
  private requestSize = 0;
  private failure: Failure | null = null;
  private first: Moment | null = null;
  private last: Moment = { at: 0, cursor: 0 };

  constructor({ messages }: Pick<Manifest, 'messages'>, load: Load, counts: AnswerCounts) {
    this.leaderChanges = messages.filter(({ hue }) => hue === 'change').map(({ type }) => type);
    this.load = load;
    this.counts = counts;
    this.uploads = Array.from({ length: load.replicas }, () => []);
    this.requestUploads = this.uploads.map(() => []);
  }

  get isDone(): boolean {
    return this.failure !== null || this.answers.length === this.counts.warmUp + this.counts.measured;
  }

  /** Gets the events from the start of the load on. */
  observe(event: TraceEvent): void {
    if (this.isDone) return;
    this.last = { at: event.at, cursor: event.index + 1 };
    this.first ??= this.last;
    const times = this.path.observe(event);
    if (event.kind === 'replica' && event.input.kind === 'message') this.noteArrival(event.input.envelope);
    for (const envelope of event.sent) this.count(envelope);
    if (event.kind === 'client' && event.action.kind === 'received' && event.action.accepted !== null)
      this.answers.push({ ...this.last, latency: event.action.accepted.latency, times });
  }

  /** @param ending why the run gives no rate if it has ended before the meter was done */
  measured(ending: Failure): Measured {
    const { warmUp, measured } = this.counts;
    const start = this.answers[warmUp - 1];
    if (this.failure !== null || !this.isDone || start === undefined)
      return this.fail(this.failure ?? ending);
    const activity = this.activityBetween(start, this.last.at);
    const rate = (1e6 * measured) / (activity.span.to - activity.span.from);
    const meanLatency = this.answers.slice(warmUp).reduce((sum, { latency }) => sum + latency, 0) / measured;
    const waiting = (rate * meanLatency) / 1e6;
    if (Math.abs(waiting / this.load.clients - 1) > TOLERANCE) return this.fail('unsteady');
    const shares = activity.busy.map((periods) => shareOf(periods, activity.span));
    const before = start.times;
    const after = this.answers.at(-1)?.times ?? before;
    const path = {
      travel: after.travel - before.travel,
      sending: after.sending - before.sending,
      requests: after.requests - before.requests,
    };
    const bottleneck = findBottleneck(activity, this.requestTraffic(activity.span, meanLatency), path);
    return { outcome: 'steady', activity, throughput: { rate, meanLatency, shares, bottleneck } };
  }

  /** What waits in a queue is shown too, because that is how an overflow comes about. */
  private fail(outcome: Failure): Measured {
    const ends = this.uploads.map((uploads) => uploads.at(-1)?.to ?? 0);
    const activity = this.activityBetween(this.first ?? this.last, Math.max(this.last.at, ...ends));
    return { outcome, activity, throughput: null };
  }

  private noteArrival({ from, message }: Envelope): void {
    if (typeof from === 'number') return;
    for (const request of listRequests(message)) getOrInsert(this.arrivals, request, () => this.last.at);
  }

  private count({ from, to, message, upload, lost, resend }: Envelope): void {
    if (lost !== null) this.failure ??= 'overflow';
    if (resend || this.leaderChanges.includes(message.type)) this.failure ??= 'timeout';
    if (typeof from !== 'number') this.requestSize ||= sizeOf(message);
    if (typeof from !== 'number' || upload === undefined) return;
    addUpload(this.uploads[from], upload);
    if (typeof to !== 'number') return;
    const requests = this.requests.get(message) ?? listRequests(message);
    this.requests.set(message, requests);
    if (requests.length > 0) addUpload(this.requestUploads[from], upload);
    for (const request of requests) {
      const senders = this.senders.get(request) ?? [];
      if (senders.length === 0)
        this.queueTimes.push(this.last.at - (this.arrivals.get(request) ?? this.last.at));
      senders.push(from);
      this.senders.set(request, senders);
    }
  }

  private requestPart(message: Message): number {
    const count = this.requests.get(message)?.length ?? 0;
    const padding = count * this.load.requestBytes;
    return count === 0 ? 0 : (count * this.requestSize + padding) / (sizeOf(message) + padding);
  }

  private activityBetween(start: Moment, end: TimeUs): Activity {
    const span = { from: start.at, to: end };
    const busy = this.uploads.map((uploads) => clipSpans(mergeSpans(uploads), span));
    return { span, cursors: { from: start.cursor, to: this.last.cursor }, busy };
  }

  /** The latest requests are still on their way, so the median stands for a typical one. */
  private requestTraffic(span: TimeSpan, meanLatency: TimeUs): RequestTraffic {
    const all = [...this.senders.values()].sort((a, b) => a.length - b.length);
    const typical = all[Math.floor(all.length / 2)] ?? [];
    const timePerCopy = (8 * (this.requestSize + this.load.requestBytes)) / this.load.uplinkMbps;
    const senders = all.flat();
    const parts = this.uploads.map((uploads, replica) => {
      const copies = senders.filter((sender) => sender === replica).length;
      return (copies * timePerCopy) / (uploads.reduce((sum, { from, to }) => sum + to - from, 0) || 1);
    });
    const busy = this.requestUploads.map((uploads) => clipSpans(mergeSpans(uploads), span));
    const queueTime = this.queueTimes.toSorted((a, b) => a - b)[this.queueTimes.length >> 1] ?? 0;
    const queued = Math.min(1, queueTime / meanLatency);
    return { copies: typical.length, senders: new Set(typical).size, busy, parts, queued };
  }
}

/** The copies of a broadcast share one period. */
function addUpload(uploads: TimeSpan[] | undefined, { start, end }: Upload): void {
  if (uploads?.at(-1)?.to !== end) uploads?.push({ from: start, to: end });
}

/** The requests anywhere in a message, each as its client and timestamp. */
function listRequests(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('client' in value && 'timestamp' in value && 'operation' in value)
    return [`${value.client}/${value.timestamp}`];
  return Object.values(value).flatMap(listRequests);
}
