/** Adds the board to a frame that goes to the page. Searches and lessons read frames without one. */

import type { Board } from '../frames/board.ts';
import type { Frame } from '../frames/frame.ts';
import type { PageRun } from '../run/page-run.ts';
import { groupedRows, rowsOf } from './rows.ts';
import { type BoardSource, sourceOf } from './source.ts';
import { treeBoardOf } from './tree/tree-board.ts';

export function withBoard(run: PageRun, frame: Frame): Frame {
  return { ...frame, board: boardOf(sourceOf(run, frame)) };
}

function boardOf(source: BoardSource): Board {
  if (source.run.assembly.manifest.board?.kind === 'tree') return treeBoardOf(source);
  const { rows, account } = rowsOf(source);
  const title = source.run.assembly.manifest.board?.title ?? 'What each replica holds';
  const grid = { columns: [], focus: 0, lastSlot: 0, brackets: [], key: [], note: '' };
  return {
    kind: 'table',
    title,
    rows: groupedRows(rows).map((row) => ({ ...row, cells: [] })),
    account,
    ...grid,
  };
}
