/** Shares the room between a tree and its rows. In the lowest room the rows give way to the fork. */
import type { TreeBoard } from '../../../session/frames/board.ts';
import type { Room } from '../parts/measure.ts';
import type { Wanted } from './columns.ts';
import { layoutOf, leastLayoutOf, type TreeLayout } from './layout.ts';
import { type RowsLayout, rowsLayoutOf } from './rows-layout.ts';

export interface TreeFit {
  readonly tree: TreeLayout;
  readonly rows: (RowsLayout & { readonly top: number }) | null;
}

/** The share of the height that the rows may take: usually, and beside a high tree. */
const SHARES = [0.4, 0] as const;
/** If the tree allows it, so many lines are kept free for the rows, so that they do not jump. */
const USUAL_LINES = 4;

export function treeFitOf(board: TreeBoard & Wanted, room: Room): TreeFit {
  for (const share of SHARES) {
    const rows = rowsLayoutOf(board, { ...room, height: share * room.height });
    const tree = layoutOf(board, { ...room, height: room.height - rows.height });
    if (tree === null) continue;
    const top = Math.max(tree.height, room.height - Math.max(rows.height, USUAL_LINES * rows.pitch));
    return { tree, rows: { ...rows, top } };
  }
  return { tree: layoutOf(board, room) ?? leastLayoutOf(board, room), rows: null };
}
