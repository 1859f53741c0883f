/** Shares the room between a tree and its rows. They stand below it, or beside it in a wide room. In the
 * lowest room they give way to the fork. */
import type { Room } from '../parts/measure.ts';
import { endWidth, hasOtherState } from '../parts/row-parts.tsx';
import type { ColumnRequest } from './columns.ts';
import { layoutTree, smallestLayout, type TreeLayout } from './layout.ts';
import { layoutRows, type RowsBoard, type RowsLayout } from './rows-layout.ts';

export interface TreeFit {
  readonly tree: TreeLayout;
  readonly rows: (RowsLayout & { readonly top: number; readonly left?: number }) | null;
}

/** The share of the height that the rows may take: usually, and beside a high tree. */
const SHARES = [0.4, 0] as const;
const CHAIN_SHARES = [0.22, 0] as const;
/** If the tree allows it, this many lines are kept free for the rows, so that they do not jump. */
const USUAL_LINES = 4;
/** The rows stand beside a tree that keeps this width, in units of the font. */
const MIN_WIDTH = 28;
/** Above this size in px, the text of the rows is smaller than that of the tree. */
const ROWS_FONT = 14;

/** How many of the caption's blocks to keep. The first number that fits is used. */
const TOLD_BLOCKS = [6, 2, 1] as const;

export function fitTree(board: RowsBoard & ColumnRequest, room: Room): TreeFit {
  const { subject } = board;
  const needsRows = board.turns !== undefined || board.rows.some(hasOtherState);
  if (subject !== undefined && subject.blocks.length > 0) {
    for (const count of TOLD_BLOCKS) {
      const told = { ...board, subject: { ...subject, blocks: subject.blocks.slice(0, count) } };
      const fit = fitWithRows(told, room) ?? (needsRows ? null : fitWithoutRows(told, room));
      if (fit !== null) return fit;
    }
  }
  const plain = { ...board, subject: subject && { ...subject, blocks: [] } };
  const fit = fitWithRows(plain, room) ?? fitWithoutRows(plain, room);
  return fit ?? { tree: smallestLayout(plain, room), rows: null };
}

function fitWithoutRows(board: RowsBoard & ColumnRequest, room: Room): TreeFit | null {
  const tree = layoutTree(board, room);
  return tree && { tree, rows: null };
}

function fitWithRows(board: RowsBoard & ColumnRequest, room: Room): TreeFit | null {
  if (board.hidesRows) return fitWithoutRows(board, room);
  const beside = board.turns ? null : sideBySide(board, room);
  if (beside !== null) return beside;
  for (const share of board.turns ? CHAIN_SHARES : SHARES) {
    // The tree is the subject, so large rows give way to it.
    const font = Math.min(room.font, Math.max(ROWS_FONT, 0.7 * room.font));
    const rows = layoutRows(board, { ...room, font, height: share * room.height });
    const tree = layoutTree(board, { ...room, height: room.height - rows.height });
    if (tree === null) continue;
    const kept = rows.lefts || rows.phrases ? rows.height : Math.max(rows.height, USUAL_LINES * rows.pitch);
    const top = Math.max(tree.height, room.height - kept);
    return { tree, rows: { ...rows, top } };
  }
  return null;
}

function sideBySide(board: RowsBoard & ColumnRequest, room: Room): TreeFit | null {
  const rows = layoutRows(board, room);
  const left = room.width - rows.end - endWidth(rows.rows, rows.font);
  const width = left - room.font;
  const tree = rows.lefts || width < MIN_WIDTH * room.font ? null : layoutTree(board, { ...room, width });
  return tree && { tree, rows: { ...rows, top: 0, left } };
}

/** A low tree always stands this many font sizes down, so that it does not move when its notes change. */
const MAX_ABOVE = 3;

/** The space above a tree that stands in the middle of its room. */
export function spaceAbove(spare: number, font: number): number {
  return Math.max(0, Math.min(spare / 2, MAX_ABOVE * font));
}
