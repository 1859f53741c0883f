/**
 * Fits a tree into its room. If it is too high, the text shrinks a little, then words give way, and at last
 * the branches that matter least.
 */
import type { BoardBlock, TreeBoard } from '../../../session/frames/board.ts';
import { MIN_FONT, type Room, textWidth } from '../parts/measure.ts';
import { lastDepth, splitIntoBranches, type TreeBranch } from './branches.ts';
import type { ColumnRequest } from './columns.ts';
import { layoutItems, type TreeItem } from './items.ts';
import { type BlockNote, blockNotes, type Detail, isBold, wrapNote } from './notes.ts';

export interface TreeLayout {
  readonly font: number;
  /** The font of notes and brackets. */
  readonly small: number;
  readonly height: number;
  readonly gap: number;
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

export interface PlacedBracket {
  readonly text: string;
  readonly isSecret: boolean;
  readonly lane: number;
  readonly left: number;
  readonly right: number;
  /** The middle of its text. */
  readonly x: number;
}

/** In units of the font of the blocks, or of the small one. */
export const BLOCK = 1.9;
export const SIGN = 1.1;
const LINE = 1.22;
const BRACKET = 2.1;
const BETWEEN_LANES = 0.35;
/** How far the notes of a block may reach beyond it. */
const SPREAD = 7;

const MAX_BRANCHES = 8;

/** Null if the room is too low for the fork that matters most and the blocks of the caption. */
export function layoutTree(board: TreeBoard & ColumnRequest, room: Room): TreeLayout | null {
  const all = splitIntoBranches(board.blocks);
  // The branches that a lesson names go last.
  const named = all.filter(({ blocks }) => blocks.some((block) => board.named?.includes(block)));
  const told = all.filter(({ blocks }) => blocks.some(({ id }) => board.subject?.blocks.includes(id)));
  const followed = all.filter(({ blocks }) => blocks.some(({ id }) => id === board.subject?.value));
  const byWeight = sortByWeight(all);
  const main = byWeight.slice(0, 2).filter(({ weight }, rank) => rank === 0 || weight > 1);
  const ranked = [...new Set([...sortByWeight(named), ...main, ...told, ...followed, ...byWeight])];
  const important = ranked.filter((branch) => branch.weight > 1 || named.includes(branch));
  const needed = Math.max(1, Math.min(2, important.length), new Set([...main, ...told]).size);
  const smaller = (share: number): number => Math.max(MIN_FONT, room.font * share);
  const maxBranches = Math.min(MAX_BRANCHES, all.length);
  const ways: readonly (readonly [font: number, detail: Detail, branches: number])[] = [
    [room.font, 2, maxBranches],
    [smaller(0.88), 2, maxBranches],
    [smaller(0.88), 1, maxBranches],
    ...[4, 3, 2].map((count) => [smaller(0.78), 1, Math.max(needed, count)] as const),
    [smaller(0.66), 1, needed],
    [MIN_FONT, 1, needed],
    [MIN_FONT, 0, needed],
  ];
  for (const [font, detail, count] of ways) {
    const layout = laidOut(board, withStems(all, ranked.slice(0, count)), { ...room, font }, detail);
    if (layout.height <= room.height) return spread(layout, room.height);
  }
  return null;
}

/** Only the branch that matters most, for a room that holds no more. */
export function smallestLayout(board: TreeBoard, room: Room): TreeLayout {
  const all = splitIntoBranches(board.blocks);
  return laidOut(board, withStems(all, sortByWeight(all).slice(0, 1)), { ...room, font: MIN_FONT }, 0);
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
  { width, font }: Room,
  detail: Detail,
) {
  const small = Math.max(MIN_FONT, 0.88 * font);
  const { items, gap } = layoutItems(board, branches, width, font);
  const brackets = detail === 0 ? [] : layoutBrackets(board.brackets, items, width, small);
  // A block of the caption keeps its votes when the others lose their words.
  const notesOf = (block: BoardBlock): readonly BlockNote[] =>
    blockNotes(block, detail === 0 && board.subject?.blocks.includes(block.id) ? 1 : detail);
  const tops: number[] = [];
  const lines: NoteRow[] = [];
  let y = 0;
  for (let lane = 0; items.some((item) => item.lane === lane); lane++) {
    // The first lane always leaves room for a bracket, so that the tree does not jump when one appears.
    if ((lane === 0 && detail > 0) || brackets.some((bracket) => bracket.lane === lane)) y += BRACKET * small;
    tops.push(y);
    y += BLOCK * font;
    const own = layoutNotes(lane, items, { width, gap, font: small, top: y + 0.2 * small }, notesOf);
    lines.push(...own);
    y = Math.max(y, ...own.map((line) => line.y + (LINE * small) / 2)) + BETWEEN_LANES * font;
  }
  return { font, small, height: y - 0.3 * font, gap, items, tops, lines, brackets };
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
}

/** The notes of a block may spread below its neighbours, up to their notes or to the arrow of a branch. */
function layoutNotes(
  lane: number,
  items: readonly TreeItem[],
  { width, gap, font, top }: Band,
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
    const from = Math.max(...walls.filter((x) => x < item.left)) + margin;
    const to = Math.min(...walls.filter((x) => x > item.right)) - margin;
    const own = notes.flatMap((note) => {
      const sign = note.look === 'tip' || note.look === 'lock' ? SIGN * font : 0;
      return wrapNote(note, to - from - sign, font).map((text, row) => {
        const size = textWidth(text, font, isBold(note)) + (row === 0 ? sign : 0);
        // A word that is wider than its share stays below its own block, and on the board.
        const [min, max] = size <= to - from ? [from, to] : [0, width];
        const x = within((item.left + item.right) / 2, min + size / 2, max - size / 2);
        return { ...note, text, x, width: size, hasSign: sign > 0 && row === 0 };
      });
    });
    return own.map((line, row): NoteRow => ({ ...line, y: top + (row + 0.5) * LINE * font }));
  });
}

/** One for each lane. */
function layoutBrackets(
  brackets: TreeBoard['brackets'],
  items: readonly TreeItem[],
  width: number,
  font: number,
) {
  const itemOf = (id: string) => items.find(({ blocks }) => blocks.some((block) => block.id === id));
  const placed = new Map<number, PlacedBracket>();
  for (const { from, to, text: plain, outlook, isSecret = false } of brackets) {
    const [first, last] = [itemOf(from), itemOf(to)];
    if (first === undefined || last === undefined || placed.has(last.lane)) continue;
    const text = outlook && textWidth(outlook, font, true) <= width ? outlook : plain;
    const half = textWidth(text, font, true) / 2;
    const x = within((first.left + last.right) / 2, half, width - half);
    placed.set(last.lane, { text, isSecret, lane: last.lane, left: first.left, right: last.right, x });
  }
  return [...placed.values()];
}

function within(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(value, max));
}
