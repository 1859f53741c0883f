/** The marks on a compact log: where the logs part, each checkpoint and window, and what is left out. */

import type { BoardCell, GridBoard } from '../../../session/frames/board.ts';
import { CellBox, type CellRect, REFUSAL_KEY } from '../parts/cell-box.tsx';
import type { LegendMark } from '../parts/legend.tsx';
import { smallFont } from '../parts/measure.ts';
import type { Fit } from './columns.ts';
import { Strike, WaitingBox } from './compact-cell.tsx';
import { CUT, followsCut } from './compact-fit.ts';

interface LogMarksProps {
  readonly board: GridBoard;
  readonly fit: Fit;
  readonly top: number;
  readonly rowHeight: number;
}

export function LogMarks({ board, fit: { columns, font }, top, rowHeight }: LogMarksProps) {
  const columnOf = (slot: number | undefined) => columns.find((column) => slot && column.slot === slot);
  const parting = columnOf(board.difference);
  const height = top + board.rows.length * rowHeight;
  const cuts = columns.filter((_, index) => followsCut(columns, index));
  return (
    <g className="board-marks">
      {parting && (
        <rect
          className="board-parting"
          x={parting.x - 2}
          y={1}
          width={parting.width + 4}
          height={height}
          rx={5}
        />
      )}
      {cuts.map(({ name, x }) => (
        <text key={name} x={x - 0.64 * CUT * font} y={top / 2} fontSize={smallFont(font)} textAnchor="middle">
          …
        </text>
      ))}
      {board.rows.map(({ replicas, log }, index) => {
        const row = { y: top + index * rowHeight + 1, height: rowHeight - 2 };
        const stable = columnOf(log?.stable);
        const last = columnOf(log?.windowEnd);
        return (
          <g key={replicas[0]}>
            {stable && <StableMark {...row} x={stable.x} width={stable.width} />}
            {last && <WindowMark {...row} x={last.x} width={last.width} />}
          </g>
        );
      })}
    </g>
  );
}

/** A bar with a flag, after the box. */
function StableMark({ x, y, width, height }: CellRect) {
  return (
    <path className="board-stable" d={`M${x + width + 0.3} ${y + height}V${y + 5}l-5 -5h8V${y + height}z`} />
  );
}

/** A closing bracket, after the box. */
function WindowMark({ x, y, width, height }: CellRect) {
  return <path className="board-window" d={`M${x + width - 4} ${y + 1}h6v${height - 2}h-6`} />;
}

/** The key to the marks that are in view, the most needed first. */
export function listLogMarks({ rows, compact }: GridBoard, { columns }: Fit): readonly LegendMark[] {
  const hasRefusal = rows.some((row) => columns.some(({ index }) => row.cells[index]?.hasRefusal));
  const refusal = hasRefusal ? [REFUSAL_KEY] : [];
  if (compact === undefined) return refusal;
  const slots = columns.filter(({ slot }) => slot !== undefined);
  const cells = rows.flatMap((row) => slots.flatMap(({ index }) => row.cells[index] ?? []));
  const has = (form: BoardCell['form']) => cells.some((cell) => cell.form === form && !cell.isWaiting);
  const isShown = (mark: 'stable' | 'windowEnd'): boolean =>
    rows.some(({ log }) => slots.some(({ slot }) => slot === log?.[mark]));
  const boxOf = (form: BoardCell['form']) => (box: CellRect) => <CellBox {...box} form={form} />;
  const strike = ({ x, y, width }: CellRect) => (
    <Strike x={x + width / 2} y={y + width / 2} size={0.8 * width} />
  );
  const marks = [
    has('final') && { text: 'executed', draw: boxOf('final') },
    cells.some(({ isWaiting }) => isWaiting) && { text: 'committed, but waits', draw: WaitingBox },
    cells.some(({ short }) => short) && { text: `small number: ${compact.viewWord}` },
    isShown('stable') && { text: `${compact.stableWord}`, draw: StableMark },
    isShown('windowEnd') && { text: 'end of window', draw: WindowMark },
    has('saved') && { text: compact.stableWord ? 'deleted' : 'came with a state', draw: boxOf('saved') },
    cells.some(({ isRefused }) => isRefused) && { text: 'had no effect', draw: strike },
    cells.some(({ lost }) => lost) && { text: 'small letter: what it held before' },
  ];
  return [...refusal, ...marks.filter((mark) => mark !== false)];
}
