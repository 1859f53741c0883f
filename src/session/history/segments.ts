/**
 * The segments of a run. When too many events are held, the least recently used segments forget theirs. A
 * forgotten segment keeps its first checkpoint, the picture at that moment and its final trace hash, from
 * which its events can be simulated again and checked. Branches share their common segments and one limit.
 */
import type { Digest } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { Picture } from '../frames/picture.ts';
import type { Checkpoint, RecordedRange } from './recorded-range.ts';
import type { LogEdge } from './run-log.ts';

export interface Segment {
  readonly start: Checkpoint;
  readonly picture: Picture;
  /** The edge of the run's log at the start. */
  readonly edge: LogEdge;
  /** The event before the start, which the frame at the start needs; null for the first segment. */
  readonly before: TraceEvent | null;
  /** Null while the events are forgotten. */
  stretch: RecordedRange | null;
  /** The segment's end and the trace hash there; null while it grows. */
  end: { readonly cursor: number; readonly hash: Digest } | null;
  /** The limit that a complete segment counts towards. */
  residency?: Residency;
}

/** The segments whose events are held, the least recently used first. */
export class Residency {
  private readonly held = new Set<Segment>();
  private readonly maxOfLong: number;
  private max: number;
  private events = 0;

  /**
   * @param max the largest number of events to hold in complete segments
   * @param maxOfLong the limit after that, because most reads of a long run need a new simulation anyway
   */
  constructor(max: number, maxOfLong: number) {
    this.max = max;
    this.maxOfLong = maxOfLong;
  }

  /** The number of events held. */
  get size(): number {
    return this.events;
  }

  /** Marks a complete segment as used, and forgets the oldest ones beyond the limit. */
  use(segment: Segment): void {
    if (this.held.delete(segment)) this.events -= lengthOf(segment);
    this.held.add(segment);
    this.events += lengthOf(segment);
    if (this.events > this.max) this.max = this.maxOfLong;
    for (const oldest of this.held) {
      if (this.events <= this.max || oldest === segment) return;
      this.held.delete(oldest);
      this.events -= lengthOf(oldest);
      oldest.stretch = null;
    }
  }
}

function lengthOf({ start, end }: Segment): number {
  return (end?.cursor ?? start.cursor) - start.cursor;
}
