/** Chooses the slots of a compact log that fit into a width, and places them. Pure. */

import type { GridBoard } from '../../../session/frames/board.ts';
import { asCellText } from '../../widgets/measured-names.ts';
import { MIN_FONT, type Room, smallFont, textWidth, widestText } from '../parts/measure.ts';
import { hasHashes, nameWidth } from '../parts/row-parts.tsx';
import {
  type Column,
  columnWidth,
  describeOmitted,
  type Fit,
  GAP,
  type GridStyle,
  LOW_ROW,
  minNeeded,
  type PlacedColumn,
  TALL_ROW,
  usedWidth,
} from './columns.ts';
import { cellLetter } from './compact-cell.tsx';

/** The balances and then the variables give way until this many slots fit. */
const SLOTS_WISHED = 10;
/** The first major variable, and those that a lesson names, give way only for this many. */
const SLOTS_NEEDED = 4;
/** With room for so many slots, one of them goes to the end of the window, although it is empty. */
const WINDOW_FROM = 8;
/** In font sizes: the least and the most width of a slot, and the gap within it. */
const SLOT = { least: 2.05, most: 3, gap: 0.28 } as const;
/** The gap that stands for slots that are left out, in font sizes. */
export const CUT = 1;
const SHRINKING = [1, 0.92, 0.85];

/** @param named the columns that go last, the most needed first */
export function fitCompact(board: GridBoard, room: Room, named: readonly string[], row: number): Fit {
  const all = board.columns.map((column, index) => ({ ...column, index }));
  const kept = all.filter(({ slot }) => slot === undefined);
  const slots = all.filter(({ slot }) => slot !== undefined);
  const spare = (look: GridStyle): number => room.width - usedWidth(board, kept, look);
  const choose = (look: GridStyle): readonly Column[] =>
    chooseFitting(board, slots, named, spare(look), leastPitch(board, look.font), CUT * look.font);
  const wished = Math.min(SLOTS_WISHED, slots.length);
  const looks = listLooks(board, room, row);
  const look = looks.find((style) => choose(style).length >= wished) ?? (looks.at(-1) as GridStyle);
  const gone: Column[] = [];
  const first = kept.find(({ isMinor }) => !isMinor);
  while (kept.length > 0) {
    const least = minNeeded(board, kept, named);
    const isNeeded = kept.length === 1 || kept[least] === first || named.includes(kept[least]?.name ?? '');
    // A vote says little without its term, so it goes first even during an election.
    const minor = kept.findIndex(({ isMinor, name }) => isMinor && !named.includes(name));
    const next = minor >= 0 && kept[least] === first ? minor : least;
    if (choose(look).length >= Math.min(isNeeded ? SLOTS_NEEDED : wished, board.lastSlot)) break;
    gone.push(...kept.splice(next, 1));
  }
  const { font } = look;
  const chosen = choose(look);
  const pitch = Math.min(
    Math.max(SLOT.most * font, leastPitch(board, font)),
    (spare(look) - countCuts(chosen) * CUT * font) / chosen.length,
  );
  const columns: PlacedColumn[] = [];
  let x = nameWidth(board.rows, font, look) + GAP * font;
  for (const column of kept) {
    const width = columnWidth(board, column, look);
    columns.push({ ...column, x, width });
    x += width + GAP * font;
  }
  const start = x;
  for (const [index, column] of chosen.entries()) {
    if (followsCut(chosen, index)) x += CUT * font;
    columns.push({ ...column, x, width: Math.max(font, pitch - SLOT.gap * font) });
    x += pitch;
  }
  return {
    ...look,
    columns,
    endX: x + (GAP * font) / 2,
    width: usedWidth(board, kept, look) + x - start,
    leftOut: describeOmitted(board, columns, gone),
  };
}

/** From the most generous to the most frugal. A balance stays if it shows a difference, or stands alone. */
function listLooks({ rows }: GridBoard, room: Room, row: number): readonly GridStyle[] {
  const fonts = SHRINKING.map((share) => Math.max(MIN_FONT, Math.min(share * room.font, row / LOW_ROW)));
  const needsBalance = !hasHashes(rows) || rows.some(({ end }) => end !== null && end.differs !== 'no');
  return fonts.flatMap((font) => {
    const look = { font, isTall: row >= TALL_ROW * font, isTight: true, hidesBalance: false };
    return needsBalance ? [look] : [look, { ...look, isTight: false, hidesBalance: true }];
  });
}

/** A slot is as wide as its number and its letters. */
function leastPitch({ rows, columns, lastSlot }: GridBoard, font: number): number {
  const inSlots = rows.flatMap(({ cells }) => cells.filter((_, index) => columns[index]?.slot !== undefined));
  const letters = widestText([...new Set(inSlots.map(cellLetter))], font, true);
  const number = textWidth(asCellText('slot', lastSlot), smallFont(font));
  return Math.max(SLOT.least * font, Math.max(letters, number) + SLOT.gap * font);
}

/** True if slots are left out between this column and the one before it. */
export function followsCut(columns: readonly Pick<Column, 'slot'>[], index: number): boolean {
  const before = columns[index - 1]?.slot;
  return before !== undefined && columns[index]?.slot !== before + 1;
}

function countCuts(columns: readonly Column[]): number {
  return columns.filter((_, index) => followsCut(columns, index)).length;
}

/** As many slots as fit, and at least one. */
function chooseFitting(
  board: GridBoard,
  slots: readonly Column[],
  named: readonly string[],
  width: number,
  pitch: number,
  cut: number,
): readonly Column[] {
  for (let count = Math.min(slots.length, Math.floor(width / pitch)); count > 1; count--) {
    const chosen = chooseSlots(board, slots, named, count);
    if (chosen.length * pitch + countCuts(chosen) * cut <= width) return chosen;
  }
  return chooseSlots(board, slots, named, 1);
}

/** The first difference, the slots that matter, the end of each log, and then empty slots. */
function chooseSlots(
  board: GridBoard,
  slots: readonly Column[],
  named: readonly string[],
  count: number,
): readonly Column[] {
  const { focus, lastSlot, difference } = board;
  const windowEnd = Math.max(0, ...board.rows.map(({ log }) => log?.windowEnd ?? 0));
  const wanted = [
    difference,
    focus,
    ...named.map((name) => slots.find((column) => column.name === name)?.slot),
    lastSlot,
    // The slot before the difference shows that the logs agree up to there.
    difference && difference - 1,
    // Without its last entry, a log that is far behind would look empty.
    ...board.rows.map(({ cells }) => slots.findLast(({ index }) => cells[index]?.form !== 'empty')?.slot),
    count >= WINDOW_FROM && windowEnd,
  ];
  const ranked = new Set([
    ...wanted.flatMap((slot) => slots.filter((column) => column.slot === slot)),
    ...slots.filter(({ slot = 0 }) => slot <= lastSlot).reverse(),
    ...slots,
  ]);
  return [...ranked].slice(0, count).sort((a, b) => a.index - b.index);
}
