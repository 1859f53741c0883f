/**
 * Finds room for the column of held requests in a grid that is already fitted. The column comes and goes, so
 * it moves nothing: it covers empty slots, or else the rows' ends, unless those show a difference. Pure.
 */
import type { GridBoard } from '../../../session/frames/board.ts';
import { columnCells, type Fit, GAP, type PlacedColumn, usedWidth } from '../grid/columns.ts';
import { computeRowHeight } from '../grid/fit.ts';
import { type Room, smallFont, textWidth, widestText } from '../parts/measure.ts';
import { cellWords, heldHeading } from './words.ts';

export interface HeldPlace {
  /** The board and its fit without what the column covers. */
  readonly board: GridBoard;
  readonly fit: Fit;
  readonly x: number;
  /** The time stands below the name. */
  readonly hasTwoLines: boolean;
}

interface Gap extends Pick<HeldPlace, 'board' | 'fit' | 'x'> {
  readonly width: number;
}

/** The widest time. With it, the column keeps its place while the time grows. */
const WIDEST_TIME = '000 ms';
/** The least height of a row with two lines, in their font sizes. */
const TWO_LINES = 2.4;

/** @param named the columns that must stay in view, even if they are empty */
export function placeHeld(
  board: GridBoard,
  fit: Fit,
  room: Room,
  named: readonly string[],
): HeldPlace | undefined {
  const { held, rows } = board;
  // Replicas that share a row need not hold the same.
  if (held === undefined || rows.some(({ replicas }) => replicas.length > 1)) return undefined;
  const font = smallFont(fit.font);
  const names = held.map((requests) => cellWords(requests)[0]);
  const heading = textWidth(heldHeading(board), font);
  const inOneLine = Math.max(heading, widestText(names, font) + textWidth(`, ${WIDEST_TIME}`, font));
  const mayStack = computeRowHeight(board, room) >= TWO_LINES * font;
  const needed = mayStack ? Math.max(heading, widestText(names, font)) : inOneLine;
  const gaps = [...listEmptySlots(board, fit, named), ...listEnds(board, fit, room)];
  const gap = gaps.find(({ width }) => width >= needed);
  return gap && { board: gap.board, fit: gap.fit, x: gap.x, hasTwoLines: gap.width < inOneLine };
}

/** The room of the last slot, of the last two, and so on, as long as they are empty. */
function listEmptySlots(board: GridBoard, fit: Fit, named: readonly string[]): readonly Gap[] {
  const isNeeded = ({ name, slot, index }: PlacedColumn): boolean =>
    slot === undefined ||
    slot === board.focus ||
    named.includes(name) ||
    board.rows.some(({ log }) => log?.windowEnd === slot) ||
    columnCells(board, index).some(({ form, lost }) => form !== 'empty' || lost !== undefined);
  const first = fit.columns.findLastIndex(isNeeded) + 1;
  const gaps = fit.columns.slice(first).map(({ x }, index): Gap => {
    const columns = fit.columns.slice(0, first + index);
    return { board, fit: { ...fit, columns }, x: x + 2, width: fit.endX - x - GAP * fit.font };
  });
  return gaps.reverse();
}

/** The room after the rows' ends, after their tight form, after their hashes, and of the whole ends. */
function listEnds(board: GridBoard, fit: Fit, { width }: Room): readonly Gap[] {
  const gapFrom = (x: number, rest: GridBoard, restFit = fit): Gap => ({
    board: rest,
    fit: restFit,
    x,
    width: width - x,
  });
  const beyond = gapFrom(fit.width + GAP * fit.font, board);
  if (board.rows.some((row) => row.end?.differs !== 'no')) return [beyond];
  const rows = board.rows.map((row) => ({
    ...row,
    end: row.end && { ...row.end, balance: null, behind: 0 },
  }));
  const tight = { ...fit, isTight: true };
  const saved = usedWidth(board, [], fit) - usedWidth(board, [], tight);
  const afterHash = fit.endX + textWidth('Hash', smallFont(fit.font)) + 1.5 * GAP * fit.font;
  return [
    beyond,
    gapFrom(beyond.x - saved, board, tight),
    gapFrom(afterHash, { ...board, rows }, { ...tight, hidesBalance: true }),
    gapFrom(fit.endX, { ...board, account: '' }),
  ];
}
