/** Finds what a picture can leave out: the details and columns that neither its file nor its run needs. */
import type { MessageStyle } from '../../../../../core/kernel/present.ts';
import type { GridBoard } from '../../../../../session/frames/board.ts';
import { viewWordOf } from '../../../../../session/frames/focus.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import { KEY, markKey, STATE } from '../../../../../session/frames/step-focus.ts';
import {
  columnDetail,
  type Details,
  listOnlyColumns,
  MAIN_DETAILS,
  MINOR_DETAILS,
} from '../../../script/model/details.ts';

/** A ring with accounts is for beginners, so it shows these details only if the file asks for them. */
const ADVANCED = ['clients', 'replies', 'heartbeats', 'views', 'types'];

/** @param firstView the view in which the run began */
export function findUnused(frame: Frame, details: Details, firstView: number): string[] {
  const { board, replicas } = frame;
  const endsWith = (kind: string): boolean =>
    replicas.some(({ trigger }) => trigger?.kind === kind && trigger.at === frame.at);
  // A tree shows its fork by itself.
  const hasFork = board?.kind === 'tree' && board.blocks.some(({ isBroken }) => isBroken);
  const differs = !hasFork && board?.rows.some(({ end }) => end !== null && end.differs !== 'no') === true;
  const view = viewWordOf(frame);
  const isNeeded: Readonly<Record<string, boolean>> = {
    timers: endsWith('timeout'),
    votes: endsWith('quorum'),
    views: replicas.some(({ glyph }) => glyph && (glyph.view !== firstView || glyph.change !== null)),
    hashes: differs,
  };
  const unused = [...MAIN_DETAILS, ...MINOR_DETAILS].filter(
    (detail) => !isNeeded[detail] && !details.includes(detail),
  );
  const state = differs || details.includes('ledgers') ? [] : [STATE];
  const only = listOnlyColumns(details);
  if (only.length > 0 && board && 'columns' in board) {
    const others = board.columns.map(({ name }) => name).filter((name) => !only.includes(name));
    return [...unused, ...state, ...others];
  }
  const columns = board && 'columns' in board ? unusedColumns(board, details) : [];
  return [
    ...unused,
    ...state,
    ...(unused.includes('views') && !details.includes(columnDetail(view)) ? [view] : []),
    ...columns.filter((name) => name !== view),
  ];
}

/** What a ring with accounts leaves out. The balances stay, and the votes yield only to replies. */
export function withUntold(
  unused: readonly string[],
  details: Details,
  messages: readonly MessageStyle[],
): string[] {
  const untold = ADVANCED.filter((detail) => !details.includes(detail));
  const chores = messages.filter(({ hue, type }) => hue === 'neutral' && !details.includes(type));
  if (untold.includes('heartbeats')) untold.push(...chores.map(({ type }) => markKey.type(type)));
  // The picture has a key of its own.
  untold.push(KEY);
  if (details.includes('replies') && !details.includes('votes')) untold.push('votes');
  return [...new Set([...unused.filter((detail) => detail !== 'votes' && detail !== STATE), ...untold])];
}

/** The empty columns, the minor ones, and the counters beside a log, unless they are among the details. */
function unusedColumns({ columns, rows, lastSlot, brackets }: GridBoard, details: Details): string[] {
  const spare = columns.filter(({ name, slot, isMinor }, index) => {
    const isEmpty = rows.every(({ cells }) => cells[index]?.form === 'empty');
    if (slot !== undefined) return isEmpty && slot > Math.max(1, lastSlot);
    const isCounter = rows.every(({ cells }) => cells[index]?.letter === undefined);
    const isAside = isCounter && (isMinor || lastSlot > 0) && brackets[0]?.column !== name;
    return isEmpty || isAside;
  });
  return spare.map(({ name }) => name).filter((name) => !details.includes(columnDetail(name)));
}
