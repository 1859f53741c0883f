/** Draws rows of words in their box, as near as possible to what they describe. */

import type { ReactNode } from 'react';
import { ASCENT, type Box, boxWithin, LEADING, SEATS_HEIGHT } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { TEXT } from '../../widgets/geometry/geometry.ts';
import { fitLines, type LabelLine, type LabelRow, SIGN_WIDTH } from './lines.ts';
import { Quorum, quorumWidth } from './seats.tsx';
import { type ShownVotes, votesLine } from './votes.ts';

interface LabelProps {
  readonly lines: readonly LabelLine[];
  readonly box: Box;
  readonly near: Point;
}

export function Label({ lines, box, near }: LabelProps) {
  const rows = fitLines(lines, box.right - box.left, Math.round((box.bottom - box.top) / LEADING));
  const block = boxWithin(box, near, Math.max(0, ...rows.map(({ width }) => width)), rows.length * LEADING);
  const share = alignment(near, box);
  const x = block.left + share * (block.right - block.left);
  return (
    <g className="label" fontSize={TEXT}>
      {rows.map((row, index) => (
        <RowView key={row.text} row={row} x={x} top={block.top + index * LEADING} share={share} />
      ))}
    </g>
  );
}

const MAX_LINES = 2;

/** The seats of a replica, and at most two lines: the count of the votes, and what else matters most. */
export function ReplicaLabel(props: LabelProps & { readonly votes: ShownVotes | null }): ReactNode {
  const { lines, box, near } = props;
  const [width, height] = [box.right - box.left, Math.round(box.bottom - box.top)];
  // Faults and decisions come before the count, which the seats show anyway.
  const urgent = lines.filter(({ tone }) => tone === 'strong').length;
  const votes = urgent > 0 && height < SEATS_HEIGHT + LEADING ? null : props.votes;
  const above = votes === null ? 0 : SEATS_HEIGHT;
  const count = Math.min(MAX_LINES, Math.floor((height - above) / LEADING));
  const isCounted = votes !== null && urgent < count;
  const rows = fitLines(isCounted ? [votesLine(votes), ...lines] : lines, width, count);
  const blockOf = (wide: number): Box => boxWithin(box, near, wide, above + rows.length * LEADING);
  const seats = blockOf(votes === null ? 0 : quorumWidth(votes, width));
  const share = alignment(near, box);
  return (
    <g className="label" fontSize={TEXT}>
      {votes && (
        <Quorum
          votes={votes}
          x={seats.left}
          y={seats.top + above / 2}
          width={Math.round(seats.right - seats.left)}
        />
      )}
      {rows.map((row, index) => {
        const { left, top } = blockOf(row.width);
        const place = { x: left + share * row.width, top: top + above + index * LEADING, share };
        return <RowView key={row.text} row={row} {...place} />;
      })}
    </g>
  );
}

/** Rows are aligned towards what they describe. */
function alignment(near: Point, box: Box): number {
  return near.x <= box.left ? 0 : near.x >= box.right ? 1 : 0.5;
}

interface RowProps {
  readonly row: LabelRow;
  readonly x: number;
  readonly top: number;
  /** The part of the row that lies to the left of `x`: 0, 0.5 or 1. */
  readonly share: number;
}

export function RowView({ row: { text, tone, sign, width }, x, top, share }: RowProps) {
  const left = x - share * width;
  const anchor = share === 0 || sign !== undefined ? 'start' : share === 1 ? 'end' : 'middle';
  return (
    <>
      {sign !== undefined && <Sign kind={sign} x={left + 6} y={top + LEADING / 2} />}
      <text
        className={`is-${tone}`}
        x={sign === undefined ? x : left + SIGN_WIDTH}
        y={top + ASCENT}
        textAnchor={anchor}
      >
        {text}
      </text>
    </>
  );
}

/** A filled shape and a line over it. */
const SIGNS = {
  lock: ['M-5.5 -1.5h11v8h-11z', 'M-3 -1.5v-2a3 3 0 0 1 6 0v2'],
  timer: ['', 'M0 -5A5 5 0 1 1 -5 0'],
  client: ['', 'M-2.7 -3a2.7 2.7 0 1 0 5.4 0a2.7 2.7 0 1 0 -5.4 0M-5 6q0 -4 5 -4t5 4'],
  broken: ['M-6 -6h12v12h-12z', 'M-3 -3L3 3M3 -3L-3 3'],
} as const;

export function Sign({ kind, x, y }: Point & { readonly kind: keyof typeof SIGNS }) {
  const [shape, line] = SIGNS[kind];
  return (
    <g className={`sign sign-${kind}`} transform={`translate(${x} ${y})`}>
      {shape !== '' && <path className="sign-shape" d={shape} />}
      <path className="sign-line" d={line} />
    </g>
  );
}
