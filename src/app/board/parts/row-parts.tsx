/** The two ends of a row: who the replica is, and the state that it has reached. `y` is the row's middle. */
import { counted, shortDigest } from '../../../core/text/names.ts';
import type { BoardRow, RowEnd } from '../../../session/frames/board.ts';
import { textWidth, widest } from './measure.ts';

interface RowProps {
  readonly row: BoardRow;
  readonly x: number;
  readonly y: number;
  readonly font: number;
}

/** "R2", "13 replicas" */
export function rowName({ replicas }: BoardRow): string {
  return replicas.length > 2 ? `${replicas.length} replicas` : replicas.map((id) => `R${id}`).join(', ');
}

/** "leader", "liar, down"; empty for an honest follower that runs. */
export function rowRole({ leads, lies, status }: BoardRow): string {
  return [leads && 'leader', lies && 'liar', status !== 'up' && status].filter(Boolean).join(', ');
}

/** "differs", "1 slot behind"; empty if it is level with the others. */
export function endWords({ behind, differs }: RowEnd): string {
  if (differs !== 'no') return 'differs';
  return behind > 0 ? `${counted(behind, 'slot')} behind` : '';
}

export function nameWidth(rows: readonly BoardRow[], font: number): number {
  return widest(rows.map(rowName), font, true) + font / 2 + widest(rows.map(rowRole), font);
}

export function RowName({ row, x, y, font }: RowProps) {
  return (
    <text x={x} y={y} fontSize={font} className={row.status === 'down' ? 'board-muted' : undefined}>
      <tspan className="board-strong">{rowName(row)}</tspan>
      <tspan dx={font / 2}>{rowRole(row)}</tspan>
    </text>
  );
}

function endText({ end }: BoardRow): string {
  return end === null ? 'no disk' : [shortDigest(end.root), end.balance, endWords(end)].join(' ');
}

export function endWidth(rows: readonly BoardRow[], font: number): number {
  return Math.max(0, ...rows.map((row) => textWidth(endText(row), font)));
}

export function RowEndView({ row, x, y, font }: RowProps) {
  return (
    <text x={x} y={y} fontSize={font}>
      {endText(row)}
    </text>
  );
}
