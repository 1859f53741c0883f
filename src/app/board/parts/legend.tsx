/** The legend below a board. It shows what may happen next, each letter's payment, and notes on the marks. */

import type { ReactNode } from 'react';
import { splitWords } from '../../../core/text/display-names.ts';
import type { GridBoard } from '../../../session/frames/board.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { useNamed } from '../../widgets/names.ts';
import { type CellRect, chipWidth, LetterChip } from './cell-box.tsx';
import { textWidth } from './measure.ts';
import { describeValue } from './words.ts';

export interface LegendContent extends Pick<GridBoard, 'key' | 'notes' | 'outlook'> {
  readonly marks?: readonly LegendMark[];
}

/** What a mark on the board means, with a sample of it. */
export interface LegendMark {
  readonly text: string;
  readonly draw?: (box: CellRect) => ReactNode;
}

interface Piece extends LegendMark {
  readonly letter?: string;
  readonly isNote?: true;
  readonly isMark?: true;
  readonly isOutlook?: true;
}

export interface PlacedPiece extends Piece {
  readonly x: number;
  readonly line: number;
}

/** The height of a line, in font sizes. */
export const LEGEND_LINE_HEIGHT = 1.4;

/** The width of a mark's sample with the gap after it, in font sizes. */
const SAMPLE = 1.5;

/**
 * Lays the legend out in at most `lines` lines. It omits notes, then all values but the last, and then the
 * last marks.
 */
export function layOutLegend(
  { key, notes: sentences, outlook, marks = [] }: LegendContent,
  width: number,
  font: number,
  lines: number,
): readonly PlacedPiece[] {
  const values = key.map((value) => ({ letter: value.letter, text: describeValue(value) }));
  const notes = sentences.map((text): Piece => ({ text, isNote: true }));
  const samples = marks.map((mark): Piece => ({ ...mark, isNote: true, isMark: true }));
  const first: readonly Piece[] = outlook ? [{ text: outlook, isOutlook: true }, ...samples] : samples;
  for (let omitted = 0; omitted < notes.length + values.length; omitted++) {
    const omittedValues = Math.max(0, omitted - notes.length);
    const more: readonly Piece[] = omittedValues > 0 ? [{ text: `(${omittedValues} not listed)` }] : [];
    const pieces = [
      ...withoutRepeatedWords(values.slice(omittedValues)),
      ...more,
      ...notes.slice(0, Math.max(0, notes.length - omitted)),
    ];
    const placed = flow([...first, ...pieces], width, font);
    if (countLines(placed) <= lines) return placed;
  }
  for (const lastValue of [values.slice(-1), []])
    for (let count = first.length; count > 0 && marks.length > 0; count--) {
      const placed = flow([...first.slice(0, count), ...lastValue], width, font);
      if (countLines(placed) <= lines) return placed;
    }
  return outlook ? layOutLegend({ key, notes: sentences }, width, font, lines) : [];
}

/** Equal payments in a row share their words, which follow the last of their letters. */
function withoutRepeatedWords(values: readonly Piece[]): readonly Piece[] {
  return values.map((value, index) =>
    value.text === values[index + 1]?.text ? { ...value, text: '' } : value,
  );
}

export function countLines(placed: readonly PlacedPiece[]): number {
  return (placed.at(-1)?.line ?? -1) + 1;
}

function flow(pieces: readonly Piece[], width: number, font: number): readonly PlacedPiece[] {
  const placed: PlacedPiece[] = [];
  let [x, line] = [0, 0];
  const parts = pieces.flatMap((whole) => wrapPiece(whole, width, font));
  for (const [index, piece] of parts.entries()) {
    const ownWidth = pieceWidth(piece, font);
    const last = placed.at(-1);
    const startsLine = last?.isOutlook;
    const needed = last?.text === '' ? ownWidth : widthUpToWords(parts.slice(index), font);
    if (x > 0 && (x + needed > width || startsLine)) [x, line] = [0, line + 1];
    placed.push({ ...piece, x, line });
    const gap = piece.isNote && !piece.isMark ? 0.6 : 1.2;
    x += ownWidth + (piece.text === '' ? 0 : gap * font);
  }
  return placed;
}

/** Letters stay in one line with the words that they share. */
function widthUpToWords(pieces: readonly Piece[], font: number): number {
  const end = pieces.findIndex(({ text }) => text !== '');
  return pieces.slice(0, end + 1).reduce((sum, piece) => sum + pieceWidth(piece, font), 0);
}

/** A piece that is longer than a line breaks between its words. */
function wrapPiece(piece: Piece, width: number, font: number): readonly Piece[] {
  const words = splitWords(piece.text);
  let count = words.length;
  const head = (): Piece => ({ ...piece, text: words.slice(0, count).join(' ') });
  while (count > 1 && pieceWidth(head(), font) > width) count--;
  if (count === words.length) return [piece];
  const { letter: _, ...rest } = piece;
  return [head(), ...wrapPiece({ ...rest, text: words.slice(count).join(' ') }, width, font)];
}

function pieceWidth(piece: Piece, font: number): number {
  return signWidth(piece, font) + textWidth(piece.text, font, piece.isOutlook);
}

function signWidth({ letter, draw }: Piece, font: number): number {
  return draw ? SAMPLE * font : chipWidth(letter, font);
}

export function Legend({ placed, y, font }: { placed: readonly PlacedPiece[]; y: number; font: number }) {
  const named = useNamed();
  const colourOf = useValueColours();
  return placed.map((piece) => {
    const { letter, text, draw, isNote, isOutlook, x, line } = piece;
    const middle = y + (line + 0.5) * LEGEND_LINE_HEIGHT * font;
    return (
      <g
        key={`${line} ${x}`}
        className={isNote || isOutlook ? undefined : 'legend-payment'}
        data-colour={draw ? 'neutral' : letter && colourOf(letter)}
      >
        {draw?.({ x, y: middle - font / 2, width: font, height: font })}
        {letter && <LetterChip letter={letter} x={x} y={middle} font={font} />}{' '}
        <text
          x={x + signWidth(piece, font)}
          y={middle}
          fontSize={font}
          className={isOutlook ? 'board-strong' : 'board-muted'}
        >
          {named(text)}
        </text>
      </g>
    );
  });
}
