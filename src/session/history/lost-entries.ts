/** The entries that replicas have given up. A state does not remember them, so they are noted on the way. */
import type { BoardEntry } from '../../core/kernel/board.ts';
import type { Digest, ReplicaId, Slot } from '../../core/kernel/ids.ts';
import { between, SharedList } from './shared-list.ts';

export interface LostEntry {
  /** The cursor just after the event. */
  readonly cursor: number;
  readonly replica: ReplicaId;
  readonly slot: Slot;
  readonly value: Digest;
  /** Only lies and planted bugs make a replica give up what it has committed. */
  readonly wasFinal: boolean;
}

/** A board looks at this many losses, so that its cost does not grow with the run. */
const RECENT = 256;

export class LostEntries {
  private lost = new SharedList<LostEntry>();

  /** Entries that only moved into a snapshot are not lost. */
  compare(cursor: number, replica: ReplicaId, before: readonly BoardEntry[], after: readonly BoardEntry[]) {
    const first = after[0]?.slot ?? 0;
    const held = new Map(after.map(({ slot, value }) => [slot, value]));
    for (const { slot, value, stage } of before) {
      if (value === null || held.get(slot) === value || (stage === 'final' && slot < first)) continue;
      this.lost.push({ cursor, replica, slot, value, wasFinal: stage === 'final' });
    }
  }

  between(from: number, to: number): readonly LostEntry[] {
    return between(this.lost, from, to);
  }

  /** Oldest first. */
  recentAt(cursor: number): readonly LostEntry[] {
    const end = this.lost.countUpTo((entry) => entry.cursor, cursor);
    return this.lost.slice(Math.max(0, end - RECENT), end);
  }

  upTo(cursor: number): LostEntries {
    const copy = new LostEntries();
    copy.lost = this.lost.upTo(this.lost.countUpTo((entry) => entry.cursor, cursor));
    return copy;
  }
}
