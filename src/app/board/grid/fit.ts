/** Chooses the columns of logs and tables that fit into a width, and places them. Pure. */

import type { BoardCell, GridBoard, GridRow } from '../../../session/frames/board.ts';
import { equalRowsJoined } from '../../../session/frames/equal-rows.ts';
import { markKey, type StepFocus } from '../../../session/frames/step-focus.ts';
import { asDisplayed } from '../../widgets/measured-names.ts';
import type { LegendContent } from '../parts/legend.tsx';
import { MIN_FONT, type Room } from '../parts/measure.ts';
import { nameWidth } from '../parts/row-parts.tsx';
import { widthWithWords } from './cell-text.tsx';
import {
  type Column,
  columnCells,
  columnWidth,
  describeOmitted,
  type Fit,
  GAP,
  type GridStyle,
  isBoxed,
  LOW_ROW,
  leastBox,
  minNeeded,
  NARROW_BOX,
  TALL_ROW,
  usedWidth,
  VIEW_BOX,
} from './columns.ts';
import { fitCompact } from './compact-fit.ts';
import { listLogMarks } from './log-marks.tsx';

/** Sizes in font sizes: the heads of the columns, the line of the brackets, and the highest row. */
export const [HEAD, BRACKETS, MAX_ROW] = [1.4, 1.5, 3.3];
/** The widths of a box: wished for, least for a letter and its view in one line, and most. */
const [BOX, LOW_BOX, WIDE_BOX] = [8.8, 5.4, 11];
/** The least width of a box that has its phase below its letter. */
const TALL_BOX = 7.1;
const NARROW_BELOW = 33;
/** A longer name takes its room from the rows' ends, and not from the variables. */
const SHORT_NAME = 4;
const SLOTS_WISHED = 3;
const SHRINKING = [1, 0.92, 0.85];

/** Equal rows become one if the rows are too many for the room. */
export function withRowsFor(board: GridBoard, { height, font }: Room): GridBoard {
  const fits = board.rows.length * LOW_ROW * MIN_FONT <= height - (HEAD + BRACKETS) * font;
  return fits ? board : { ...board, rows: equalRowsJoined(board.rows) };
}

/**
 * Leaves out the columns that a lesson's step does not use. A slot stays once a replica holds something in
 * it.
 */
export function withoutColumns(board: GridBoard, unused: readonly string[]): GridBoard {
  if (unused.length === 0) return board;
  const isKept = board.columns.map(
    ({ name, slot = Infinity }) => !unused.includes(name) || slot <= board.lastSlot,
  );
  return {
    ...board,
    columns: board.columns.filter((_, index) => isKept[index]),
    rows: board.rows.map((row) => ({ ...row, cells: row.cells.filter((_, index) => isKept[index]) })),
  };
}

/** Leaves out the rows' ends if a column in focus needs their room. Ends that differ or are in focus stay. */
export function withEndsFor(board: GridBoard, room: Room, focus: StepFocus | null): GridBoard {
  const hasLongNames = board.rows.some(({ replicas }) => asDisplayed(`R${replicas[0]}`).length > SHORT_NAME);
  const variables =
    hasLongNames && !board.compact ? board.columns.filter(({ slot }) => slot === undefined) : [];
  const wanted = focus?.columns ?? variables.map(({ name }) => name);
  if (wanted.length === 0) return board;
  const isNeeded = ({ end, replicas }: GridRow): boolean =>
    end?.differs !== 'no' || replicas.some((id) => focus?.marks[markKey.state(id)]);
  const countNamed = (shown: GridBoard): number =>
    fitGrid(shown, room, focus?.columns).columns.filter(({ name }) => wanted.includes(name)).length;
  const bare = { ...board, account: '' };
  return !board.rows.some(isNeeded) && countNamed(bare) > countNamed(board) ? bare : board;
}

export function computeRowHeight({ rows }: GridBoard, { height, font }: Room): number {
  const share = (height - (HEAD + BRACKETS) * font) / Math.max(1, rows.length);
  return Math.max(LOW_ROW * MIN_FONT, Math.min(MAX_ROW * font, share));
}

/**
 * To fit, it narrows the boxes, then shrinks the text, and last leaves columns out.
 * @param chosen the columns that go last, the most needed first. Absent if nobody has made a choice.
 */
export function fitGrid(
  board: GridBoard,
  room: Room,
  chosen?: readonly string[],
  row = computeRowHeight(board, room),
): Fit {
  const named = chosen ?? [];
  if (board.compact) return fitCompact(board, room, named, row);
  // It must not depend on what the cells say, or the rows' ends would change their form during a run.
  const isTight = room.width < NARROW_BELOW * room.font || board.kind === 'table';
  const isTall = row >= TALL_ROW * (isTight ? Math.max(MIN_FONT, 0.8 * room.font) : room.font);
  const largest = Math.min(room.font, row / (isTall ? TALL_ROW : LOW_ROW));
  const all = board.columns.map((column, index) => ({ ...column, index }));
  const kept = all.filter(({ slot }) => slot === undefined);
  const slots = all.filter(({ slot }) => slot !== undefined);
  const used = slots.filter(({ slot = 0 }) => slot <= board.lastSlot);
  const wished = slots.slice(0, SLOTS_WISHED);
  const spare = (columns: readonly Column[], look: GridStyle): number =>
    room.width - usedWidth(board, columns, look);
  const lookAt = (share: number): GridStyle => ({
    font: Math.max(MIN_FONT, Math.min(largest, share * room.font)),
    isTall,
    isTight,
  });
  const smallest = lookAt(Math.min(...SHRINKING));
  const gone: Column[] = [];
  while (kept.length > 0 && spare([...kept, ...wished.slice(-1)], smallest) < 0)
    gone.push(...kept.splice(minNeeded(board, kept, named), 1));
  const hasViews = board.rows.some(({ cells }) => cells.some(({ view }) => view !== undefined));
  const usedBox = hasViews ? LOW_BOX : isTall ? TALL_BOX : BOX;
  const fitting = (box: number, style: GridStyle): number =>
    Math.floor(spare(kept, style) / ((box + GAP) * style.font));
  const usedSlots = (style: GridStyle): number =>
    Math.min(SLOTS_WISHED, used.length, fitting(usedBox, style));
  // Larger text must not cost a slot that is in use, or the words in the cells of a low table.
  const isRoomy = (style: GridStyle): boolean =>
    spare([...kept, ...wished], style) >= 0 &&
    (board.kind === 'table' ? isTall : usedSlots(style) >= usedSlots(smallest));
  const look = SHRINKING.map(lookAt).find(isRoomy) ?? smallest;
  const namedSlots = slots.filter(({ name }) => named.includes(name));
  const boxes = Math.max(
    fitting(BOX, look),
    usedSlots(look),
    Math.min(namedSlots.length, fitting(leastBox(look), look)),
  );
  // A box's fill tells its phase, so that word gives way to a second slot, as long as the view stays.
  const lacksSlot = chosen === undefined && boxes < 2 && used.length > 1;
  const isNarrow = lacksSlot && isTall && hasViews && fitting(VIEW_BOX, look) > 1;
  const style = { ...look, isNarrow };
  const count = isNarrow ? 2 : Math.max(1, boxes);
  // A lesson may name a slot whose entry has just been deleted.
  const lastSlot = Math.max(board.lastSlot, namedSlots.at(-1)?.slot ?? 0);
  const shown = [...kept, ...slotsAround({ ...board, lastSlot }, slots, count)];
  return {
    ...style,
    ...placeColumns(board, shown, style, spare(shown, style)),
    leftOut: describeOmitted(board, shown, gone),
  };
}

/**
 * The width that each column of boxes gains. They share the spare width equally, except that a column whose
 * words would not fit gets what it needs, as long as there is enough. Several slots stay equally wide.
 */
function extraWidths(
  board: GridBoard,
  shown: readonly Column[],
  look: GridStyle,
  spare: number,
): ReadonlyMap<Column, number> {
  const boxed = shown.filter(({ index }) => isBoxed(board, index));
  const hasSeveralSlots = boxed.filter(({ slot }) => slot !== undefined).length > 1;
  const needs = new Map<Column, number>();
  let unclaimed = spare;
  for (const column of hasSeveralSlots ? [] : boxed) {
    const widths = columnCells(board, column.index).map((cell) => widthWithWords(cell, look.font));
    const need = Math.max(...widths) - columnWidth(board, column, look);
    if (need <= 0 || need > unclaimed) continue;
    needs.set(column, need);
    unclaimed -= need;
  }
  const extras = new Map<Column, number>();
  let left = spare;
  for (const column of boxed.toSorted((a, b) => (needs.get(b) ?? 0) - (needs.get(a) ?? 0))) {
    const share = Math.min((WIDE_BOX - NARROW_BOX) * look.font, left / (boxed.length - extras.size));
    const extra = Math.max(share, needs.get(column) ?? share);
    extras.set(column, extra);
    left -= extra;
  }
  return extras;
}

function placeColumns(board: GridBoard, shown: readonly Column[], look: GridStyle, spare: number) {
  const { font } = look;
  const extras = extraWidths(board, shown, look, spare);
  let x = nameWidth(board.rows, font, look) + GAP * font;
  const columns = shown.map((column) => {
    const width = columnWidth(board, column, look) + (extras.get(column) ?? 0);
    x += width + GAP * font;
    return { ...column, x: x - width - GAP * font, width };
  });
  const width = [...extras.values()].reduce((sum, extra) => sum + extra, usedWidth(board, shown, look));
  return { columns, endX: x + (GAP * font) / 2, width };
}

/** The slot that matters, and as many before it as after it, as far as replicas hold any. */
function slotsAround(
  { focus, lastSlot }: GridBoard,
  slots: readonly Column[],
  count: number,
): readonly Column[] {
  const last = Math.min(lastSlot, focus + Math.floor(count / 2));
  const end = Math.max(count, slots.findIndex(({ slot }) => slot === last) + 1);
  return slots.slice(end - count, end);
}

function lettersIn(cells: readonly BoardCell[]): ReadonlySet<string | undefined> {
  return new Set(cells.flatMap(({ letter = '', lost, past }) => [...letter.split(' '), lost, past]));
}

/** The key and the note for the columns that are shown. */
export function footerText(board: GridBoard, fit: Fit, hasDots = false): LegendContent {
  const { columns, isTall, isNarrow } = fit;
  const cells = columns.flatMap(({ index }) => columnCells(board, index));
  // A deleted entry is grey, and matters only if it is part of a fork.
  const letters = lettersIn(cells.filter(({ past, isBroken }) => past === undefined || isBroken));
  // A value that no row has is still on its way from a liar.
  const held = lettersIn(board.rows.flatMap((row) => row.cells));
  const notes = [
    ...board.notes,
    board.rows.some(({ status, end }) => status === 'down' && end !== null && !end.balances) &&
      'A grey row shows what is on disk.',
    (!isTall || isNarrow === true) &&
      !board.compact &&
      board.kind === 'logs' &&
      cells.some(({ form, view }) => form === 'final' && view !== undefined) &&
      `A filled box is ${board.finalWord ?? 'committed'}.`,
    hasDots && board.account === '' && 'A dot marks the last change.',
  ];
  return {
    ...(board.outlook && { outlook: board.outlook }),
    marks: listLogMarks(board, fit),
    key: board.key.filter(({ letter }) => letters.has(letter) || !held.has(letter)),
    notes: notes.filter((note) => note !== false),
  };
}
