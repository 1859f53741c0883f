/** Marks the entries that replicas have discarded in the last move. Pure. */
import type { GridBoard } from '../../../session/frames/board.ts';

/**
 * The names of the columns that have lost an entry.
 * @param start the cursor at which the move began; undefined if no caption tells of one
 */
export function listJustDiscarded({ columns }: GridBoard, start: number | undefined): readonly string[] {
  if (start === undefined) return [];
  return columns.filter(({ discardedAt = 0 }) => discardedAt > start).map(({ name }) => name);
}

export function markDiscarded(board: GridBoard, names: readonly string[]): GridBoard {
  if (names.length === 0) return board;
  const isMarked = board.columns.map(({ name }) => names.includes(name));
  const rows = board.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell, index) =>
      isMarked[index] && cell.lost !== undefined ? { ...cell, isJustLost: true as const } : cell,
    ),
  }));
  return { ...board, rows };
}
