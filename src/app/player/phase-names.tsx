/** The phases below the slider. Each has a tick. A narrow bar names the current one, and others that fit. */

import { Fragment, type ReactNode, useRef } from 'react';
import type { Phase } from '../../session/outline/phases.ts';
import { MIN_FONT, textWidth } from '../board/parts/measure.ts';
import { useNamed } from '../widgets/names.ts';
import { useSize } from '../widgets/use-size.ts';
import { TRACK, type TrackScale } from './track-scale.ts';

export interface BarPhase extends Phase {
  /** Where a click on the name leads. Absent: to the beginning of the phase. */
  readonly goal?: number;
}

interface PhaseNamesProps {
  readonly phases: readonly BarPhase[];
  readonly current: BarPhase | undefined;
  readonly scale: TrackScale;
  readonly onSeek: (position: number) => void;
}

/** The smallest button and the smallest distance between two, in px. */
const MIN_WIDTH = 24;
const GAP = 4;

export function PhaseNames({ phases, current, scale, onSeek }: PhaseNamesProps): ReactNode {
  const named = useNamed();
  const row = useRef<HTMLDivElement>(null);
  const size = useSize(row);
  const room = size?.width ?? 0;
  // The style sheet makes the row twice as high as its letters.
  const font = Math.max(MIN_FONT, (size?.height ?? 0) / 2);
  const labels = phases.map((phase) => {
    const tick = (room * scale.toTrack(phase.from)) / TRACK;
    const width = Math.max(MIN_WIDTH, textWidth(phase.name, font, true));
    const left = Math.min(tick, room - width);
    return { phase, tick, left, right: left + width + GAP };
  });
  const shown = labels.filter(({ phase, left }) => phase === current && left >= 0);
  for (const label of labels) {
    const isFree = shown.every(({ left, right }) => label.left >= right || label.right <= left);
    if (isFree && label.tick - label.left < 2 * GAP) shown.push(label);
  }
  return (
    <div className="player-phases" ref={row}>
      {labels.map((label) => (
        <Fragment key={label.phase.from}>
          <i style={{ left: label.tick }} />
          {shown.includes(label) && (
            <button
              type="button"
              className="bare"
              style={{ left: label.left }}
              aria-current={label.phase === current ? 'step' : undefined}
              onClick={() => onSeek(label.phase.goal ?? label.phase.from)}
            >
              {named(label.phase.name)}
            </button>
          )}
        </Fragment>
      ))}
    </div>
  );
}
