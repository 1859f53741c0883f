/**
 * Fits a tree into its room. If it is too high, the text shrinks a little, then words give way, and at last
 * the branches that matter least.
 */
import type { TreeBoard } from '../../../session/frames/board.ts';
import { MIN_FONT, type Room, textWidth } from '../parts/measure.ts';
import { type Branch, branchesOf, endOf } from './branches.ts';
import type { Wanted } from './columns.ts';
import { type Item, itemsOf } from './items.ts';
import { type Detail, isBold, linesOf, type Note, notesOf } from './notes.ts';

export interface TreeLayout {
  readonly font: number;
  /** The font of notes and brackets. */
  readonly small: number;
  readonly height: number;
  readonly gap: number;
  readonly items: readonly Item[];
  /** By lane: the top of its blocks. */
  readonly tops: readonly number[];
  readonly lines: readonly Line[];
  readonly brackets: readonly PlacedBracket[];
}

/** One line of a note. `x` and `y` are its middle. */
export interface Line extends Note {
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
export const BLOCK = 2.1;
export const SIGN = 1.1;
const LINE = 1.3;
const BRACKET = 2.1;
const BETWEEN_LANES = 0.5;
/** How far the notes of a block may reach beyond it. */
const SPREAD = 7;

const MOST_BRANCHES = 8;

/** Null if the room is too low for the fork that matters most. */
export function layoutOf(board: TreeBoard & Wanted, room: Room): TreeLayout | null {
  const all = branchesOf(board.blocks);
  const ranked = rankedOf(all);
  const needed = Math.max(1, Math.min(2, ranked.filter(({ weight }) => weight > 1).length));
  const smaller = (share: number): number => Math.max(MIN_FONT, room.font * share);
  const most = Math.min(MOST_BRANCHES, all.length);
  const ways: readonly (readonly [font: number, detail: Detail, branches: number])[] = [
    [room.font, 2, most],
    [smaller(0.88), 2, most],
    [smaller(0.88), 1, most],
    ...[4, 3, 2].map((count) => [smaller(0.78), 1, Math.max(needed, count)] as const),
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
export function leastLayoutOf(board: TreeBoard, room: Room): TreeLayout {
  const all = branchesOf(board.blocks);
  return laidOut(board, withStems(all, rankedOf(all).slice(0, 1)), { ...room, font: MIN_FONT }, 0);
}

function rankedOf(branches: readonly Branch[]): readonly Branch[] {
  return branches.toSorted((a, b) => b.weight - a.weight || endOf(b) - endOf(a));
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
function withStems(all: readonly Branch[], chosen: readonly Branch[]): readonly Branch[] {
  const shown = new Set(chosen);
  for (const { from } of shown) if (from !== null) shown.add(from);
  return all.filter((branch) => shown.has(branch));
}

function laidOut(board: TreeBoard, branches: readonly Branch[], { width, font }: Room, detail: Detail) {
  const small = Math.max(MIN_FONT, 0.88 * font);
  const { items, gap } = itemsOf(board, branches, width, font);
  const brackets = detail === 0 ? [] : bracketsOf(board.brackets, items, width, small);
  const tops: number[] = [];
  const lines: Line[] = [];
  let y = 0;
  for (let lane = 0; items.some((item) => item.lane === lane); lane++) {
    // The first lane always leaves room for a bracket, so that the tree does not jump when one appears.
    if ((lane === 0 && detail > 0) || brackets.some((one) => one.lane === lane)) y += BRACKET * small;
    tops.push(y);
    y += BLOCK * font;
    const own = linesIn(lane, items, { width, gap, font: small, top: y + 0.2 * small }, detail);
    lines.push(...own);
    y = Math.max(y, ...own.map((line) => line.y + (LINE * small) / 2)) + BETWEEN_LANES * font;
  }
  return { font, small, height: y - 0.3 * font, gap, items, tops, lines, brackets };
}

/** Where the arrow of a branch turns towards its parent. */
export function trunkOf(parent: Item, gap: number): number {
  return parent.right + 0.62 * gap;
}

interface Band {
  readonly width: number;
  readonly gap: number;
  readonly font: number;
  readonly top: number;
}

/** The notes of a block may spread below its neighbours, up to their notes or to the arrow of a branch. */
function linesIn(lane: number, items: readonly Item[], { width, gap, font, top }: Band, detail: Detail) {
  const noted = items
    .filter((item) => item.lane === lane && !item.isFold)
    .map((item) => ({ item, notes: notesOf(item.blocks[0], detail) }))
    .filter(({ notes }) => notes.length > 0)
    .sort((a, b) => a.item.left - b.item.left);
  const trunks = items.flatMap(({ parent, lane: own }) =>
    parent && Math.min(own, parent.lane) <= lane && lane < Math.max(own, parent.lane)
      ? trunkOf(parent, gap)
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
      return linesOf(note, to - from - sign, font).map((text, row) => {
        const size = textWidth(text, font, isBold(note)) + (row === 0 ? sign : 0);
        const x = within((item.left + item.right) / 2, from + size / 2, to - size / 2);
        return { ...note, text, x, width: size, hasSign: sign > 0 && row === 0 };
      });
    });
    return own.map((line, row): Line => ({ ...line, y: top + (row + 0.5) * LINE * font }));
  });
}

/** One for each lane. */
function bracketsOf(brackets: TreeBoard['brackets'], items: readonly Item[], width: number, font: number) {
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

function within(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(value, most));
}
