/** Adds the board to a frame that goes to the page. Searches read frames without one. */

import type { Board } from '../frames/board.ts';
import type { Frame } from '../frames/frame.ts';
import { lettersIn } from '../frames/letters.ts';
import type { PageRun } from '../run/page-run.ts';
import { graphBoardOf } from './graph/graph-board.ts';
import { gridBoardOf } from './grid.ts';
import { letterOf } from './key.ts';
import { type BoardSource, sourceOf } from './source.ts';
import { treeBoardOf } from './tree/tree-board.ts';

export function withBoard(run: PageRun, frame: Frame): Frame {
  const source = sourceOf(run, frame);
  const board = boardOf(source);
  // A block that takes up an older payment has that payment's letter.
  const blocks = board.kind === 'tree' || board.kind === 'graph' ? board.blocks : [];
  const drawn = new Map(blocks.map(({ id, letter }) => [id, letter]));
  const letters = lettersIn(frame, (digest) => drawn.get(digest) ?? letterOf(source, digest));
  return { ...frame, board, letters };
}

export function boardOf(source: BoardSource): Board {
  const { manifest } = source.run.assembly;
  const { held, ctx } = source.holders.find((holder) => holder.held !== null) ?? {};
  const kind =
    manifest.board?.kind ?? (held && ctx && manifest.describe(held.protocol, ctx).tree ? 'tree' : 'table');
  if (kind === 'graph') return graphBoardOf(source);
  return kind === 'tree' ? treeBoardOf(source) : gridBoardOf(source, kind);
}
