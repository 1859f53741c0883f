/** The debugger's layer of the diagram: a dot wherever code ran, the chosen step, and the trail. */
import type { ReactNode } from 'react';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import type { StageReplay } from '../../model/judgement.ts';
import type { ShownStep } from '../../model/recording.ts';
import type { RunDebugger } from '../debugger/use-debugger.ts';
import type { ReplayLayout } from './layout.ts';

type Place = Pick<ShownStep, 'at' | 'replica'>;

function placeKey({ at, replica }: Place): string {
  return `${at} ${replica}`;
}

/**
 * Several steps may share a dot. The first click takes the most telling one, and each further one the next.
 */
export function findStepNear(
  { recording, replay, step, isStepping }: RunDebugger,
  { x, y }: ReplayLayout,
  point: { readonly x: number; readonly y: number },
): ShownStep | undefined {
  const end = replay?.end ?? 0;
  const distance = ({ at, replica }: Place): number =>
    Math.hypot(x(Math.min(at, end)) - point.x, y(replica) - point.y);
  const steps = recording?.steps ?? [];
  const least = Math.min(...steps.map(distance));
  const near = steps.filter((other) => distance(other) === least);
  if (isStepping && step && near.includes(step)) return near[(near.indexOf(step) + 1) % near.length];
  const inTrail = near.find(({ event }) => replay?.trail.some((entry) => entry.event === event));
  return inTrail ?? near.find(({ acts }) => acts) ?? near[0];
}

interface StepMarksProps {
  readonly debug: RunDebugger;
  readonly replay: StageReplay;
  readonly layout: ReplayLayout;
  /** The steps in which the chosen line ran. */
  readonly found: readonly ShownStep[];
}

export function StepMarks({ debug, replay, layout: { x, y }, found }: StepMarksProps): ReactNode {
  const { recording, step, isStepping, now } = debug;
  const { trail, end, fatal } = replay;
  const move = ({ at, replica }: Place): string => `translate(${x(Math.min(at, end))} ${y(replica)})`;
  const dots = groupBy(recording?.steps.filter(({ at }) => at <= end) ?? [], placeKey);
  const clocks = new Set(
    replay.marks.filter(({ kind, at }) => kind === 'timeout' && (isStepping || at <= now)).map(placeKey),
  );
  const reached = trail.filter(({ at }) => isStepping || at <= now);
  return (
    <>
      {[...dots].map(([key, steps]) => (
        <circle
          key={key}
          className="replay-dot"
          transform={move(steps[0])}
          data-found={steps.some((other) => found.includes(other))}
          r={3}
          fillOpacity={clocks.has(key) ? 0 : 1}
        />
      ))}
      {isStepping && step && <circle className="replay-chosen" transform={move(step)} r={11} />}
      {[...new Map(reached.map((entry) => [placeKey(entry), entry]))].map(([key, entry]) => (
        <g
          key={key}
          className="replay-trail"
          transform={move(entry)}
          data-cause={fatal?.isCause && entry === trail.at(-1)}
        >
          <title>{entry.text}</title>
          <circle r={8} />
          <text>{trail.indexOf(entry) + 1}</text>
        </g>
      ))}
    </>
  );
}
