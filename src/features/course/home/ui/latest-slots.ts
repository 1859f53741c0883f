/** The end of a replica's log, as Home shows it. For a crashed replica, the board reads the disk. */

import type { ReplicaId, Slot } from '../../../../core/kernel/ids.ts';
import type { Frame } from '../../../../session/frames/frame.ts';

export interface ShownSlot {
  readonly slot: Slot;
  /** Absent if the slot is empty. */
  readonly letter: string | undefined;
  readonly isExecuted: boolean;
}

const SLOTS_SHOWN = 3;

export function latestSlots({ board, replicas }: Frame, id: ReplicaId): readonly ShownSlot[] {
  if (board?.kind !== 'logs') return [];
  const cells = board.rows.find((row) => row.replicas.includes(id))?.cells ?? [];
  const executed = (replicas[id]?.glyph ?? replicas[id]?.onDisk)?.executedSlot ?? 0;
  const last = Math.max(SLOTS_SHOWN, board.lastSlot);
  return board.columns
    .flatMap(({ slot }, index) =>
      slot && slot <= last ? { slot, letter: cells[index]?.letter, isExecuted: slot <= executed } : [],
    )
    .slice(-SLOTS_SHOWN);
}
