/** The end of a replica's log and its state hash, as Home shows them. */

import type { Digest, ReplicaId, Slot } from '../../../../core/kernel/ids.ts';
import type { GridRow } from '../../../../session/frames/board.ts';
import type { Frame } from '../../../../session/frames/frame.ts';

export interface ShownSlot {
  readonly slot: Slot;
  /** Absent if the slot is empty. */
  readonly letter: string | undefined;
  /** True if the replica's state hash includes it. */
  readonly isExecuted: boolean;
}

/** By replica: the last frame before its latest crash. */
export type FramesBeforeCrash = Readonly<Record<ReplicaId, Frame>>;

const SLOTS_SHOWN = 3;

/** A crashed replica keeps its last letters, because its disk may hold proposals that it never executed. */
export function latestSlots(frame: Frame, id: ReplicaId, before: FramesBeforeCrash): readonly ShownSlot[] {
  const { status, glyph, onDisk } = frame.replicas[id] ?? {};
  const held = listSlots(status === 'crashed' ? (before[id] ?? frame) : frame, id);
  const executed = (glyph ?? onDisk)?.executedSlot ?? 0;
  return listSlots(frame, id)
    .slice(-SLOTS_SHOWN)
    .map(({ slot }) => ({
      slot,
      letter: held.find((own) => own.slot === slot)?.letter,
      isExecuted: slot <= executed,
    }));
}

/** A crashed replica has the state on its disk. Null if there is none. */
export function stateHash(frame: Frame, id: ReplicaId): Digest | null {
  return findRow(frame, id)?.end?.root ?? null;
}

function findRow({ board }: Frame, id: ReplicaId): GridRow | undefined {
  return board?.kind === 'logs' ? board.rows.find((row) => row.replicas.includes(id)) : undefined;
}

function listSlots(frame: Frame, id: ReplicaId): readonly Omit<ShownSlot, 'isExecuted'>[] {
  const { board } = frame;
  if (board?.kind !== 'logs') return [];
  const cells = findRow(frame, id)?.cells ?? [];
  const last = Math.max(SLOTS_SHOWN, board.lastSlot);
  return board.columns.flatMap(({ slot }, index) =>
    slot && slot <= last ? { slot, letter: cells[index]?.letter } : [],
  );
}
