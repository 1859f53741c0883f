/** The lines below a board: its outlook, what each letter pays, and how to read the marks. */

import type { GridBoard } from '../../../session/frames/board.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { textWidth } from './measure.ts';
import { valueWords } from './words.ts';

export type FootWords = Pick<GridBoard, 'key' | 'notes' | 'outlook'>;

interface Piece {
  readonly letter?: string;
  readonly text: string;
  readonly isNote?: true;
  readonly isOutlook?: true;
}

export interface Placed extends Piece {
  readonly x: number;
  readonly line: number;
}

/** The height of a line, in font sizes. */
export const FOOT_LINE = 1.4;

/** The room at each side of a letter in its chip, in font sizes. */
const CHIP_PAD = 0.22;

/** Fills at most `lines` lines. The notes go first when they are too few, and then the first values. */
export function placeFoot(
  { key, notes: sentences, outlook }: FootWords,
  width: number,
  font: number,
  lines: number,
): readonly Placed[] {
  const values = key.map((value) => ({ letter: value.letter, text: valueWords(value) }));
  const notes = sentences.map((text): Piece => ({ text, isNote: true }));
  const first: readonly Piece[] = outlook ? [{ text: outlook, isOutlook: true }] : [];
  for (let gone = 0; gone < notes.length + values.length; gone++) {
    const left = Math.max(0, gone - notes.length);
    const more: readonly Piece[] = left > 0 ? [{ text: `and ${left} more` }] : [];
    const pieces = [...values.slice(left), ...more, ...notes.slice(0, Math.max(0, notes.length - gone))];
    const placed = flow([...first, ...pieces], width, font);
    if (linesOf(placed) <= lines) return placed;
  }
  return outlook ? placeFoot({ key, notes: sentences }, width, font, lines) : [];
}

function linesOf(placed: readonly Placed[]): number {
  return (placed.at(-1)?.line ?? -1) + 1;
}

function flow(pieces: readonly Piece[], width: number, font: number): readonly Placed[] {
  const placed: Placed[] = [];
  let [x, line] = [0, 0];
  for (const piece of pieces.flatMap((one) => broken(one, width, font))) {
    const wide = widthOf(piece, font);
    const last = placed.at(-1);
    const startsLine = last?.isOutlook || (piece.isNote && !last?.isNote);
    if (x > 0 && (x + wide > width || startsLine)) [x, line] = [0, line + 1];
    placed.push({ ...piece, x, line });
    x += wide + (piece.isNote ? 0.6 : 1.2) * font;
  }
  return placed;
}

/** A piece that is longer than a line breaks between its words. */
function broken(piece: Piece, width: number, font: number): readonly Piece[] {
  const words = piece.text.split(' ');
  let count = words.length;
  const head = (): Piece => ({ ...piece, text: words.slice(0, count).join(' ') });
  while (count > 1 && widthOf(head(), font) > width) count--;
  if (count === words.length) return [piece];
  const { letter: _, ...rest } = piece;
  return [head(), ...broken({ ...rest, text: words.slice(count).join(' ') }, width, font)];
}

function widthOf({ letter, text, isOutlook }: Piece, font: number): number {
  return (
    (letter ? textWidth(`${letter}: `, font, true) + 2.5 * CHIP_PAD * font : 0) +
    textWidth(text, font, isOutlook)
  );
}

export function Foot({ placed, y, font }: { placed: readonly Placed[]; y: number; font: number }) {
  const colourOf = useValueColours();
  return placed.map(({ letter, text, isNote, isOutlook, x, line }) => {
    const middle = y + (line + 0.5) * FOOT_LINE * font;
    const pad = letter ? CHIP_PAD * font : 0;
    const chip = { x, y: middle - 0.6 * font, height: 1.2 * font, rx: pad };
    return (
      <g key={`${line} ${x}`} className="board-key" data-colour={letter && colourOf(letter)}>
        {letter && <rect {...chip} width={textWidth(letter, font, true) + 2 * pad} />}
        <text
          x={x + pad}
          y={middle}
          fontSize={font}
          className={isNote ? 'board-muted' : isOutlook && 'board-accent'}
        >
          {letter && <tspan className="board-strong">{letter}</tspan>}
          <tspan dx={1.5 * pad}>{letter ? `: ${text}` : text}</tspan>
        </text>
      </g>
    );
  });
}
