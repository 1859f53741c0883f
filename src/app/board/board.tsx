/** The board: what each replica holds at the playhead. It fills its box. */
import { useRef } from 'react';
import type { Board as BoardData } from '../../session/frames/board.ts';
import { useShownFrame } from '../store/hooks/veil.ts';
import { type Size, useSize } from '../widgets/use-size.ts';
import type { Room } from './parts/measure.ts';
import { nameWidth, RowEndView, RowName } from './parts/row-parts.tsx';
import { TreeView } from './tree/tree-view.tsx';
import './board.css';

export function Board() {
  const board = useShownFrame()?.board;
  const box = useRef<HTMLElement>(null);
  const size = useSize(box);
  return (
    <section className="board" ref={box} aria-label="Board">
      {board !== undefined && size !== null && <Drawing board={board} size={size} />}
    </section>
  );
}

function Drawing({ board, size }: { readonly board: BoardData; readonly size: Size }) {
  const font = 14;
  const room: Room = { width: size.width, height: size.height - 2 * font, font };
  return (
    <svg width={size.width} height={size.height} aria-label={board.title}>
      <text y={font} fontSize={font} className="board-strong">
        {board.title}
      </text>
      <g transform={`translate(0 ${2 * font})`}>
        {board.kind === 'tree' ? <TreeView board={board} room={room} /> : <Body board={board} room={room} />}
      </g>
    </svg>
  );
}

function Body({ board, room: { font } }: { readonly board: BoardData; readonly room: Room }) {
  return board.rows.map((row, index) => (
    <g key={row.replicas[0]}>
      <RowName row={row} x={0} y={(2 * index + 1) * font} font={font} />
      <RowEndView row={row} x={nameWidth(board.rows, font) + font} y={(2 * index + 1) * font} font={font} />
    </g>
  ));
}
