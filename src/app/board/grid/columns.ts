/** Measures the columns of logs and tables, and says which ones are left out. Pure. */

import type { BoardCell, BoardColumn, GridBoard } from '../../../session/frames/board.ts';
import { asCellText } from '../../widgets/measured-names.ts';
import { smallFont, textWidth, widestText } from '../parts/measure.ts';
import { endHeads, endWidth, nameWidth, type RowShape } from '../parts/row-parts.tsx';
import { columnHeading } from '../parts/words.ts';

export interface Column extends BoardColumn {
  /** Its place among the board's columns and in each row's cells. */
  readonly index: number;
}

export interface PlacedColumn extends Column {
  readonly x: number;
  readonly width: number;
}

export interface GridStyle extends RowShape {
  readonly isTall: boolean;
  readonly isTight: boolean;
  /** True if the boxes of tall rows have room only for a letter above its view. */
  readonly isNarrow?: boolean;
  /** The size of the text in the rows. */
  readonly font: number;
}

export interface Fit extends GridStyle {
  readonly columns: readonly PlacedColumn[];
  /** Where the rows' ends begin. */
  readonly endX: number;
  /** Of the rows with their ends. */
  readonly width: number;
  /** "slots 1–4 not shown"; empty if all is shown. */
  readonly leftOut: string;
}

/** In font sizes: the lowest rows with one and with two lines. */
export const [LOW_ROW, TALL_ROW] = [1.42, 2.8];
export const GAP = 0.55;
/** The least widths of a box in a tall row, of one that names only its view, and of one without words. */
export const [NARROW_BOX, VIEW_BOX, LETTER_BOX] = [4.6, 4, 3.3];

/** Of the rows' names and ends, and of these columns between them. */
export function usedWidth(board: GridBoard, columns: readonly Column[], look: GridStyle): number {
  const { font } = look;
  const end = Math.max(
    endWidth(board.rows, font, look),
    ...endHeads(board, font, look).map(([text, x]) => x + textWidth(text, smallFont(font))),
  );
  const sides = nameWidth(board.rows, font, look) + 1.5 * GAP * font + (board.account === '' ? 0 : end);
  return columns.reduce((sum, column) => sum + columnWidth(board, column, look) + GAP * font, sides);
}

export function columnCells({ rows }: GridBoard, index: number): readonly BoardCell[] {
  return rows.flatMap(({ cells }) => cells[index] ?? []);
}

export function isBoxed(board: GridBoard, index: number): boolean {
  return columnCells(board, index).some(({ form }) => form !== 'plain');
}

export function leastBox({ isTall, isNarrow }: GridStyle): number {
  if (isNarrow) return VIEW_BOX;
  return isTall ? NARROW_BOX : LETTER_BOX;
}

export function columnWidth(
  board: GridBoard,
  { index, name, longest = '' }: Column,
  look: GridStyle,
): number {
  const { font } = look;
  const texts = columnCells(board, index).flatMap(({ form, text }) => (form === 'plain' ? [text] : []));
  const shown = [longest, ...texts].map((text) => asCellText(name, text));
  const headingWidth = textWidth(columnHeading(name), smallFont(font)) + 2;
  const plain = Math.max(headingWidth, widestText(shown, font) + font / 4);
  return isBoxed(board, index) ? Math.max(plain, leastBox(look) * font) : plain;
}

/** Of the minor columns, one in which the replicas hold conflicting values is left out last. */
export function minNeeded(board: GridBoard, columns: readonly Column[], named: readonly string[]): number {
  const minorNeed = (index: number): number =>
    new Set(columnCells(board, index).flatMap(({ letter }) => letter ?? [])).size > 1 ? 0.5 : 0;
  const needs = columns.map(({ name, isMinor, explainsDecision, index }) => {
    if (named.includes(name)) return 2 + named.length - named.indexOf(name);
    if (explainsDecision) return 1.5;
    return isMinor ? minorNeed(index) : 1;
  });
  return needs.lastIndexOf(Math.min(...needs));
}

export function describeOmitted(
  { lastSlot }: GridBoard,
  shown: readonly BoardColumn[],
  gone: readonly Column[],
): string {
  const edges = [0, ...shown.flatMap(({ slot }) => slot ?? []), Infinity];
  const gaps = edges
    .slice(1)
    .map((next, index) => ({ from: (edges[index] ?? 0) + 1, to: Math.min(lastSlot, next - 1) }))
    .filter(({ from, to }) => from <= to);
  const ranges = gaps.map(({ from, to }) => (from === to ? `${from}` : `${from}–${to}`));
  const hidden = gaps.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  const parts = [
    gone.length > 1 ? `${gone.length} columns` : gone[0] && `column “${columnHeading(gone[0].name)}”`,
    hidden > 0 && `${hidden === 1 ? 'slot' : 'slots'} ${ranges.join(', ')}`,
  ].filter(Boolean);
  return parts.length === 0 ? '' : `${parts.join(' and ')} not shown`;
}
