/** Measures a run event by event, by the same rules for every protocol. */
import { sizeOf } from '../../../core/kernel/crypto/hash.ts';
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import type { Envelope, TraceEvent } from '../../../core/kernel/trace.ts';
import { answerTime, type Outcome } from '../../../session/frames/outcome.ts';
import type { Measurement, RunMeasurements } from './result.ts';
import type { MeasuredScript } from './rows.ts';

interface Traffic {
  readonly messages: number;
  readonly bytes: number;
  readonly signatures: number;
  readonly proposals: number;
}

interface Moment {
  readonly at: TimeUs;
  readonly cursor: number;
}

type Reader = Pick<Manifest, 'idleTypes' | 'messages' | 'summary'>;

/** Reads the proposals of a run: who carries the first payment, and who tells two stories. */
export class Proposals {
  /** The first replica that proposes a payment. */
  carrier: ReplicaId | null = null;
  /** The replicas that have signed two proposals for one view and slot. */
  readonly equivocators = new Set<ReplicaId>();
  /** The first digest, by proposer, view and slot. */
  private readonly digests = new Map<string, string | null>();
  private readonly types: readonly string[];
  private readonly manifest: Pick<Manifest, 'messages' | 'summary'>;

  constructor(manifest: Pick<Manifest, 'messages' | 'summary'>) {
    this.manifest = manifest;
    this.types = manifest.messages.filter(({ hue }) => hue === 'proposal').map(({ type }) => type);
  }

  observe({ sent }: TraceEvent): void {
    const proposals = new Map(sent.map(({ message, from }) => [message, from]));
    for (const [message, from] of proposals) {
      const isPassedOn = 'replica' in message && message.replica !== from;
      if (typeof from !== 'number' || isPassedOn || !this.types.includes(message.type)) continue;
      if (this.carrier === null && holdsRequest(message)) this.carrier = from;
      const { view, slot, digest } = this.manifest.summary(message);
      const key = `${from} ${view} ${slot}`;
      if (!this.digests.has(key)) this.digests.set(key, digest);
      else if (this.digests.get(key) !== digest) this.equivocators.add(from);
    }
  }
}

export class Meter {
  private readonly answers: (Moment & { readonly latency: TimeUs })[] = [];
  /** By request: when the first honest replica executed it. */
  private readonly executed = new Map<string, Moment>();
  private readonly proposed = new Set<string>();
  private readonly costs = new WeakMap<Message, readonly [bytes: number, signatures: number]>();
  /** Bytes, by link. */
  private readonly links = new Map<string, number>();
  private inRounds = false;
  private readonly sent = { messages: 0, bytes: 0, signatures: 0 };
  /** What was sent before the present instant. What leaves together with the last answer did not help it. */
  private before: Traffic = { ...this.sent, proposals: 0 };
  private first: Moment | null = null;
  private last: Moment = { at: 0, cursor: 0 };
  private readonly manifest: Reader;
  private readonly payments: number;
  private readonly liar: ReplicaId | null;

  constructor(manifest: Reader, payments: number, liar: ReplicaId | null) {
    this.manifest = manifest;
    this.payments = payments;
    this.liar = liar;
  }

  get isAnswered(): boolean {
    return this.answers.length === this.payments;
  }

  /** Gets the events from the start of the script on. */
  observe(event: TraceEvent): void {
    if (this.isAnswered) return;
    if (event.at > this.last.at) this.before = { ...this.sent, proposals: this.proposed.size };
    this.last = { at: event.at, cursor: event.index + 1 };
    if (event.kind === 'client') this.first ??= this.last;
    for (const envelope of event.sent) this.count(envelope);
    if (event.kind === 'client' && event.action.kind === 'received' && event.action.accepted !== null)
      this.answers.push({ ...this.last, latency: event.action.accepted.latency });
    if (event.kind !== 'replica' || event.replica === this.liar) return;
    for (const effect of event.effects)
      for (const { client, timestamp } of effect.kind === 'commit' ? effect.execute : [])
        if (!this.executed.has(`${client}/${timestamp}`))
          this.executed.set(`${client}/${timestamp}`, this.last);
  }

  /** @param hasFault a fault may delay only one payment, so the slowest counts */
  measured(hasFault: boolean): RunMeasurements {
    const { first, last, before, isAnswered, payments } = this;
    const start = first ?? last;
    const perPayment = (total: number): Measurement => ({
      value: isAnswered ? roundShare(total / payments) : null,
      cursor: start.cursor,
    });
    const sorted = isAnswered ? this.answers.toSorted((a, b) => a.latency - b.latency) : [];
    const median = sorted[Math.floor(payments / 2)];
    const slowest = sorted.find(({ latency }) => latency === sorted.at(-1)?.latency);
    const counted = hasFault ? slowest : median;
    const to = (counted ?? last).at - start.at;
    return {
      measures: {
        latency: { value: counted?.latency ?? null, cursor: (counted ?? last).cursor },
        messages: perPayment(before.messages),
        bytes: perPayment(before.bytes),
        signatures: perPayment(before.signatures),
        standstill: longestGap([start, ...this.executed.values(), ...(isAnswered ? [] : [last])]),
      },
      median: median?.latency ?? null,
      proposals: before.proposals,
      inRounds: this.inRounds,
      busiestLink: Math.max(0, ...this.links.values()),
      span: { from: counted ? to - counted.latency : 0, to },
      answers: this.answers.map(({ at }) => at - start.at),
      duration: last.at - start.at,
    };
  }

  private count({ from, to, message }: Envelope): void {
    if (typeof from !== 'number' || typeof to !== 'number' || from === to) return;
    if (this.manifest.idleTypes.includes(message.type)) return;
    const [bytes, signatures] = this.costs.get(message) ?? this.read(message);
    this.sent.messages += 1;
    this.sent.bytes += bytes;
    this.sent.signatures += signatures;
    this.links.set(`${from} ${to}`, (this.links.get(`${from} ${to}`) ?? 0) + bytes);
  }

  private read(message: Message): readonly [number, number] {
    const isProposal = this.manifest.messages.find(({ type }) => type === message.type)?.hue === 'proposal';
    const { digest = null, view, author } = isProposal ? this.manifest.summary(message) : {};
    this.inRounds ||= author !== undefined;
    if (digest !== null) this.proposed.add(author === undefined ? digest : `round ${view}`);
    const cost = [sizeOf(message), countSignatures(message)] as const;
    this.costs.set(message, cost);
    return cost;
  }
}

/** Many payments can share one message. */
function roundShare(share: number): number {
  return share < 2 ? Math.round(100 * share) / 100 : Math.round(share);
}

/** Those of replicas: the sender's own, and those in the certificates that it carries. */
export function countSignatures(value: unknown): number {
  if (typeof value !== 'object' || value === null || 'client' in value) return 0;
  const own = 'signature' in value ? 1 : 0;
  return Object.values(value).reduce((sum: number, member) => sum + countSignatures(member), own);
}

/** Its moment is the end of the gap, when the run shows what ended it. */
function longestGap(moments: readonly Moment[]): Measurement {
  const gaps = moments.map(({ at, cursor }, index) => ({
    value: at - (moments[index - 1]?.at ?? at),
    cursor,
  }));
  return gaps.reduce((longest, gap) => (gap.value > longest.value ? gap : longest));
}

/** Measures a protocol with inputs by the rules for a log. The last decision stands for the answer. */
export function measureDecision(events: readonly TraceEvent[], outcome: Outcome): MeasuredScript['measures'] {
  const last = outcome.ending === 'finished' ? answerTime(outcome) : null;
  const sent = events.flatMap(({ at, sent }) => (at < (last ?? 0) ? sent : []));
  const messages = last === null ? null : sent.filter(({ from, to }) => from !== to).length;
  return { latency: { value: last, cursor: 0 }, messages: { value: messages, cursor: 0 } };
}

function holdsRequest(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return 'client' in value || Object.values(value).some(holdsRequest);
}
