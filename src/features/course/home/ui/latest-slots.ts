/** The end of a replica's log, as Home shows it. */

import type { ReplicaId, Slot } from '../../../../core/kernel/ids.ts';
import type { Frame } from '../../../../session/frames/frame.ts';

export interface ShownSlot {
  readonly slot: Slot;
  /** Absent if the slot is empty. */
  readonly letter: string | undefined;
  readonly isExecuted: boolean;
}

/** By replica: the last frame before its latest crash. */
export type FramesBeforeCrash = Readonly<Record<ReplicaId, Frame>>;

const SLOTS_SHOWN = 3;

/** A crashed replica keeps its last row, because its disk may hold proposals that it never executed. */
export function latestSlots(frame: Frame, id: ReplicaId, before: FramesBeforeCrash): readonly ShownSlot[] {
  const isDown = frame.replicas[id]?.status === 'crashed';
  const held = listSlots(isDown ? (before[id] ?? frame) : frame, id);
  return listSlots(frame, id)
    .slice(-SLOTS_SHOWN)
    .map(
      ({ slot }) => held.find((own) => own.slot === slot) ?? { slot, letter: undefined, isExecuted: false },
    );
}

function listSlots({ board, replicas }: Frame, id: ReplicaId): readonly ShownSlot[] {
  if (board?.kind !== 'logs') return [];
  const cells = board.rows.find((row) => row.replicas.includes(id))?.cells ?? [];
  const executed = replicas[id]?.glyph?.executedSlot ?? 0;
  const last = Math.max(SLOTS_SHOWN, board.lastSlot);
  return board.columns.flatMap(({ slot }, index) =>
    slot && slot <= last ? { slot, letter: cells[index]?.letter, isExecuted: slot <= executed } : [],
  );
}
