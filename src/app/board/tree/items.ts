/** Places the blocks and folds of some branches from left to right, and gives each branch a lane. */
import type { BoardBlock, TreeBoard } from '../../../session/frames/board.ts';
import { smallFont, textWidth } from '../parts/measure.ts';
import { lastDepth, type TreeBranch } from './branches.ts';
import { type CardStyle, cardWidth } from './card.ts';
import { type ColumnRequest, chooseColumns, type TreeColumn } from './columns.ts';
import type { PlaceSpan } from './places.ts';

/** A block, or a fold that stands for several. */
export interface TreeItem {
  readonly blocks: readonly [BoardBlock, ...BoardBlock[]];
  /** The number of blocks that it stands for. */
  readonly count: number;
  readonly isFold: boolean;
  readonly lane: number;
  readonly left: number;
  readonly right: number;
  /** Null if the block before it is not drawn. */
  readonly parent: TreeItem | null;
}

export interface PlacedColumn extends TreeColumn, Pick<TreeItem, 'left' | 'right'> {
  /** Its views, if the columns follow them. */
  readonly span?: PlaceSpan | undefined;
}

interface PlacedItems {
  readonly items: readonly TreeItem[];
  readonly columns: readonly PlacedColumn[];
  readonly gap: number;
  readonly style: CardStyle;
}

/** In units of the font. From this width on, a block always has the word before its number. */
const WIDE = 60;
/** The least width of a block and of a gap in the chain, and the least space between two columns. */
const USUAL = { block: 4.1, missing: 4.1, gap: 1.3 };
const CARDS = { block: 5.6, missing: 4.8, gap: 1.3 };
const TIGHT = { block: 1.9, missing: 2.4, gap: 0.9 };
/** The words of a fold stand above and below the arrows, so they may reach into the gaps. */
const FOLD_WIDTH = 2.8;
const MAX_GAP = 2.4;
/** Cards are tight in a room of fewer font sizes. */
const NARROW = 40;

/** Each comes after its parent. */
export function layoutItems(
  board: TreeBoard & ColumnRequest,
  branches: readonly TreeBranch[],
  width: number,
  style: CardStyle,
): PlacedItems {
  const place = (changes: Partial<CardStyle>) => placeItems(board, branches, width, { ...style, ...changes });
  const usual = place({});
  if (isWhole(usual)) return usual;
  if (board.places !== undefined) {
    const tight = place({ isTight: true });
    if (isWhole(tight)) return tight;
    const worded = width >= NARROW * style.font && showsStory(board, usual) ? usual : tight;
    if (showsStory(board, worded) && !board.avoidsFolds) return worded;
    // A name loses its word only for the sake of the blocks that the story needs.
    const bare = place({ isTight: true, isBare: true });
    return isWhole(bare) || !showsStory(board, worded) ? bare : worded;
  }
  if (width >= WIDE * style.font) return usual;
  const numbered = place({ isBare: true });
  if (isWhole(numbered) || !board.avoidsFolds) return numbered;
  const narrow = place({ isTight: true, isBare: true });
  return isWhole(narrow) ? narrow : numbered;
}

export function isWhole({ items }: Pick<PlacedItems, 'items'>): boolean {
  return items.every(({ isFold }) => !isFold);
}

/** True if no fold hides a block that the caption names, or one that breaks agreement. */
export function showsNamed(
  { subject, named = [] }: ColumnRequest,
  { items }: Pick<PlacedItems, 'items'>,
): boolean {
  const isNamed = (block: BoardBlock): boolean =>
    named.includes(block) ||
    block.isBroken === true ||
    subject?.namedBlocks.includes(block.id) === true ||
    (block.letter !== undefined && subject?.blocks.includes(block.id) === true);
  return !items.some(({ isFold, blocks }) => isFold && blocks.some(isNamed));
}

/** True if no fold hides a named block, nor the gap after which the commit rule has begun again. */
function showsStory(board: ColumnRequest, placed: PlacedItems): boolean {
  const gap =
    board.places?.findIndex(({ kind, last }) => kind === 'gap' && last + 1 === board.progress?.first) ?? -1;
  return (
    showsNamed(board, placed) &&
    !placed.columns.some(({ isFold, from, to }) => isFold && from <= gap && gap <= to)
  );
}

function placeItems(
  board: TreeBoard & ColumnRequest,
  branches: readonly TreeBranch[],
  width: number,
  style: CardStyle,
): PlacedItems {
  const { font } = style;
  const least = style.isTight ? TIGHT : style.lines > 1 ? CARDS : USUAL;
  const blocksAt = (depth: number): readonly BoardBlock[] =>
    branches.flatMap(({ blocks, depths }) => blocks[depths.indexOf(depth)] ?? []);
  const widths = new Map<number, number>();
  const widthAt = (depth: number): number => {
    const blocks = blocksAt(depth);
    const span = board.places?.[depth];
    if (span !== undefined && span.kind !== 'blocks')
      return font * (span.kind === 'gap' || style.isTight ? least.missing : least.block);
    return Math.max(
      blocks[0]?.place === 0 ? 0 : least.block * font,
      ...blocks.map((block) => cardWidth(block, style)),
    );
  };
  const missedWidthOf = ({ from, isFold }: TreeColumn): number =>
    isFold || board.places ? 0 : Math.max(0, ...blocksAt(from).map((block) => missedWidth(block, font)));
  const widthOf = ({ from, isFold }: TreeColumn): number => {
    if (isFold) return FOLD_WIDTH * font;
    const known = widths.get(from) ?? widthAt(from);
    widths.set(from, known);
    return known;
  };
  // Half a gap stays free at each end, for the notes and for the arrow to a block that is left out.
  const gapOf = (some: readonly TreeColumn[]): number =>
    (width - some.reduce((sum, column) => sum + missedWidthOf(column) + widthOf(column), 0)) / some.length;
  const chosen = chooseColumns(branches, board, (some) => gapOf(some) >= least.gap * font);
  const gap = Math.min(gapOf(chosen), MAX_GAP * font);
  let right = -gap + (least.gap * font) / 2;
  const columns = chosen.map((column): PlacedColumn => {
    const left = right + gap + missedWidthOf(column);
    right = left + widthOf(column);
    return { ...column, left, right, span: joinSpans(board.places?.slice(column.from, column.to + 1) ?? []) };
  });
  return { items: inLanes(branches, columns, board), columns, gap, style };
}

function joinSpans(spans: readonly PlaceSpan[]): PlaceSpan | undefined {
  const [start] = spans;
  const end = spans.at(-1);
  if (start === undefined || end === undefined) return undefined;
  return {
    first: start.first,
    last: end.last,
    kind: spans.some(({ kind }) => kind === 'blocks') ? 'blocks' : start.kind,
  };
}

/** The room before a block for the places that its chain has missed. */
export function missedWidth(block: BoardBlock, font: number): number {
  return block.isAfterGap ? textWidth('gap', smallFont(font)) + font : 0;
}

function inLanes(
  branches: readonly TreeBranch[],
  columns: readonly PlacedColumn[],
  { omitted, subject }: TreeBoard & ColumnRequest,
): readonly TreeItem[] {
  const items = new Map<string | null, TreeItem>();
  /** By lane: the right end of its last block. */
  const taken: number[] = [];
  for (const branch of branches) {
    const own = columns
      .filter(({ from, to }) => to >= branch.depth && from <= lastDepth(branch))
      .map((column) => ({ ...column, blocks: listBlocksIn(branch, column) }))
      .filter(({ blocks }) => blocks.length > 0);
    const [first] = own;
    if (first === undefined) continue;
    const isNamed = branch.blocks.some(({ id }) => subject?.namedBlocks.includes(id));
    const isMinor = branch.from !== null && branch.weight === 0 && !isNamed;
    if (isMinor && own.every(({ isFold }) => isFold)) continue;
    const stem = items.get(branch.blocks[0]?.parent ?? null);
    // The arrow to its parent runs in its own lane.
    const start = stem !== undefined && stem.right < first.left ? stem.right + 1 : first.left;
    const free = taken.findIndex((end, lane) => end < start && lane !== stem?.lane);
    const lane = free < 0 ? taken.length : free;
    for (const { isFold, left, right, blocks } of own) {
      const [block, ...more] = blocks;
      if (block === undefined) continue;
      const count = blocks.length + (items.size === 0 ? omitted : 0);
      const before = items.get(block.parent);
      const parent = before !== undefined && before.right < left ? before : null;
      const item: TreeItem = { blocks: [block, ...more], count, isFold, lane, left, right, parent };
      for (const { id } of blocks) items.set(id, item);
      taken[lane] = right;
    }
  }
  return [...new Set(items.values())];
}

function listBlocksIn({ blocks, depths }: TreeBranch, { from, to }: TreeColumn): readonly BoardBlock[] {
  return blocks.filter((_, index) => from <= (depths[index] ?? -1) && (depths[index] ?? -1) <= to);
}
