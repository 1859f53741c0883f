/** The legend below a board. It shows what may happen next, each letter's payment, and notes on the marks. */

import { splitWords } from '../../../core/text/display-names.ts';
import type { GridBoard } from '../../../session/frames/board.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { useNamed } from '../../widgets/names.ts';
import { chipWidth, LetterChip } from './cell-box.tsx';
import { textWidth } from './measure.ts';
import { describeValue } from './words.ts';

export type LegendContent = Pick<GridBoard, 'key' | 'notes' | 'outlook'>;

interface Piece {
  readonly letter?: string;
  readonly text: string;
  readonly isNote?: true;
  readonly isOutlook?: true;
}

export interface PlacedPiece extends Piece {
  readonly x: number;
  readonly line: number;
}

/** The height of a line, in font sizes. */
export const LEGEND_LINE_HEIGHT = 1.4;

/** Lays the legend out in at most `lines` lines. If it does not fit, omits notes, then the first values. */
export function layOutLegend(
  { key, notes: sentences, outlook }: LegendContent,
  width: number,
  font: number,
  lines: number,
): readonly PlacedPiece[] {
  const values = key.map((value) => ({ letter: value.letter, text: describeValue(value) }));
  const notes = sentences.map((text): Piece => ({ text, isNote: true }));
  const first: readonly Piece[] = outlook ? [{ text: outlook, isOutlook: true }] : [];
  for (let omitted = 0; omitted < notes.length + values.length; omitted++) {
    const omittedValues = Math.max(0, omitted - notes.length);
    const more: readonly Piece[] = omittedValues > 0 ? [{ text: `and ${omittedValues} more` }] : [];
    const pieces = [
      ...values.slice(omittedValues),
      ...more,
      ...notes.slice(0, Math.max(0, notes.length - omitted)),
    ];
    const placed = flow([...first, ...pieces], width, font);
    if (countLines(placed) <= lines) return placed;
  }
  return outlook ? layOutLegend({ key, notes: sentences }, width, font, lines) : [];
}

export function countLines(placed: readonly PlacedPiece[]): number {
  return (placed.at(-1)?.line ?? -1) + 1;
}

function flow(pieces: readonly Piece[], width: number, font: number): readonly PlacedPiece[] {
  const placed: PlacedPiece[] = [];
  let [x, line] = [0, 0];
  for (const piece of pieces.flatMap((whole) => wrapPiece(whole, width, font))) {
    const ownWidth = pieceWidth(piece, font);
    const last = placed.at(-1);
    const startsLine = last?.isOutlook;
    if (x > 0 && (x + ownWidth > width || startsLine)) [x, line] = [0, line + 1];
    placed.push({ ...piece, x, line });
    x += ownWidth + (piece.isNote ? 0.6 : 1.2) * font;
  }
  return placed;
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

function pieceWidth({ letter, text, isOutlook }: Piece, font: number): number {
  return chipWidth(letter, font) + textWidth(text, font, isOutlook);
}

export function Legend({ placed, y, font }: { placed: readonly PlacedPiece[]; y: number; font: number }) {
  const named = useNamed();
  const colourOf = useValueColours();
  return placed.map(({ letter, text, isNote, isOutlook, x, line }) => {
    const middle = y + (line + 0.5) * LEGEND_LINE_HEIGHT * font;
    return (
      <g
        key={`${line} ${x}`}
        className={isNote || isOutlook ? undefined : 'legend-payment'}
        data-colour={letter && colourOf(letter)}
      >
        {letter && <LetterChip letter={letter} x={x} y={middle} font={font} />}{' '}
        <text
          x={x + chipWidth(letter, font)}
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
