/** Chooses the columns of logs and tables that fit into a width, and places them. Pure. */
import { counted } from '../../../core/text/names.ts';
import type { BoardCell, BoardColumn, GridBoard } from '../../../session/frames/board.ts';
import { MIN_FONT, type Room, smaller, textWidth, widest } from '../parts/measure.ts';
import { endHead, endWidth, nameWidth, type RowShape } from '../parts/row-parts.tsx';

export interface PlacedColumn extends BoardColumn {
  /** Its place among the board's columns and in each row's cells. */
  readonly index: number;
  readonly x: number;
  readonly width: number;
}

export interface Fit extends Required<RowShape> {
  /** The size of the text in the rows. */
  readonly font: number;
  readonly columns: readonly PlacedColumn[];
  /** Where the rows' ends begin. */
  readonly endX: number;
  /** "not shown: slots 1–4"; empty if all is shown. */
  readonly leftOut: string;
}

/** Sizes in font sizes: the heads of the columns, the line of the brackets, and the highest row. */
export const [HEAD, BRACKETS, MAX_ROW] = [1.5, 1.8, 3.6];
/** The lowest rows with one and with two lines. */
const [LOW_ROW, TALL_ROW] = [1.55, 2.7];
const GAP = 0.55;
/** The widths of a box: wished for, least, and most. */
const [BOX, NARROW_BOX, WIDE_BOX] = [6.8, 4.2, 9];
const SLOTS_WISHED = 3;

export function rowHeightOf({ rows }: GridBoard, { height, font }: Room): number {
  const share = (height - (HEAD + BRACKETS) * font) / Math.max(1, rows.length);
  return Math.max(LOW_ROW * MIN_FONT, Math.min(MAX_ROW * font, share));
}

/** It first says less at the rows' ends, then narrows the boxes, and only then leaves columns out. */
export function fitOf(board: GridBoard, room: Room): Fit {
  const row = rowHeightOf(board, room);
  const isTall = row >= TALL_ROW * Math.max(MIN_FONT, 0.88 * room.font);
  const font = Math.min(room.font, row / (isTall ? TALL_ROW : LOW_ROW));
  const all = board.columns.map((column, index) => ({ ...column, index }));
  const variables = all.filter(({ slot }) => slot === undefined);
  const slots = all.filter(({ slot }) => slot !== undefined);
  const around = (isTight: boolean) => sidesOf(board, font, { isTall, isTight });
  const widthOf = (column: (typeof all)[number], box: number): number =>
    Math.max(plainWidth(board, column.index, font), isBoxed(board, column.index) ? box * font : 0);
  const spare = (kept: typeof all, isTight: boolean, box: number): number =>
    kept.reduce((left, one) => left - widthOf(one, box) - GAP * font, room.width - sum(around(isTight)));
  const wished = slots.slice(0, SLOTS_WISHED);
  const isTight = spare([...variables, ...wished], false, NARROW_BOX + 0.6) < 0;
  const kept = [...variables];
  while (kept.length > 0 && spare([...kept, ...wished.slice(1)], isTight, NARROW_BOX) < 0)
    kept.splice(leastNeeded(kept), 1);
  const fitting = (box: number): number => Math.floor(spare(kept, isTight, box) / ((box + GAP) * font));
  const count = Math.max(1, fitting(BOX), Math.min(SLOTS_WISHED, fitting(NARROW_BOX)));
  const shown = [...kept, ...slotsAround(board, slots, count)];
  const boxes = shown.filter(({ index }) => isBoxed(board, index)).length;
  const extra = Math.min((WIDE_BOX - NARROW_BOX) * font, spare(shown, isTight, NARROW_BOX) / (boxes || 1));
  let x = around(isTight)[0];
  const columns = shown.map((column) => {
    const width = widthOf(column, NARROW_BOX) + (isBoxed(board, column.index) ? extra : 0);
    x += width + GAP * font;
    return { ...column, x: x - width - GAP * font, width };
  });
  const leftOut = leftOutOf(board, columns, variables.length - kept.length);
  return { font, isTall, isTight, columns, endX: x + (GAP * font) / 2, leftOut };
}

/** The widths of the rows' names and ends, with their gaps. */
function sidesOf({ rows, account }: GridBoard, font: number, shape: RowShape): readonly [number, number] {
  const end = Math.max(endWidth(rows, font, shape), textWidth(endHead(account, shape), smaller(font)));
  return [nameWidth(rows, font, shape) + GAP * font, end + (GAP * font) / 2];
}

function sum([left, right]: readonly [number, number]): number {
  return left + right;
}

function cellsIn({ rows }: GridBoard, index: number): readonly BoardCell[] {
  return rows.flatMap(({ cells }) => cells[index] ?? []);
}

function isBoxed(board: GridBoard, index: number): boolean {
  return cellsIn(board, index).some(({ form }) => form !== 'plain');
}

function plainWidth(board: GridBoard, index: number, font: number): number {
  const texts = cellsIn(board, index).flatMap(({ form, text }) => (form === 'plain' ? [text] : []));
  const { name = '', longest = '' } = board.columns[index] ?? {};
  return Math.max(textWidth(name, smaller(font)), widest([longest, ...texts], font) + font / 4);
}

function leastNeeded(columns: readonly BoardColumn[]): number {
  const minor = columns.findLastIndex(({ isMinor }) => isMinor);
  return minor < 0 ? columns.length - 1 : minor;
}

/** The slot that matters, and as many before it as after it, as far as replicas hold any. */
function slotsAround<Column extends BoardColumn>(
  { focus, lastSlot }: GridBoard,
  slots: readonly Column[],
  count: number,
): readonly Column[] {
  const last = Math.min(lastSlot, focus + Math.floor(count / 2));
  const end = Math.max(count, slots.findIndex(({ slot }) => slot === last) + 1);
  return slots.slice(end - count, end);
}

function leftOutOf({ lastSlot }: GridBoard, shown: readonly BoardColumn[], variables: number): string {
  const slots = shown.flatMap(({ slot }) => slot ?? []);
  const [first = 1, last = lastSlot] = [slots[0], slots.at(-1)];
  const range = (from: number, to: number) => (from > to ? [] : [from === to ? `${from}` : `${from}–${to}`]);
  const ranges = [...range(1, first - 1), ...range(last + 1, lastSlot)];
  const hidden = first - 1 + Math.max(0, lastSlot - last);
  const parts = [
    hidden > 0 && `${hidden === 1 ? 'slot' : 'slots'} ${ranges.join(', ')}`,
    variables > 0 && counted(variables, 'column'),
  ].filter(Boolean);
  return parts.length === 0 ? '' : `not shown: ${parts.join(', ')}`;
}

/** The key and the note for the columns that are shown. */
export function footOf(board: GridBoard, { columns }: Fit): Pick<GridBoard, 'key' | 'note'> {
  const cells = columns.flatMap(({ index }) => cellsIn(board, index));
  const letters = new Set(cells.flatMap(({ letter = '', lost }) => [...letter.split(' '), lost]));
  const notes = [
    cells.some(({ isRival }) => isRival) && 'Hatched: a rival value.',
    board.rows.some(({ status, end }) => status === 'down' && end) && 'Grey row: on disk.',
    cells.some(({ form }) => form === 'final') && 'Filled: decided for good.',
  ];
  return {
    key: board.key.filter(({ letter }) => letters.has(letter)),
    note: notes.filter(Boolean).join(' '),
  };
}
