/** Chooses the slot that both halves of a comparison show. Pure. */
import type { Slot } from '../../../core/kernel/ids.ts';
import type { BranchDifference } from '../../../session/branches/compare.ts';
import type { GridBoard } from '../../../session/frames/board.ts';
import type { Frame } from '../../../session/frames/frame.ts';

/**
 * The first slot in which two runs of one protocol hold other values. Undefined if there is none.
 * @param past if the runs hold the same values by now, the first slot among these differences counts
 */
export function findDifferingSlot(
  { board }: Frame,
  { board: other }: Frame,
  past: readonly BranchDifference[],
): Slot | undefined {
  if (board?.kind !== 'logs' || other?.kind !== 'logs') return undefined;
  const slots = board.columns.flatMap(({ slot }) => slot ?? []);
  const differing = slots.find((slot) => listLetters(board, slot).join() !== listLetters(other, slot).join());
  const milestones = past.flatMap(({ what }) => ('milestone' in what ? what.milestone : []));
  const executed = milestones.find((milestone) => milestone.does === 'executes');
  return differing ?? slots.find((slot) => slot === executed?.slot);
}

function listLetters({ columns, rows }: GridBoard, slot: Slot): readonly string[] {
  const index = columns.findIndex((column) => column.slot === slot);
  return [...new Set(rows.flatMap(({ cells }) => cells[index]?.letter ?? []))].sort();
}
