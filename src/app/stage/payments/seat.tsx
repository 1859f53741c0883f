/** A seat for a reply: who has sent it, and what it says. */

import type { ReactNode } from 'react';
import { replicaName } from '../../../core/text/display-names.ts';
import { replicaInitial } from '../../../core/text/initials.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { Box } from '../../widgets/geometry/boxes.ts';
import { TEXT } from '../../widgets/geometry/geometry.ts';
import { useNamed } from '../../widgets/names.ts';
import { estimateWidth } from '../glyphs/lines.ts';
import { type ReplySeat, SEAT } from './reply-seats.ts';
import './seat.css';

interface SeatProps {
  readonly seat: ReplySeat;
  readonly frame: Frame;
  readonly box: Box;
}

export function Seat({ seat: { senders, says, look }, frame: { names }, box }: SeatProps): ReactNode {
  const named = useNamed();
  const width = box.right - box.left;
  const right = width - SEAT.padding;
  const [first = 0] = senders;
  const room = right - SEAT.padding - estimateWidth(says) - 4;
  const hasRoom = estimateWidth(replicaName(first, names)) <= room;
  const sender = hasRoom ? replicaName(first, names) : replicaInitial(first, names);
  return (
    <g className={`reply-seat is-${look}`} transform={`translate(${box.left} ${box.top})`}>
      <rect width={width} height={SEAT.height} rx={5} />
      {senders.length > 0 && (
        <text x={SEAT.padding} y={13.3}>
          {senders.length > 1 ? `${senders.length} ×` : sender}
        </text>
      )}
      <text className="reply-value" x={right} y={13.3}>
        {named(room < TEXT ? says.replace(/\s[A-Z]+$/, '') : says)}
      </text>
    </g>
  );
}
