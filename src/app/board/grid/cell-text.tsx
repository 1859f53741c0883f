/** The words in a cell: as many as fit. */
import type { BoardCell } from '../../../session/frames/board.ts';
import { type CellRect, chipWidth, LetterChip, Padlock } from '../parts/cell-box.tsx';
import { MIN_FONT, smallFont, textWidth } from '../parts/measure.ts';
import { HALF_LINE } from '../parts/row-parts.tsx';

interface CellTextProps {
  readonly cell: BoardCell;
  readonly box: CellRect;
  readonly font: number;
  readonly isTall: boolean;
}

/** The widths of the padlock and of the padding before the chip, in font sizes. */
const [LOCK, PADDING] = [1.05, 0.42];

/** The words beside the chip and below it, their size, and the width of chip and padlock. */
export function cellFit({ cell, box, font, isTall }: CellTextProps) {
  const room = box.width - PADDING * font - 1;
  const head = chipWidth(cell.letter, font) + (cell.isLock ? LOCK * font : 0);
  const sizes = [Math.max(MIN_FONT, 0.93 * font), smallFont(font), smallFont(0.88 * font)];
  const [words, size] = textCandidates(cell, isTall)
    .flatMap((choice) => sizes.map((size) => [choice, size] as const))
    .find(
      ([[first, second], size]) =>
        (first === '' || head + textWidth(first, size, true) <= room) && textWidth(second, size) <= room,
    ) ?? [['', ''], font];
  return { words, size, head };
}

/** The spaces between its texts keep the words apart for programs. */
export function CellText(props: CellTextProps) {
  const { cell, box, font } = props;
  const { form, letter, isLock, short } = cell;
  const y = box.y + box.height / 2;
  if (form === 'plain' || short !== undefined)
    return (
      <text
        x={box.x + (short ? box.width / 2 : 2)}
        y={y}
        fontSize={font}
        textAnchor={short ? 'middle' : 'start'}
      >
        {short ?? cell.text}
      </text>
    );
  const { words, size, head } = cellFit(props);
  const [beside, below] = words;
  const shift = below !== '' && head > 0 ? HALF_LINE * font : 0;
  const left = box.x + Math.min(PADDING * font, Math.max(0, box.width - head));
  return (
    <>
      {letter && <LetterChip letter={letter} x={left} y={y - shift} font={font} />}{' '}
      {isLock && <Padlock x={left + head - 0.7 * font} y={y - shift} size={0.9 * font} />}
      {beside && (
        <text x={left + head} y={y - shift} fontSize={size}>
          {beside}
        </text>
      )}{' '}
      {below && (
        <text x={left} y={y + 1.1 * shift} fontSize={size}>
          {below}
        </text>
      )}
    </>
  );
}

/**
 * The words beside the letter and below it, from the most to the fewest. Where only one of view and phase
 * fits, the box tells the phase, unless a quorum backs the value.
 */
function textCandidates(cell: BoardCell, isTall: boolean): readonly (readonly [string, string])[] {
  const { form, view = '', lost } = cell;
  const text = lost === undefined ? cell.text : form === 'empty' ? `${lost} is lost` : `was ${lost}`;
  const joinedText = form === 'backed' || cell.isRefused || view === '' || lost !== undefined ? text : view;
  const shortTexts = [joinedText, ...(form === 'saved' ? ['done'] : [])];
  const whole = [view, text].filter(Boolean).join(', ');
  if (!isTall) return [whole, ...shortTexts].map((words) => [words, '']);
  return [view === '' ? [text, ''] : [view, text], ...shortTexts.map((words) => ['', words] as const)];
}
