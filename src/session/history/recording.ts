/**
 * The memory of a run. All events are read through this class. It simulates forgotten events again from the
 * checkpoint before them and checks the trace hash (ADR 9). `log` holds what stays known about the whole run.
 */
import type { ClientId, Digest, ReplicaId } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { ReplicaState } from '../../core/replica/replica.ts';
import { copyPicture, type Picture, withClients } from '../frames/picture.ts';
import { limits, type RetentionLimits } from '../limits.ts';
import { lastUpTo } from './last-up-to.ts';
import { LightRange } from './light-range.ts';
import { type Checkpoint, type EventReaders, RecordedRange } from './recorded-range.ts';
import type { RunLog } from './run-log.ts';
import { Residency, type Segment } from './segments.ts';

/** Functions that restore what the recording has forgotten. */
export interface ReplayHooks extends EventReaders {
  readonly keeping: RetentionLimits;
  /** Those that the pictures show. */
  readonly clients: readonly ClientId[];
  /** Simulates a completed segment again and checks its trace hash. */
  readonly simulateAgain: (segment: Segment) => RecordedRange;
  /** The trace hash of all events so far. */
  readonly traceHash: () => Digest;
}

export class Recording {
  readonly log: RunLog;
  /** A cursor that the run is on its way to. Ranges that end well before it store no events. */
  goal = 0;
  private readonly remaking: ReplayHooks;
  private residency: Residency;
  /** All but the last one are complete. */
  private readonly segments: Segment[];
  private growing: RecordedRange | LightRange;
  /** True when an earlier moment of the growing range was read, not only its newest one. */
  private wasRead = false;
  /** The number of replicas that truncated their logs since the growing range reached its length. */
  private emptied = 0;
  /** The segment that was simulated again last. */
  private lastSimulated: { readonly segment: Segment; readonly stretch: RecordedRange } | null = null;

  private constructor(log: RunLog, segments: Segment[], remaking: ReplayHooks, residency: Residency) {
    this.log = log;
    this.segments = segments;
    this.remaking = remaking;
    this.residency = residency;
    this.growing = (segments.at(-1) as Segment).stretch as RecordedRange;
  }

  /** The recording of a new run. */
  static begin(log: RunLog, start: Checkpoint, picture: Picture, remaking: ReplayHooks): Recording {
    const range = new RecordedRange(start, picture, remaking);
    const first: Segment = { start, picture, edge: log.edge, before: null, stretch: range, end: null };
    const { eventsInMemory, eventsInMemoryOfLong } = remaking.keeping;
    return new Recording(log, [first], remaking, new Residency(eventsInMemory, eventsInMemoryOfLong));
  }

  get length(): number {
    return this.growing.end;
  }

  /** The number of events held in complete segments, over all branches of this run. */
  get held(): number {
    return this.residency.size;
  }

  /** For a copy that is soon thrown away. Its further events must not push out those of the open run. */
  holdSeparately(): void {
    const { eventsInMemoryOfLong } = this.keeping;
    this.residency = new Residency(eventsInMemoryOfLong, eventsInMemoryOfLong);
  }

  add(event: TraceEvent): void {
    this.growing.add(event);
  }

  /** The replica's state after the last event. */
  addVersion(replica: ReplicaId, state: ReplicaState | null): void {
    this.growing.addVersion(replica, state);
  }

  /** The limits of this recording, which its branches share. */
  get keeping(): RetentionLimits {
    return this.remaking.keeping;
  }

  /** True when a checkpoint is due at the next rest. */
  get wantsCheckpoint(): boolean {
    return this.growing.wantsCheckpoint(this.keeping.eventsPerCheckpoint);
  }

  /** A replica truncated its log. When most have just done so, a checkpoint keeps the least memory. */
  noteStable(): void {
    if (this.growing.end - this.growing.from >= this.eventsPerSegment) this.emptied++;
  }

  /**
   * True when a new range should begin: this one is long enough, and most replicas have just truncated
   * their logs. At twice that length, it does not wait for them.
   */
  private isOver(cursor: number): boolean {
    const length = cursor - this.growing.from;
    if (length < this.eventsPerSegment) return false;
    return this.emptied > (2 * this.log.replicas) / 3 || length >= 2 * this.eventsPerSegment;
  }

  private get eventsPerSegment(): number {
    const { eventsPerSegment } = this.keeping;
    const { replicas } = this.log;
    const heavy = Math.min(limits.segmentPerSquare * replicas ** 2, limits.maxEventsPerSegment);
    return heavy > limits.eventsPerSegment ? Math.max(heavy, eventsPerSegment) : eventsPerSegment;
  }

  /** Adds a checkpoint at a rest, and starts a new range there if the current one is long enough. */
  addCheckpoint(take: () => Checkpoint): void {
    const { growing } = this;
    if (this.isOver(growing.end)) this.beginRange(take());
    else if (growing instanceof LightRange) growing.skipCheckpoint();
    else growing.addCheckpoint(take(), this.keeping.eventsPerCheckpoint);
  }

  private beginRange(start: Checkpoint): void {
    const { growing, log, remaking } = this;
    const last = this.segments.at(-1) as Segment;
    last.end = { cursor: start.cursor, hash: start.engine.hash.digest() };
    last.residency = this.residency;
    if (last.stretch !== null) this.residency.use(last);
    const picture = growing.lastPicture();
    const before = growing.lastEvent;
    const segment: Segment = { start, picture, edge: log.edge, before, stretch: null, end: null };
    // In such a long run, most events are forgotten anyway. So a range stores no events until someone reads
    // it.
    const isLong = start.cursor >= this.keeping.eventsInMemory;
    // A range may grow to twice its length, and the narrator reads about one more before the goal.
    const isFarFromGoal = start.cursor + 3 * this.eventsPerSegment < this.goal;
    if ((isLong || isFarFromGoal) && !this.wasRead) this.growing = new LightRange(segment, remaking);
    else this.growing = segment.stretch = new RecordedRange(start, picture, remaking);
    this.segments.push(segment);
    this.emptied = 0;
    this.wasRead = false;
  }

  /** Undefined outside the run. */
  event(index: number): TraceEvent | undefined {
    if (index < 0 || index >= this.length) return undefined;
    if (index === this.length - 1) return this.growing.lastEvent ?? this.segments.at(-1)?.before ?? undefined;
    const segment = this.segmentAt(index);
    // Avoids a simulation for the event just before the moment on display, which often is the last one of a
    // forgotten range.
    const next = this.segments[this.numberAt(index + 1)];
    if (segment.stretch === null && next?.start.cursor === index + 1) return next.before ?? undefined;
    return this.rangeOf(segment).event(index);
  }

  /** The events `from` … `to` − 1, as far as they exist. */
  slice(from: number, to: number = this.length): readonly TraceEvent[] {
    const events: TraceEvent[] = [];
    for (let at = Math.max(0, from); at < Math.min(to, this.length);) {
      const range = this.rangeOf(this.segmentAt(at));
      for (const event of range.slice(at, to)) events.push(event);
      at = range.end;
    }
    return events;
  }

  /** Like `event`, for a single look: a forgotten range is not held afterwards. */
  glance(index: number): TraceEvent | undefined {
    return index < 0 || index >= this.length
      ? undefined
      : this.rangeToRead(this.segmentAt(index)).event(index);
  }

  /** The events from `from` on. Forgotten ranges are not held afterwards. */
  *read(from: number): Generator<TraceEvent> {
    for (let at = Math.max(0, from); at < this.length;) {
      const range = this.rangeToRead(this.segmentAt(at));
      for (; at < range.end; at++) yield range.event(at) as TraceEvent;
    }
  }

  stateAt(replica: ReplicaId, cursor: number): ReplicaState | null {
    if (cursor === this.length) return this.growing.lastState(replica);
    const segment = this.segmentAt(cursor);
    if (segment.start.cursor === cursor) return segment.start.processes[replica]?.state ?? null;
    return this.rangeOf(segment).stateAt(replica, cursor);
  }

  pictureAt(cursor: number): Picture {
    return withClients(this.foldUpTo(cursor), this.remaking.clients);
  }

  private foldUpTo(cursor: number): Picture {
    if (cursor === this.length) return this.growing.lastPicture();
    const segment = this.segmentAt(cursor);
    if (segment.start.cursor === cursor) return copyPicture(segment.picture);
    return this.rangeOf(segment).pictureAt(cursor);
  }

  /** The last held checkpoint at or before this cursor. A forgotten segment has only its first one. */
  checkpointBefore(cursor: number): Checkpoint {
    const { stretch: range, start } = this.segmentAt(cursor);
    return range === null ? start : range.checkpointBefore(cursor);
  }

  /** An independent recording that ends at this checkpoint, as the start of a branch. */
  upTo(checkpoint: Checkpoint, remaking: ReplayHooks): Recording {
    const { cursor } = checkpoint;
    const number = this.numberAt(cursor);
    const segment = this.segments[number] as Segment;
    const { start, picture, edge, before, stretch: range } = segment;
    const isWhole = range === null || start.cursor === cursor;
    const own = isWhole ? new RecordedRange(start, picture, remaking) : range.upTo(checkpoint);
    const segments = [
      ...this.segments.slice(0, number),
      { start, picture, edge, before, stretch: own, end: null },
    ];
    const log = this.log.upTo(cursor, this.log.edgeAt(cursor, start.cursor, edge));
    return new Recording(log, segments, remaking, this.residency);
  }

  /** Both recordings have the same events up to this cursor, and perhaps for up to two more ranges. */
  sharedWith(other: Recording): number {
    const isCommon = (number: number): boolean => {
      const [ours, theirs] = [this.segments[number], other.segments[number]];
      if (ours === undefined || theirs === undefined) return false;
      if (ours === theirs || ours.start === theirs.start) return true;
      if (ours.start.cursor !== theirs.start.cursor) return false;
      return ours.start.engine.hash.digest() === theirs.start.engine.hash.digest();
    };
    let [low, high] = [0, Math.min(this.segments.length, other.segments.length) - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (isCommon(middle)) low = middle;
      else high = middle - 1;
    }
    return (this.segments[low] as Segment).start.cursor;
  }

  private numberAt(cursor: number): number {
    return Math.max(
      0,
      lastUpTo(this.segments, ({ start }) => start.cursor, cursor),
    );
  }

  private segmentAt(cursor: number): Segment {
    return this.segments[this.numberAt(cursor)] as Segment;
  }

  private rangeOf(segment: Segment): RecordedRange {
    const range = this.rangeToRead(segment);
    segment.stretch = range;
    segment.residency?.use(segment);
    return range;
  }

  /** The segment's events without holding them. The last one is cached: the next read is often close. */
  private rangeToRead(segment: Segment): RecordedRange {
    if (segment === this.segments.at(-1)) return this.fullGrowingRange(segment);
    if (segment.stretch !== null) return segment.stretch;
    if (this.lastSimulated?.segment !== segment)
      this.lastSimulated = { segment, stretch: this.remaking.simulateAgain(segment) };
    return this.lastSimulated.stretch;
  }

  /** The growing range with all its events, which it stores from now on. */
  private fullGrowingRange(segment: Segment): RecordedRange {
    this.wasRead = true;
    if (this.growing instanceof LightRange) {
      const end = { cursor: this.length, hash: this.remaking.traceHash() };
      const again = this.remaking.simulateAgain({ ...segment, end });
      segment.stretch = again;
      this.growing = again;
    }
    return this.growing;
  }
}
