/** The words in a cell: as many as fit. */
import type { BoardCell } from '../../../session/frames/board.ts';
import { type Box, hatchWidth, Padlock } from '../parts/cell-box.tsx';
import { MIN_FONT, smaller, textWidth } from '../parts/measure.ts';
import { HALF_LINE } from '../parts/row-parts.tsx';

interface CellTextProps {
  readonly cell: BoardCell;
  readonly box: Box;
  readonly font: number;
  readonly isTall: boolean;
}

/** The widths of the padlock and of the gap between two parts of a line, in font sizes. */
const [LOCK, SPACE] = [1.1, 0.35];

export function CellText({ cell, box, font, isTall }: CellTextProps) {
  const { form, letter = '', lost = '', isLock } = cell;
  const [middle, y] = [box.x + box.width / 2, box.y + box.height / 2];
  if (form === 'plain')
    return (
      <text x={middle} y={y} fontSize={font} textAnchor="middle">
        {cell.text}
      </text>
    );
  const room = box.width - 2 * (cell.isRival ? hatchWidth(box) : 1) - 2;
  const widthOf = (text: string): number => (text ? textWidth(text, font, true) + SPACE * font : 0);
  const head = (isLock ? LOCK * font : 0) + widthOf(lost) + widthOf(letter);
  const { beside, below, size } = wordsOf(cell, font, room, head, isTall);
  const shift = below !== '' && head > 0 ? HALF_LINE * font : 0;
  const left = middle - (head + (beside ? textWidth(beside, size) : -SPACE * font)) / 2;
  const lostX = left + (isLock ? LOCK * font : 0);
  const line = { y: y - shift, fontSize: font, className: 'board-strong' };
  const strike = `M${lostX - 0.2 * font} ${line.y + 0.4 * font}l${widthOf(lost)} ${-0.8 * font}`;
  return (
    <>
      {isLock && <Padlock x={left + 0.42 * font} y={line.y} size={font} />}
      {lost && (
        <text {...line} x={lostX} className="board-lost">
          {lost}
        </text>
      )}
      {lost && <path d={strike} className="board-strike" />}
      {letter && (
        <text {...line} x={lostX + widthOf(lost)}>
          {letter}
        </text>
      )}
      {beside && (
        <text x={left + head} y={line.y} fontSize={size}>
          {beside}
        </text>
      )}
      {below && (
        <text x={middle} y={y + shift} fontSize={size} textAnchor="middle">
          {below}
        </text>
      )}
    </>
  );
}

/** Where only one of view and phase fits, the box tells the phase, unless a quorum backs the value. */
function wordsOf(
  { form, text, view = '' }: BoardCell,
  font: number,
  room: number,
  head: number,
  isTall: boolean,
) {
  const one = form === 'backed' || view === '' ? text : view;
  const tall = [
    [view, text],
    ['', one],
  ];
  const low = [
    [[view, text].filter(Boolean).join(', '), ''],
    [one, ''],
  ];
  for (const [beside = '', below = ''] of isTall ? tall : low)
    for (const size of [smaller(font), Math.max(MIN_FONT, 0.76 * font)])
      if ((!beside || head + textWidth(beside, size) <= room) && textWidth(below, size) <= room)
        return { beside, below, size };
  return { beside: '', below: '', size: font };
}
