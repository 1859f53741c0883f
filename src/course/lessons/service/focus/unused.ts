/**
 * Finds the details of the picture that a step does not use: timers, counted votes, views and empty slots.
 */
import { viewWordOf } from '../../../../session/frames/focus.ts';
import type { Frame } from '../../../../session/frames/frame.ts';

/** A detail is used if the step's words or lines match. */
export const DETAILS: Readonly<Record<string, RegExp>> = {
  timers: /\btime(rs?|[sd]? ?outs?)\b|\barcs?\b|\bheartbeat|\bpatien/i,
  votes: /vot(e|ing)|quorum|majorit|\bcount|certifi|polka|prepared|promis|\b(PREPARE|COMMIT|ECHO|READY)/i,
  views: /\b(view|term|round|ballot|epoch)s?\b/i,
};

/** @param firstView the view in which the run began */
export function unusedIn(frame: Frame, text: string, firstView: number): string[] {
  const { board, replicas } = frame;
  const hasMoved = replicas.some(({ glyph }) => glyph && (glyph.view !== firstView || glyph.change !== null));
  const details = Object.keys(DETAILS).filter(
    (detail) => !DETAILS[detail]?.test(text) && !(detail === 'views' && hasMoved),
  );
  if (board === undefined || !('columns' in board)) return details;
  const columns = board.columns.filter(({ name, slot }, index) =>
    slot === undefined
      ? name === viewWordOf(frame) && details.includes('views')
      : slot > board.lastSlot &&
        board.rows.every(({ cells }) => cells[index]?.form === 'empty') &&
        !new RegExp(`\\b(slot ${slot}|next slot)\\b`, 'i').test(text),
  );
  return [...details, ...columns.map(({ name }) => name)];
}
