/**
 * A part of a run with all its events, the versions of every replica, pictures, and checkpoints. Showing a
 * moment takes a binary search and a few steps per replica; resuming replays from the last checkpoint.
 * Everything can be simulated again from the first checkpoint, so a range may be forgotten.
 */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { ReplicaState } from '../../core/replica/replica.ts';
import type { SavedProcess } from '../../core/run/replica-process.ts';
import type { EngineState } from '../../core/sim/state.ts';
import { applyEvent, copyPicture, type LedgerReaders, type Picture } from '../frames/picture.ts';
import { limits } from '../limits.ts';
import { lastUpTo } from './last-up-to.ts';
import { type StepAgain, Versions } from './versions.ts';

/** A moment between two instants from which the run can be resumed. */
export interface Checkpoint {
  readonly cursor: number;
  readonly engine: EngineState;
  readonly processes: readonly SavedProcess[];
}

/** Functions for reading events again. */
export interface EventReaders extends LedgerReaders {
  readonly stepAgain: StepAgain;
}

export class RecordedRange {
  readonly from: number;
  readonly checkpoints: Checkpoint[];
  private readonly reading: EventReaders;
  private events: TraceEvent[] = [];
  private pictures: Picture[];
  private readonly versions: Versions[];
  private readonly edge: Picture;

  /** `picture` belongs to the start checkpoint. So do the replicas' states, unless `versions` are given. */
  constructor(start: Checkpoint, picture: Picture, reading: EventReaders, versions?: Versions[]) {
    this.from = start.cursor;
    this.checkpoints = [start];
    this.reading = reading;
    this.pictures = [picture];
    this.edge = copyPicture(picture);
    this.versions = versions ?? start.processes.map(({ state }) => new Versions(state, start.cursor));
  }

  /** The cursor after its last event. */
  get end(): number {
    return this.from + this.events.length;
  }

  get lastCheckpoint(): Checkpoint {
    return this.checkpoints.at(-1) as Checkpoint;
  }

  /** True `min` events after the last checkpoint, or later when many messages are in flight. */
  wantsCheckpoint(min: number): boolean {
    return isCheckpointDue(this.end - this.lastCheckpoint.cursor, min, this.edge);
  }

  /** Each act brings one, so the last one goes if that leaves no gap of more than `distance` events. */
  addCheckpoint(checkpoint: Checkpoint, distance: number): void {
    const before = this.checkpoints.at(-2);
    if (before !== undefined && checkpoint.cursor - before.cursor <= distance) this.checkpoints.pop();
    this.checkpoints.push(checkpoint);
  }

  add(event: TraceEvent): void {
    this.events.push(event);
    applyEvent(this.edge, event, this.reading);
    // A picture grows with the messages in flight, so pictures are further apart when there are many.
    const since = this.edge.cursor - (this.pictures.at(-1)?.cursor ?? 0);
    if (since >= Math.max(limits.eventsPerPicture, this.edge.flights.size)) {
      this.pictures.push(copyPicture(this.edge));
    }
  }

  /** The replica's state after the last event. */
  addVersion(replica: ReplicaId, state: ReplicaState | null): void {
    this.versions[replica]?.add(state, this.events.at(-1) as TraceEvent);
  }

  get lastEvent(): TraceEvent | null {
    return this.events.at(-1) ?? null;
  }

  lastState(replica: ReplicaId): ReplicaState | null {
    return this.versions[replica]?.newest ?? null;
  }

  lastPicture(): Picture {
    return copyPicture(this.edge);
  }

  /** Undefined outside the range. */
  event(index: number): TraceEvent | undefined {
    return this.events[index - this.from];
  }

  slice(from: number, to: number): readonly TraceEvent[] {
    return this.events.slice(Math.max(0, from - this.from), Math.max(0, to - this.from));
  }

  stateAt(replica: ReplicaId, cursor: number): ReplicaState | null {
    return this.versions[replica]?.at(cursor, this.again) ?? null;
  }

  pictureAt(cursor: number): Picture {
    const nearest = lastUpTo(this.pictures, (picture) => picture.cursor, cursor);
    const picture = copyPicture(this.pictures[nearest] as Picture);
    while (picture.cursor < cursor)
      applyEvent(picture, this.event(picture.cursor) as TraceEvent, this.reading);
    return picture;
  }

  /** The last checkpoint at or before this cursor. */
  checkpointBefore(cursor: number): Checkpoint {
    const nearest = lastUpTo(this.checkpoints, (checkpoint) => checkpoint.cursor, cursor);
    return this.checkpoints[Math.max(0, nearest)] as Checkpoint;
  }

  /** A copy that ends at one of its checkpoints. */
  upTo({ cursor }: Checkpoint): RecordedRange {
    const versions = this.versions.map((history) => history.upTo(cursor, this.again));
    const start = this.checkpoints[0] as Checkpoint;
    const copy = new RecordedRange(start, this.pictureAt(cursor), this.reading, versions);
    copy.events = this.events.slice(0, cursor - this.from);
    copy.pictures = this.pictures.filter((picture) => picture.cursor <= cursor);
    copy.checkpoints.push(...this.checkpoints.slice(1).filter((checkpoint) => checkpoint.cursor <= cursor));
    return copy;
  }

  private readonly again = (before: ReplicaState, cursor: number): ReplicaState =>
    this.reading.stepAgain(before, this.event(cursor - 1) as Parameters<StepAgain>[1]);
}

/** `since`: events since the last checkpoint. `min`: the smallest distance between two. */
export function isCheckpointDue(since: number, min: number, { flights }: Picture): boolean {
  return since >= Math.max(min, Math.min(limits.eventsPerHeavyCheckpoint, 4 * flights.size));
}
