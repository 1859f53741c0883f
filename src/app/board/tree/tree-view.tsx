/** The board of a chained protocol: the tree of blocks, and below it the state of each group of replicas. */
import { useMemo } from 'react';
import type { TreeBoard } from '../../../session/frames/board.ts';
import type { Room } from '../parts/measure.ts';
import { layoutOf } from './layout.ts';
import { rowsLayoutOf } from './rows-layout.ts';
import { Arrow, Bracket, ItemView, NoteLine } from './tree-parts.tsx';
import { TreeRows } from './tree-rows.tsx';
import './tree.css';

/** In units of the font. The rows stay this far down below a lower tree, so that they do not jump. */
const USUAL_HEIGHT = 17;

export function TreeView({ board, room }: { readonly board: TreeBoard; readonly room: Room }) {
  const { width, height, font } = room;
  const { rows, tree } = useMemo(() => {
    const below = rowsLayoutOf(board, { width, height, font });
    return { rows: below, tree: layoutOf(board, { width, height: height - below.height, font }) };
  }, [board, width, height, font]);
  const top = Math.min(height - rows.height, Math.max(tree.height, USUAL_HEIGHT * font));
  return (
    <g className="block-tree">
      {tree.items.map((item) => (
        <Arrow key={item.blocks[0].id} item={item} tree={tree} />
      ))}
      {tree.brackets.map((bracket) => (
        <Bracket key={bracket.lane} bracket={bracket} tree={tree} />
      ))}
      {tree.items.map((item) => (
        <ItemView key={item.blocks[0].id} item={item} tree={tree} />
      ))}
      {tree.lines.map((line) => (
        <NoteLine key={`${line.x} ${line.y}`} line={line} font={tree.small} />
      ))}
      <g transform={`translate(0 ${top})`}>
        <TreeRows board={board} layout={rows} tree={tree} width={width} />
      </g>
    </g>
  );
}
