/** Builds a board of any kind. A run loads this file only if a plain log or table is not enough. */

import type { Board } from '../frames/board.ts';
import { compareChoices } from './chosen.ts';
import { buildGraphBoard } from './graph/graph-board.ts';
import { buildGridBoard } from './grid.ts';
import { plainSlot, rowVariables } from './plain-table.ts';
import type { BoardSource } from './source.ts';
import { buildTreeBoard } from './tree/tree-board.ts';

export function buildAnyBoard(source: BoardSource): Board {
  const { manifest } = source.run.assembly;
  const { held, ctx } = source.holders.find((holder) => holder.held !== null) ?? {};
  const kind =
    manifest.board?.kind ?? (held && ctx && manifest.describe(held.protocol, ctx).tree ? 'tree' : 'table');
  if (kind === 'graph') return buildGraphBoard(source);
  if (kind === 'tree') return buildTreeBoard(source);
  return buildGridBoard(source, kind === 'logs' ? 'logs' : 'table', {
    plainSlot,
    rowVariables,
    compareChoices,
  });
}
