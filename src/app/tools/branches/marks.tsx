/** The marks on each of two stages at the replicas and clients that differ. */

import { useMemo, useRef } from 'react';
import type { Endpoint } from '../../../core/kernel/ids.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { useClientSides } from '../../stage/stage.tsx';
import type { Point } from '../../widgets/geometry/curve.ts';
import { endpointPosition, type Layout, stageLayout } from '../../widgets/geometry/geometry.ts';
import { MATRIX_FROM } from '../../widgets/geometry/level.ts';
import { useNamed } from '../../widgets/names.ts';
import { useSize } from '../../widgets/use-size.ts';
import type { SeatDifference } from './differing.ts';

interface MarksProps {
  readonly frame: Frame;
  readonly differing: readonly SeatDifference[];
  /** The place of the difference that the header describes. */
  readonly focus: Endpoint | null;
}

/** An unequal sign at every replica or client that differs. The sign of the current difference is filled. */
export function Marks({ frame, differing, focus }: MarksProps) {
  const named = useNamed();
  // A list of rules takes room from the stage, so the marks measure the stage and not their own box.
  const stage = useRef<Element | null>(null);
  const findStage = (box: HTMLElement | null): void => {
    stage.current = box?.parentElement?.querySelector('.stage') ?? null;
  };
  const size = useSize(stage);
  const seats = new Set([...differing.map(({ seat }) => seat), ...(focus === null ? [] : [focus])]);
  const replicas = frame.replicas.length;
  const clients = frame.clients.length;
  const usualLayout = useMemo(
    () => (size === null ? null : stageLayout(replicas, clients, size.width, size.height)),
    [size, replicas, clients],
  );
  const layout = useClientSides(frame, usualLayout);
  const drawn = layout !== null && replicas < MATRIX_FROM;
  return (
    <div className="pair-marks" ref={findStage} style={{ height: size?.height }}>
      {drawn && (
        <svg
          viewBox={`0 0 ${layout.width} ${layout.height}`}
          role="img"
          aria-label={named(differingWords(differing))}
        >
          {[...seats].map((seat) => {
            const { x, y } = markPlace(layout, seat);
            return (
              <g
                key={seat}
                className={seat === focus ? 'unequal is-focus' : 'unequal'}
                transform={`translate(${x} ${y})`}
              >
                <circle r="10" />
                <path d="M-5 -2.5H5M-5 2.5H5M3 -6L-3 6" />
              </g>
            );
          })}
        </svg>
      )}
    </div>
  );
}

/** The outer rim, clear of links and of the words beside the glyph. */
function markPlace(layout: Layout, seat: Endpoint): Point {
  const { x, y } = endpointPosition(layout, seat);
  // A client stands at the left edge, below its words.
  if (typeof seat !== 'number') return { x: x + layout.clientRadius + 10, y };
  const outward = (360 * seat) / layout.replicas.length;
  const turn = outward < 20 ? -45 : outward > 160 ? 45 - Math.max(0, outward - 180) : 55;
  const angle = ((outward + turn) * Math.PI) / 180;
  const reach = layout.level.glyph / 2 + 6;
  return { x: x + reach * Math.sin(angle), y: y - reach * Math.cos(angle) };
}

function differingWords(differing: readonly SeatDifference[]): string {
  if (differing.length === 0) return 'Nobody differs at this moment';
  return `Differs at this moment: ${differing.map(({ words }) => words).join('; ')}`;
}
