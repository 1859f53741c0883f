/** What the foot of a log or a table says about the cells in view. Pure. */
import type { BoardCell, GridBoard } from '../../../session/frames/board.ts';
import type { LegendContent } from '../parts/legend.tsx';
import { columnCells, type GridLayout } from './columns.ts';
import { listLogMarks } from './signs.tsx';

function lettersIn(cells: readonly BoardCell[]): ReadonlySet<string | undefined> {
  return new Set(cells.flatMap(({ letter = '', lost, past }) => [...letter.split(' '), lost, past]));
}

/** The key and the note for the columns that are shown. */
export function footerText(board: GridBoard, layout: GridLayout, hasDots = false): LegendContent {
  const { columns, isTall, isNarrow } = layout;
  const cells = columns.flatMap(({ index }) => columnCells(board, index));
  // A deleted entry is grey, and matters only if it is part of a fork.
  const letters = lettersIn(cells.filter(({ past, isBroken }) => past === undefined || isBroken));
  // A value that no row has is still on its way from a liar.
  const held = lettersIn(board.rows.flatMap((row) => row.cells));
  const notes = [
    ...board.notes,
    board.rows.some(({ status, end }) => status === 'down' && end !== null && !end.balances) &&
      'A grey row shows what is on disk.',
    (!isTall || isNarrow) &&
      !board.compact &&
      board.kind === 'logs' &&
      cells.some(({ form, view }) => form === 'final' && view !== undefined) &&
      `A filled box is ${board.finalWord ?? 'committed'}.`,
    hasDots && 'A dot marks the last change.',
  ];
  return {
    ...(board.outlook && { outlook: board.outlook }),
    marks: listLogMarks(board, layout),
    key: board.key.filter(({ letter }) => letters.has(letter) || !held.has(letter)),
    notes: notes.filter((note) => note !== false),
  };
}
