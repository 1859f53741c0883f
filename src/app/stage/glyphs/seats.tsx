/**
 * Draws a quorum as a row of seats, in which each vote shows its sender. Weighted votes and long rows become
 * a bar with a tick at the threshold.
 */
import type { ReactNode } from 'react';
import { weightOf } from '../../../core/kernel/members.ts';
import { SEATS_HEIGHT } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import { MAX_SEATS, type ShownVotes, seatedVoters } from './votes.ts';

/** The usual and the smallest distance from one seat to the next. */
const PITCH = { usual: 21, min: 16 } as const;
const BAR = { width: 84, height: 6 } as const;

/** `x` is the left end, and `y` the middle of the height. */
interface QuorumProps extends Point {
  readonly votes: ShownVotes;
  readonly width: number;
}

/** The width that the votes take of the room that there is. */
export function quorumWidth(votes: ShownVotes, room: number): number {
  return Math.min(room, hasSeats(votes, room) ? votes.ring.threshold * PITCH.usual : BAR.width);
}

function hasSeats({ ring: { threshold, weights = [] } }: ShownVotes, room: number): boolean {
  return threshold <= MAX_SEATS && threshold * PITCH.min <= room && weights.every((weight) => weight <= 1);
}

export function Quorum(props: QuorumProps): ReactNode {
  const { votes, x, y, width } = props;
  const { ring, colour } = votes;
  if (!hasSeats(votes, width)) return <QuorumBar {...props} replicas={ring.segments.length} />;
  const voters = seatedVoters(ring);
  const pitch = width / ring.threshold;
  return (
    <g data-colour={colour} transform={`translate(${x} ${y})`}>
      {Array.from({ length: ring.threshold }, (_, seat) => {
        const voter = voters[seat];
        const middle = (seat + 0.5) * pitch;
        // A new key makes a new element, so only a vote that has just arrived is animated.
        const key = voter === undefined ? seat : `${ring.label} ${voter}`;
        return (
          <g key={key} className={`vote-seat is-${ring.segments[voter ?? -1] ?? 'none'}`}>
            <circle cx={middle} r={Math.min(pitch, SEATS_HEIGHT) / 2 - 1.25} />
            {voter !== undefined && (
              <text x={middle} y={4.3}>
                {voter}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

/** The whole bar stands for the votes of all replicas. */
export function QuorumBar(props: QuorumProps & { readonly replicas: number }): ReactNode {
  const { votes, x, y, width, replicas } = props;
  const { ring, colour } = votes;
  const total = Math.max(ring.threshold, ring.count, weightOf(ring, [...Array(replicas).keys()]));
  const half = BAR.height / 2;
  return (
    <g className="quorum-bar" data-colour={colour} transform={`translate(${x} ${y - half})`}>
      <rect className="quorum-bar-all" width={width} height={BAR.height} rx={half} />
      <rect className="quorum-bar-held" width={(width * ring.count) / total} height={BAR.height} rx={half} />
      <path d={`M${(width * ring.threshold) / total} -2v${BAR.height + 4}`} />
    </g>
  );
}
