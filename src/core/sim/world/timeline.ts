/**
 * How far each replica's process has executed, derived from `commit`, `restore` and `recover`. A new process
 * starts from nothing or from a snapshot, and executes slots again that the old one had executed. That is a
 * replay, not a second commit.
 */
import type { Commit } from '../../kernel/effect.ts';
import type { Digest, ReplicaId, Slot } from '../../kernel/ids.ts';

/** A decided slot, with what its replica had executed before. */
export interface Decided {
  readonly commit: Commit;
  /** The last slot that this process had executed before: `commit.slot` − 1 unless something is wrong. */
  readonly before: Slot;
}

export interface Timeline {
  /** The last slot executed by the running process; `unknown` from `recover` until it shows its start. */
  readonly executed: Slot[];
  /** The highest slot that this replica ever reached. */
  readonly highest: Slot[];
  /** The value of the last executed slot; undefined before the first, and after a snapshot. */
  readonly values: (Digest | null | undefined)[];
}

const unknown = -1;

export function newTimeline(replicas: number): Timeline {
  const executed = new Array<Slot>(replicas).fill(0);
  return { executed, highest: executed.slice(), values: executed.map(() => undefined) };
}

export function copyTimeline({ executed, highest, values }: Timeline): Timeline {
  return { executed: executed.slice(), highest: highest.slice(), values: values.slice() };
}

export function executedSlot(timeline: Timeline, replica: ReplicaId): Slot {
  return Math.max(0, timeline.executed[replica] ?? 0);
}

export function onCommit(timeline: Timeline, replica: ReplicaId, commit: Commit): Decided {
  const before = beforeCommit(timeline, replica, commit.slot);
  if (commit.slot > before) reach(timeline, replica, commit.slot, commit.digest);
  return { commit, before };
}

export function onRecover(timeline: Timeline, replica: ReplicaId): void {
  timeline.executed[replica] = unknown;
}

export function onLostDisk(timeline: Timeline, replica: ReplicaId): void {
  timeline.executed[replica] = 0;
}

/** A new process may start anywhere in what the old one had reached. */
function beforeCommit(timeline: Timeline, replica: ReplicaId, slot: Slot): Slot {
  const executed = timeline.executed[replica] as Slot; // one entry per replica
  return executed === unknown ? Math.min(timeline.highest[replica] as Slot, slot - 1) : executed;
}

/** The replica has executed this slot. Without a value, it has restored a snapshot of it. */
export function reach(timeline: Timeline, replica: ReplicaId, slot: Slot, value?: Digest | null): void {
  timeline.values[replica] = value;
  timeline.executed[replica] = slot;
  timeline.highest[replica] = Math.max(slot, timeline.highest[replica] as Slot); // one entry per replica
}
