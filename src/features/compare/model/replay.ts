/** What the page draws of a run: the messages on their way, who leads, and who has executed. */
import type { Endpoint, ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { MessageStyle } from '../../../core/kernel/present.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import type { Envelope, TraceEvent } from '../../../core/kernel/trace.ts';

export interface TimeSpan {
  readonly from: TimeUs;
  readonly to: TimeUs;
}

/** Messages of one type that are on one link at the same time fly as one. */
export interface ReplayFlight {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly type: string;
  readonly sentAt: TimeUs;
  dueAt: TimeUs;
  copies: number;
}

/** A time in which the same messages are on their way. */
export interface ReplayPhase {
  readonly from: TimeUs;
  to: TimeUs;
  /** The first of the parts. Null: nothing is on its way. */
  readonly type: string | null;
  readonly messages: number;
  /** The number of messages of each type, the most frequent first. */
  readonly parts: readonly (readonly [string, number])[];
}

export interface RunReplay {
  readonly flights: readonly ReplayFlight[];
  readonly phases: readonly ReplayPhase[];
  /** Each change of the leader, as a replica without a fault sees it. */
  readonly leaders: readonly { readonly at: TimeUs; readonly leader: ReplicaId | null }[];
  /** By replica: when it executed each payment. */
  readonly executed: readonly (readonly TimeUs[])[];
  readonly hues: Readonly<Record<string, MessageStyle['hue']>>;
}

/** A lane has no more pixels. */
const maxSlices = 2_000;

export class ReplayRecorder {
  private readonly flights: ReplayFlight[] = [];
  private readonly latest = new Map<string, ReplayFlight>();
  private readonly leaders: RunReplay['leaders'][number][] = [];
  private readonly executed: TimeUs[][];
  private readonly manifest: Pick<Manifest, 'idleTypes' | 'messages'>;
  private readonly start: TimeUs;

  constructor(manifest: Pick<Manifest, 'idleTypes' | 'messages'>, replicas: number, start: TimeUs) {
    this.manifest = manifest;
    this.start = start;
    this.executed = Array.from({ length: replicas }, () => []);
  }

  observe(event: TraceEvent): void {
    for (const envelope of event.sent) this.follow(envelope);
    if (event.kind !== 'replica') return;
    for (const effect of event.effects)
      if (effect.kind === 'commit')
        this.executed[event.replica]?.push(...effect.execute.map(() => event.at - this.start));
  }

  see(at: TimeUs, leader: ReplicaId | null): void {
    if (this.leaders.at(-1)?.leader !== leader) this.leaders.push({ at: at - this.start, leader });
  }

  /** @param grain the shortest phase */
  replay(duration: TimeUs, grain: TimeUs): RunReplay {
    const { leaders, executed } = this;
    const flights = this.flights.filter(({ sentAt }) => sentAt < duration);
    const phases = computePhases(flights, duration, grain * Math.ceil(duration / grain / maxSlices));
    const hues = Object.fromEntries(this.manifest.messages.map(({ type, hue }) => [type, hue]));
    return { flights, phases, leaders, executed, hues };
  }

  private follow({ from, to, message: { type }, lost, ...times }: Envelope): void {
    if (lost !== null || from === to || this.manifest.idleTypes.includes(type)) return;
    const [sentAt, dueAt] = [times.sentAt - this.start, times.dueAt - this.start];
    const link = `${from}>${to} ${type}`;
    const flying = this.latest.get(link);
    if (flying !== undefined && flying.dueAt > sentAt) {
      flying.copies += 1;
      flying.dueAt = Math.max(flying.dueAt, dueAt);
      return;
    }
    const flight = { from, to, type, sentAt, dueAt, copies: 1 };
    this.latest.set(link, flight);
    this.flights.push(flight);
  }
}

/** Counts the messages in the middle of each slice of time, and joins equal slices. */
function computePhases(
  flights: readonly ReplayFlight[],
  duration: TimeUs,
  slice: TimeUs,
): readonly ReplayPhase[] {
  const slices = Array.from({ length: Math.ceil(duration / slice) }, () => new Map<string, number>());
  for (const { type, sentAt, dueAt, copies } of flights)
    for (const counts of slices.slice(Math.round(sentAt / slice), Math.round(dueAt / slice)))
      counts.set(type, (counts.get(type) ?? 0) + copies);
  const phases: ReplayPhase[] = [];
  for (const [index, counts] of slices.entries()) {
    const parts = [...counts].sort(([, many], [, more]) => more - many);
    const messages = parts.reduce((sum, [, count]) => sum + count, 0);
    const [last, to] = [phases.at(-1), Math.min(duration, (index + 1) * slice)];
    if (last?.parts.join() === parts.join()) last.to = to;
    else phases.push({ from: index * slice, to, type: parts[0]?.[0] ?? null, messages, parts });
  }
  return phases;
}

/** The phases of a span, with times that count from its beginning. */
export function phasesWithin({ phases }: RunReplay, span: TimeSpan): readonly ReplayPhase[] {
  return phases
    .filter(({ from, to }) => to > span.from && from < span.to)
    .map((phase) => ({
      ...phase,
      from: Math.max(phase.from, span.from) - span.from,
      to: Math.min(phase.to, span.to) - span.from,
    }));
}

/** The first change within the span at which another replica succeeds this leader. */
export function findSuccessor({ leaders }: RunReplay, leader: ReplicaId, span: TimeSpan) {
  const known = leaders.filter((change) => change.leader !== null);
  return known.find(
    (change, index) =>
      known[index - 1]?.leader === leader &&
      change.leader !== leader &&
      span.from < change.at &&
      change.at < span.to,
  );
}

/** The phases, with neighbours of one type joined. */
export function mergePhases(phases: readonly ReplayPhase[]): readonly ReplayPhase[] {
  const stretches: ReplayPhase[] = [];
  for (const phase of phases) {
    const last = stretches.at(-1);
    if (last?.type === phase.type) last.to = phase.to;
    else stretches.push({ ...phase });
  }
  return stretches;
}

/** Late in the first phase with about the most messages. A clock that stands shows this moment. */
export function busiestTime(phases: readonly ReplayPhase[]): TimeUs {
  const maxMessages = Math.max(...phases.map(({ messages }) => messages));
  const { from = 0, to = 0 } = phases.find(({ messages }) => messages >= 0.8 * maxMessages) ?? {};
  return from + 0.75 * (to - from);
}
