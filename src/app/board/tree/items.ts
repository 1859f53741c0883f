/** Places the blocks and folds of some branches from left to right, and gives each branch a lane. */
import type { BoardBlock, TreeBoard } from '../../../session/frames/board.ts';
import { chipWidth } from '../parts/cell-box.tsx';
import { textWidth, widestText } from '../parts/measure.ts';
import { lastDepth, type TreeBranch } from './branches.ts';
import { type ColumnRequest, chooseColumns, type TreeColumn } from './columns.ts';
import { blockLabel } from './notes.ts';

/** A block, or a fold that stands for several. */
export interface TreeItem {
  readonly blocks: readonly [BoardBlock, ...BoardBlock[]];
  /** A fold's is the number of its blocks. */
  readonly label: string;
  readonly letter?: string;
  readonly isFold: boolean;
  readonly lane: number;
  readonly left: number;
  readonly right: number;
  /** Null if the block before it is not drawn. */
  readonly parent: TreeItem | null;
}

/** In units of the font. From this width on, a block always has the word for its number. */
const WIDE = 60;
/** The least width of a block, and the least gap between two. */
const USUAL = { block: 4.1, gap: 1.3 };
const NARROW = { block: 1.9, gap: 0.9 };
/** The words of a fold stand above and below the arrows, so they may reach into the gaps. */
const FOLD_WIDTH = 2.8;
const MAX_GAP = 2.4;

/** Each comes after its parent. The blocks give up the word for their number before the tree folds. */
export function layoutItems(
  board: TreeBoard & ColumnRequest,
  branches: readonly TreeBranch[],
  width: number,
  font: number,
) {
  const worded = placeItems(board, branches, width, font);
  if (isWhole(worded.items) || width >= WIDE * font) return worded;
  const bare = { ...board, axis: '' };
  const numbered = placeItems(bare, branches, width, font);
  if (isWhole(numbered.items) || !board.avoidsFolds) return numbered;
  const narrow = placeItems(bare, branches, width, font, NARROW);
  return isWhole(narrow.items) ? narrow : numbered;
}

function isWhole(items: readonly TreeItem[]): boolean {
  return items.every(({ isFold }) => !isFold);
}

function placeItems(
  board: TreeBoard & ColumnRequest,
  branches: readonly TreeBranch[],
  width: number,
  font: number,
  least = USUAL,
) {
  const { axis } = board;
  const widths = new Map<number, number>();
  const missedWidthOf = ({ from, isFold }: TreeColumn): number =>
    isFold ? 0 : Math.max(...branches.map(({ blocks, depth }) => missedWidth(blocks[from - depth], font)));
  const widthOf = ({ from, isFold }: TreeColumn): number => {
    if (isFold) return FOLD_WIDTH * font;
    const labels = () => branches.flatMap(({ blocks, depth }) => blocks[from - depth] ?? []);
    const known = widths.get(from) ?? Math.max(0, ...labels().map((block) => labelWidth(block, axis, font)));
    widths.set(from, known);
    const tab = Math.max(0, ...labels().map((block) => tabWidth(block, font)));
    return Math.max(least.block * font, known + tab);
  };
  // Half a gap stays free at each end, for the notes and for the arrow to a block that is left out.
  const gapOf = (some: readonly TreeColumn[]): number =>
    (width - some.reduce((sum, column) => sum + missedWidthOf(column) + widthOf(column), 0)) / some.length;
  const columns = chooseColumns(branches, board, (some) => gapOf(some) >= least.gap * font);
  const gap = Math.min(gapOf(columns), MAX_GAP * font);
  let right = -gap + (least.gap * font) / 2;
  const places = columns.map((column) => {
    const left = right + gap + missedWidthOf(column);
    right = left + widthOf(column);
    return { ...column, left, right };
  });
  return { items: inLanes(branches, places, axis, board.omitted), gap };
}

function labelWidth(block: BoardBlock, axis: string, font: number): number {
  const { letter, label } = blockLabel(block, axis);
  return chipWidth(letter, font) + textWidth(label, font) + 0.9 * font;
}

/** The room before a block for the places that its chain has missed. */
export function missedWidth(block: BoardBlock | undefined, font: number): number {
  return block?.isAfterGap ? textWidth('gap', font) + font : 0;
}

/** The width of the tab that names the certificates in a block. */
export function tabWidth({ carries }: BoardBlock, font: number): number {
  return carries ? widestText([carries], font, true) + 0.3 * font : 0;
}

type Place = TreeColumn & Pick<TreeItem, 'left' | 'right'>;

function inLanes(branches: readonly TreeBranch[], places: readonly Place[], axis: string, omitted: number) {
  const items = new Map<string | null, TreeItem>();
  /** By lane: the last column that is taken. */
  const taken: number[] = [];
  for (const branch of branches) {
    const own = places.filter(({ from, to }) => to >= branch.depth && from <= lastDepth(branch));
    const [first, last] = [own[0], own.at(-1)];
    if (first === undefined || last === undefined) continue;
    if (branch.from !== null && branch.weight === 0 && own.every(({ isFold }) => isFold)) continue;
    const beside = items.get(branch.blocks[0]?.parent ?? null)?.lane;
    const free = taken.findIndex((end, lane) => end < places.indexOf(first) && lane !== beside);
    const lane = free < 0 ? taken.length : free;
    taken[lane] = places.indexOf(last);
    for (const { from, to, isFold, left, right } of own) {
      const [block, ...more] = branch.blocks.slice(Math.max(0, from - branch.depth), to - branch.depth + 1);
      if (block === undefined) continue;
      const count = 1 + more.length + (items.size === 0 ? omitted : 0);
      const parent = items.get(block.parent);
      const item: TreeItem = {
        blocks: [block, ...more],
        ...(isFold ? { label: String(count) } : blockLabel(block, axis)),
        ...{ isFold, lane, left, right },
        parent: parent !== undefined && parent.right < left ? parent : null,
      };
      for (const { id } of item.blocks) items.set(id, item);
    }
  }
  return [...new Set(items.values())];
}
