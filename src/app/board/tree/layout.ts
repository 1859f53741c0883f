/**
 * Fits a tree into its room. If it is too high, the text shrinks a little, then words give way, and at last
 * the branches that matter least.
 */
import { formatCount } from '../../../core/text/names.ts';
import type { BoardBlock, TreeBoard } from '../../../session/frames/board.ts';
import { MIN_FONT, type Room, textWidth } from '../parts/measure.ts';
import { layoutBrackets, type PlacedBracket } from './brackets.ts';
import { lastDepth, splitIntoBranches, type TreeBranch } from './branches.ts';
import { type CardStyle, cardHeight } from './card.ts';
import type { ColumnRequest } from './columns.ts';
import { type ColumnHead, layoutHeads } from './heads.ts';
import { isWhole, layoutItems, showsNamed, type TreeItem } from './items.ts';
import { type BlockNote, blockNotes, type Detail, isBold, wrapNote } from './notes.ts';
import { listPlaces } from './places.ts';

export interface TreeLayout {
  readonly font: number;
  /** The font of notes and brackets. */
  readonly small: number;
  readonly height: number;
  readonly gap: number;
  readonly style: CardStyle;
  readonly heads: readonly ColumnHead[];
  /** The number of blocks on branches that have no room. The last line says it. */
  readonly leftOut: number;
  readonly items: readonly TreeItem[];
  /** By lane: the top of its blocks. */
  readonly tops: readonly number[];
  readonly lines: readonly NoteRow[];
  readonly brackets: readonly PlacedBracket[];
}

/** One line of a note. `x` and `y` are its middle. */
export interface NoteRow extends BlockNote {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** It begins with the sign of its note: a pointer for a tip, a padlock for a lock. */
  readonly hasSign: boolean;
}

/** In units of the font of the blocks, or of the small one. */
export const SIGN = 1.1;
export const LINE = 1.22;
const BRACKET = 2.1;
const BETWEEN_LANES = 0.35;
/** How far the notes of a block may reach beyond it. */
const SPREAD = 7;

const MAX_BRANCHES = 8;

/** In px. Larger text shrinks before the tree folds. */
const FOLDING_FONT = 14;
/** Cards have no larger text than this share of the room's width. */
const CARD_FONT = 1 / 48;

/** One way to draw a tree. */
interface Way extends CardStyle {
  readonly detail: Detail;
  readonly branches: number;
}

/** Null if the room is too low for the fork that matters most and the blocks of the caption. */
export function layoutTree(request: TreeBoard & ColumnRequest, room: Room): TreeLayout | null {
  const board = { ...request, places: listPlaces(request) };
  const all = splitIntoBranches(board.blocks, board.places);
  const holding = (ids: readonly unknown[] = []) =>
    all.filter(({ blocks }) => blocks.some(({ id }) => ids.includes(id)));
  // The branches that a lesson or a caption names go last.
  const named = holding(board.named?.map(({ id }) => id));
  const inCaption = holding(board.subject?.namedBlocks);
  const told = holding(board.subject?.blocks);
  const followed = holding([board.subject?.value]);
  const byWeight = sortByWeight(all);
  const main = byWeight.slice(0, 2).filter(({ weight }, rank) => rank === 0 || weight > 1);
  const ranked = [
    ...new Set([...sortByWeight(named), ...inCaption, ...main, ...told, ...followed, ...byWeight]),
  ];
  const important = ranked.filter((branch) => branch.weight > 1 || named.includes(branch));
  const needed = Math.max(1, Math.min(2, important.length), new Set([...inCaption, ...main, ...told]).size);
  const ways = (board.places ? listCardWays : listWays)(room, Math.min(MAX_BRANCHES, all.length), needed);
  for (const way of ways) {
    const withBranches = (count: number): TreeLayout =>
      laidOut(board, withStems(all, ranked.slice(0, count)), room.width, way);
    const wide = withBranches(way.branches);
    // The arrow of a minor branch must not squeeze the names below a block into a tower.
    const narrow = board.places && hasTower(wide) ? withBranches(needed) : wide;
    const layout = hasTower(narrow) ? wide : narrow;
    const mayShrink =
      board.places !== undefined && way.font > Math.max(FOLDING_FONT, 0.79 * (ways[0]?.font ?? 0));
    if (mayShrink && !isWhole(layout)) continue;
    // The seats of the voters give way before a named block is folded.
    const canNarrow = way.font > MIN_FONT || way.lines > 1;
    if (board.places && canNarrow && !showsNamed(board, layout)) continue;
    if (layout.height <= room.height) return spread(layout, room.height);
  }
  return null;
}

/** True if the names at a lock or a tip take three lines or more. */
function hasTower({ lines }: TreeLayout): boolean {
  const continuesNames = (line?: NoteRow): boolean =>
    (line?.look === 'tip' || line?.look === 'lock') && !line.hasSign;
  return lines.some((line, index) => continuesNames(line) && continuesNames(lines[index + 1]));
}

function listWays(room: Room, most: number, needed: number): readonly Way[] {
  const way = (share: number, detail: Detail, branches: number): Way => ({
    font: Math.max(MIN_FONT, room.font * share),
    lines: 1,
    detail,
    branches,
  });
  return [
    way(1, 2, most),
    way(0.88, 2, most),
    way(0.88, 1, most),
    ...[4, 3, 2].map((count) => way(0.78, 1, Math.max(needed, count))),
    way(0.66, 1, needed),
    way(0, 1, needed),
    way(0, 0, needed),
  ];
}

/** Cards get lower before a branch is left out. */
function listCardWays(room: Room, most: number, needed: number): readonly Way[] {
  const largest = Math.min(room.font, Math.max(FOLDING_FONT, CARD_FONT * room.width));
  const way = (share: number, lines: Way['lines'], detail: Detail, branches = most): Way => ({
    font: Math.max(MIN_FONT, largest * share),
    lines,
    detail,
    branches: Math.max(needed, branches),
  });
  const fewer = [4, 3, 2].filter((count) => count < most);
  return [
    ...[1, 0.88, 0.78].map((share) => way(share, 3, 2)),
    way(0.88, 2, 2),
    way(0.78, 2, 2),
    way(0, 2, 2),
    way(0, 2, 1),
    way(0, 1, 1),
    ...fewer.flatMap((count) => [way(0, 2, 1, count), way(0, 1, 1, count)]),
    way(0, 1, 0, 2),
    way(0, 1, 1, 1),
    way(0, 1, 0, 1),
  ];
}

/** Only the branch that matters most, for a room that holds no more. */
export function smallestLayout(request: TreeBoard, room: Room): TreeLayout {
  const board = { ...request, places: listPlaces(request) };
  const all = splitIntoBranches(board.blocks, board.places);
  const way = { font: MIN_FONT, lines: 1, detail: 0, branches: 1 } as const;
  return laidOut(board, withStems(all, sortByWeight(all).slice(0, 1)), room.width, way);
}

function sortByWeight(branches: readonly TreeBranch[]): readonly TreeBranch[] {
  return branches.toSorted((a, b) => b.weight - a.weight || lastDepth(b) - lastDepth(a));
}

/** Moves the lanes apart if there is room. */
function spread(layout: TreeLayout, room: number): TreeLayout {
  const { tops, lines, height, font } = layout;
  const more = Math.min(font, (room - height) / Math.max(1, tops.length));
  return {
    ...layout,
    height: height + more * tops.length,
    tops: tops.map((top, lane) => top + more * lane),
    lines: lines.map((line) => ({ ...line, y: line.y + more * tops.findLastIndex((top) => top < line.y) })),
  };
}

/** These branches and those that lead to them, in the order of all. */
function withStems(all: readonly TreeBranch[], chosen: readonly TreeBranch[]): readonly TreeBranch[] {
  const shown = new Set(chosen);
  for (const { from } of shown) if (from !== null) shown.add(from);
  return all.filter((branch) => shown.has(branch));
}

function laidOut(
  board: TreeBoard & ColumnRequest,
  branches: readonly TreeBranch[],
  width: number,
  { font, lines: cardLines, detail }: Way,
): TreeLayout {
  const small = Math.max(MIN_FONT, 0.88 * font);
  const placed = layoutItems(board, branches, width, { font, lines: cardLines });
  const { items, columns, gap, style } = placed;
  const brackets = detail === 0 ? [] : layoutBrackets(board, placed, width, small);
  const headLines = detail > 0 && board.turns?.leaders ? Math.min(2, cardLines) : 0;
  const heads = layoutHeads(board, columns, { gap, font: small, lines: headLines });
  // A block of the caption keeps its votes when the others lose their words.
  const notesOf = (block: BoardBlock): readonly BlockNote[] =>
    blockNotes(block, detail === 0 && board.subject?.blocks.includes(block.id) ? 1 : detail, cardLines > 1);
  const tops: number[] = [];
  const lines: NoteRow[] = [];
  let y = headLines > 0 ? (headLines * LINE + 0.5) * small : 0;
  for (let lane = 0; items.some((item) => item.lane === lane); lane++) {
    // The first lane always leaves room for a bracket, so that the tree does not jump when one appears.
    if ((lane === 0 && detail > 0) || brackets.some((bracket) => bracket.lane === lane)) y += BRACKET * small;
    tops.push(y);
    y += cardHeight(style);
    const isBare = board.places !== undefined && style.isBare === true;
    const failed = heads.filter(({ hasFailed }) => hasFailed);
    const band = { width, gap, font: small, top: y + 0.2 * small, isBare, failed };
    const own = layoutNotes(lane, items, band, notesOf);
    lines.push(...own);
    y = Math.max(y, ...own.map((line) => line.y + (LINE * small) / 2)) + BETWEEN_LANES * font;
  }
  const leftOut = board.places ? board.blocks.length - items.flatMap(({ blocks }) => blocks).length : 0;
  if (leftOut > 0) {
    lines.push(noteLeftOut(leftOut, y + (LINE * small) / 2, small));
    y += LINE * small + 0.3 * font;
  }
  return { font, small, height: y - 0.3 * font, gap, style, heads, leftOut, items, tops, lines, brackets };
}

/** The line that counts the blocks of branches without room. `y` is its middle. */
export function noteLeftOut(count: number, y: number, font: number): NoteRow {
  const text = `${formatCount(count, 'rival block')} not shown`;
  const width = textWidth(text, font);
  return { text, look: 'state', x: width / 2, y, width, hasSign: false };
}

/** Where the arrow of a branch turns towards its parent. */
export function trunkX(parent: TreeItem, gap: number): number {
  return parent.right + 0.62 * gap;
}

interface Band {
  readonly width: number;
  readonly gap: number;
  readonly font: number;
  readonly top: number;
  /** The blocks are only as wide as their numbers. */
  readonly isBare: boolean;
  /** The grey columns of failed views. */
  readonly failed: readonly ColumnHead[];
}

/** The notes of a block may spread below its neighbours, up to their notes or to the arrow of a branch. */
function layoutNotes(
  lane: number,
  items: readonly TreeItem[],
  { width, gap, font, top, isBare, failed }: Band,
  notesOf: (block: BoardBlock) => readonly BlockNote[],
) {
  const noted = items
    .filter((item) => item.lane === lane && !item.isFold)
    .map((item) => ({ item, notes: notesOf(item.blocks[0]) }))
    .filter(({ notes }) => notes.length > 0)
    .sort((a, b) => a.item.left - b.item.left);
  // Large text keeps more distance from the arrow of a branch.
  const clearance = Math.min(font - MIN_FONT, gap / 3);
  const trunks = items.flatMap(({ parent, lane: own }) =>
    parent && Math.min(own, parent.lane) <= lane && lane < Math.max(own, parent.lane)
      ? [trunkX(parent, gap), trunkX(parent, gap) + clearance]
      : [],
  );
  return noted.flatMap(({ item, notes }, index) => {
    const [before, after] = [noted[index - 1]?.item, noted[index + 1]?.item];
    const margin = font / 5;
    const walls = [
      ...[...trunks, item.left - SPREAD * font, item.right + SPREAD * font],
      before ? (before.right + item.left) / 2 : -margin,
      after ? (item.right + after.left) / 2 : width + margin,
    ];
    const own = notes.flatMap((note) => {
      // A payment that reached into a failed view would seem to belong to it.
      const isFenced = note.look === 'payment' && !isBare;
      const limits = isFenced ? [...walls, ...failed.flatMap(({ left, right }) => [left, right])] : walls;
      const from = Math.max(...limits.filter((x) => x < item.left)) + margin;
      const to = Math.min(...limits.filter((x) => x > item.right)) - margin;
      const sign = note.look === 'tip' || note.look === 'lock' ? SIGN * font : 0;
      const texts = wrapNote(note, to - from - sign, font);
      // Between two narrow blocks, a word that is too wide would lie on its neighbour's.
      const isTooWide = texts.some((text) => textWidth(text, font, isBold(note)) > to - from + margin);
      if (isBare && isTooWide && sign === 0) return [];
      return texts.map((text, row) => {
        const size = textWidth(text, font, isBold(note)) + (row === 0 ? sign : 0);
        // A word that is wider than its share takes the margins too, or else stays below its own block.
        const excess = Math.max(0, size - (to - from)) / 2;
        const fits = excess <= Math.min(margin, from, width - to) || excess === 0;
        const [min, max] = fits ? [from - excess, to + excess] : [0, width];
        const x = within((item.left + item.right) / 2, min + size / 2, max - size / 2);
        return { ...note, text, x, width: size, hasSign: sign > 0 && row === 0 };
      });
    });
    return own.map((line, row): NoteRow => ({ ...line, y: top + (row + 0.5) * LINE * font }));
  });
}

function within(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(value, max));
}
