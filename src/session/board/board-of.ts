/** Adds the board to a frame that goes to the page. Searches read frames without one. */

import type { Board } from '../frames/board.ts';
import type { Frame } from '../frames/frame.ts';
import { valueLetters } from '../frames/letters.ts';
import type { PageRun } from '../run/page-run.ts';
import { buildGraphBoard } from './graph/graph-board.ts';
import { buildGridBoard } from './grid.ts';
import { letterOf } from './key.ts';
import { type BoardSource, createBoardSource } from './source.ts';
import { buildTreeBoard } from './tree/tree-board.ts';
import { withTriggers } from './triggers.ts';

export function withBoard(run: PageRun, frame: Frame): Frame {
  const source = createBoardSource(run, frame);
  const board = buildBoard(source);
  // A block that takes up an older payment has that payment's letter.
  const blocks = board.kind === 'tree' || board.kind === 'graph' ? board.blocks : [];
  const drawn = new Map(blocks.map(({ id, letter }) => [id, letter]));
  const letters = valueLetters(frame, (digest) => drawn.get(digest) ?? letterOf(source, digest));
  return { ...frame, replicas: withTriggers(source), board, letters };
}

export function buildBoard(source: BoardSource): Board {
  const { manifest } = source.run.assembly;
  const { held, ctx } = source.holders.find((holder) => holder.held !== null) ?? {};
  const kind =
    manifest.board?.kind ?? (held && ctx && manifest.describe(held.protocol, ctx).tree ? 'tree' : 'table');
  if (kind === 'graph') return buildGraphBoard(source);
  return kind === 'tree' ? buildTreeBoard(source) : buildGridBoard(source, kind);
}
