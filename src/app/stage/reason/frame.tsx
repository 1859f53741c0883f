/** The outline of a bubble with its pointer, and the badge of the replicas that share a bubble. */
import type { ReactNode } from 'react';
import { type Box, boxWithin } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import './reason.css';

const CORNER = 10;
/** Half the width of the pointer where it leaves the outline. */
const POINTER_BASE = 7;
export const BADGE_RADIUS = 7;

interface BubbleFrameProps {
  readonly box: Box;
  /** Where the pointer ends. Null draws none. */
  readonly tip: Point | null;
  /** Their origin is the upper left corner of the box. */
  readonly children: ReactNode;
}

export function BubbleFrame({ box, tip, children }: BubbleFrameProps): ReactNode {
  const { left, top, right, bottom } = box;
  return (
    <g className="reason-bubble">
      <rect
        className="reason-frame"
        x={left}
        y={top}
        width={right - left}
        height={bottom - top}
        rx={CORNER}
      />
      {tip && <path className="reason-pointer" d={pointerPath(box, tip)} />}
      <g transform={`translate(${left} ${top})`}>{children}</g>
    </g>
  );
}

/** The boxes that a bubble and its pointer take. */
export function roomOf(box: Box, tip: Point | null): Box[] {
  if (tip === null) return [box];
  const start = boxWithin(box, tip, 2 * POINTER_BASE, 2 * POINTER_BASE);
  const pointer = {
    left: Math.min(start.left, tip.x),
    top: Math.min(start.top, tip.y),
    right: Math.max(start.right, tip.x),
    bottom: Math.max(start.bottom, tip.y),
  };
  return [box, pointer];
}

/** A wedge from the side that faces the tip. It begins just inside the outline, and so opens it. */
function pointerPath(box: Box, tip: Point): string {
  const beyondX = Math.max(box.left - tip.x, tip.x - box.right);
  const beyondY = Math.max(box.top - tip.y, tip.y - box.bottom);
  const isSideways = beyondX > beyondY;
  const straight = 2 * (CORNER + POINTER_BASE);
  const { left, top, right, bottom } = boxWithin(
    box,
    tip,
    isSideways ? 2 : straight,
    isSideways ? straight : 2,
  );
  const x = (left + right) / 2;
  const y = (top + bottom) / 2;
  return isSideways
    ? `M${x} ${y - POINTER_BASE}L${tip.x} ${tip.y}L${x} ${y + POINTER_BASE}`
    : `M${x - POINTER_BASE} ${y}L${tip.x} ${tip.y}L${x + POINTER_BASE} ${y}`;
}

/** A tiny speech bubble with an equals sign. */
export function SharedBadge({ x, y }: Point): ReactNode {
  return (
    <g className="reason-badge" transform={`translate(${x} ${y})`}>
      <path className="reason-badge-ground" d="M-7 -7H0A7 7 0 1 1 -7 0z" />
      <path d="M-3 -1.7h6M-3 1.7h6" />
    </g>
  );
}
