/** The figure Time: a run of PBFT, with its messages, timers and decisions before and after GST. */

import { type PointerEvent, type ReactNode, useState } from 'react';
import { useAsk } from '../../../../app/store/hooks/use-ask.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { Alert } from '../../../../app/widgets/alert.tsx';
import { Checkbox } from '../../../../app/widgets/fields/checkbox.tsx';
import { endpointName, formatCount, groupDigits } from '../../../../core/text/names.ts';
import {
  DELTA_MS,
  END_MS,
  NEEDED_MS,
  RUNNING,
  type TimeRun,
  type TimeValues,
  timeScenario,
} from '../../script/model/figures/time.ts';
import { describeTimeRun } from '../text/time.ts';
import { figureCalls } from './calls.ts';
import {
  Drawing,
  type DrawingBox,
  FigureRow,
  Outcome,
  type RunFigureProps,
  Slider,
  useParts,
  WatchButton,
} from './parts.tsx';

export function Time({ onWatch, isInLesson, ...controls }: RunFigureProps<TimeValues>) {
  const { values, onChange } = controls;
  const scenario = timeScenario(values);
  const { value: run, problem, loading } = useTimeRun(values);
  // If a lesson plays this very run, the figure shows it up to the playhead.
  const now = useUi(({ info, frame }) =>
    isInLesson && frame && info?.scenario.id === scenario.id ? frame.at / 1000 : END_MS,
  );
  if (problem !== null) return <Alert text={problem} />;
  const isLucky = run && !run.values.doubling && run.values.timeout < NEEDED_MS && run.decisions.length > 0;
  // With a later GST, the labels of the two periods need the whole axis.
  const isCropped = isInLesson && !controls.isChanged && values.gst === 0;
  const end = run && isCropped ? croppedEnd(run) : END_MS;
  return (
    <div className="fig-time flex-column" aria-busy={loading}>
      <FigureRow title="Messages and timers">
        <Drawing label={run ? describeTimeRun(run, now) : 'The run is being computed.'}>
          {(box) => (
            <>
              <Periods axes={layOutAxes(box, end)} gst={values.gst} onGst={(gst) => onChange({ gst })} />
              {run && <Events axes={layOutAxes(box, end)} run={run} now={now} />}
              <Deadline axes={layOutAxes(box, end)} gst={values.gst} />
            </>
          )}
        </Drawing>
        <p className="fig-legend flex-row muted">
          <span>╱ message</span>{' '}
          <span>
            <b aria-hidden="true">▬</b> timer
          </span>{' '}
          <span>✕ timeout</span> <span>✓ decision</span>
          <span>
            {isLucky ? 'The leader can wait because it has no timer' : scenario.title}. Voting takes 2Δ ={' '}
            {NEEDED_MS} ms.
          </span>
          {!isInLesson && <WatchButton label="Watch this run" onClick={() => onWatch(scenario)} />}
        </p>
      </FigureRow>
      <FigureRow title="Try other timings">
        <TimeControls isInLesson={isInLesson} {...controls} />
        <div className="fig-outcomes" role="status">
          {run && (
            <Outcome
              part="safety"
              holds={run.isSafe}
              reason={run.isSafe ? 'There is no fork.' : 'The run forks.'}
            />
          )}
          {run && <Outcome part="liveness" {...describeLiveness(run, now)} />}
        </div>
      </FigureRow>
    </div>
  );
}

function TimeControls({ isInLesson, ...controls }: Omit<RunFigureProps<TimeValues>, 'onWatch'>): ReactNode {
  const { values, onChange } = controls;
  return (
    <div className="fig-controls flex-line">
      <Slider name="gst" label="GST" unit="ms" {...controls} />
      <Slider name="timeout" label={values.doubling ? 'first timeout' : 'timeout'} unit="ms" {...controls} />
      {!isInLesson && (
        <Checkbox
          label="Timeouts double"
          checked={values.doubling === 1}
          onChange={() => onChange({ doubling: 1 - values.doubling })}
        />
      )}
    </div>
  );
}

/** Asks for one run at a time, so that dragging does not fill the engine's queue. */
function useTimeRun(values: TimeValues) {
  const [asked, setAsked] = useState(values);
  const answer = useAsk(JSON.stringify(asked), (engine) => figureCalls(engine).timeFigure(asked));
  if (!answer.loading && asked !== values) setAsked(values);
  return answer;
}

function describeLiveness({ decisions, timers, values }: TimeRun, now: number) {
  const { gst } = values;
  const at = decisions[0]?.at ?? Number.POSITIVE_INFINITY;
  if (at <= now) {
    const distance = `${Math.floor(Math.abs(at - gst))} ms ${at < gst ? 'before' : 'after'}`;
    return { holds: true, reason: `A replica decides ${distance} GST.` };
  }
  const expired = timers.filter(({ hasExpired, to }) => hasExpired && to <= now);
  // A lesson's playhead rests on the last event, which comes a little before the end.
  const isOver = now > END_MS - DELTA_MS;
  const when = expired.length === 0 ? 'yet' : `after ${formatCount(expired.length, 'timeout')}`;
  return { holds: isOver ? false : null, reason: `Nothing has been decided ${when}.` };
}

/** The first whole second after the run's last event, so that a short run fills its axis. */
function croppedEnd({ messages, timers }: TimeRun): number {
  const last = Math.max(0, ...[...messages, ...timers].map(({ to }) => to));
  return Math.min(END_MS, 1000 * Math.ceil((last + DELTA_MS) / 1000));
}

function layOutAxes(box: DrawingBox, end: number) {
  const em = Math.min(box.em, Math.max(12, box.width / 80));
  const [left, right, top, bottom] = [2.2 * em, box.width - 1.2 * em, 1.7 * em, box.height - 1.5 * em];
  const x = (ms: number): number => left + ((right - left) * ms) / end;
  const y = (replica: number): number => top + ((bottom - top) * (replica + 0.5)) / RUNNING.length;
  return { x, y, em, left, right, top, bottom, end };
}

type Axes = ReturnType<typeof layOutAxes>;

interface PeriodsProps {
  readonly axes: Axes;
  readonly gst: number;
  readonly onGst: (ms: number) => void;
}

function Periods({ axes: { x, y, em, left, right, top, bottom, end }, gst, onGst }: PeriodsProps) {
  const parts = useParts();
  const drag = ({ currentTarget: handle, pointerId, clientX }: PointerEvent<SVGGElement>) => {
    const origin = (handle.ownerSVGElement?.getBoundingClientRect().left ?? 0) + left;
    if (handle.hasPointerCapture(pointerId)) onGst((end * (clientX - origin)) / (right - left));
  };
  return (
    <g fontSize={em}>
      <g {...parts('before GST')}>
        <rect className="fig-unstable" x={left} y={top} width={x(gst) - left} height={bottom - top} />
        {x(gst) > 8 * em && (
          <text x={x(gst) - 2.2 * em} y={top / 2} textAnchor="end">
            any delay
          </text>
        )}
      </g>
      <g {...parts('after GST')}>
        <rect className="fig-stable" x={x(gst)} y={top} width={right - x(gst)} height={bottom - top} />
        <text x={x(gst) + 2.2 * em} y={top / 2}>
          delays of at most Δ = {DELTA_MS} ms
        </text>
      </g>
      {RUNNING.map((replica) => (
        <g key={replica}>
          <path className="fig-lane" d={`M${left} ${y(replica)}H${right}`} />
          <text y={y(replica)}>{endpointName(replica)}</text>
        </g>
      ))}
      {[...Array(end / 1000 + 1).keys()].map((second) => (
        <text
          key={second}
          className="fig-tick"
          x={x(1000 * second)}
          y={bottom + 0.8 * em}
          textAnchor="middle"
        >
          {second} s
        </text>
      ))}
      <g
        className="fig-gst"
        transform={`translate(${x(gst)})`}
        onPointerDown={({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId)}
        onPointerMove={drag}
      >
        <rect x={-em} width={2 * em} height={bottom} opacity={0} />
        <rect x={-1} width={2} height={bottom} />
        <rect x={-1.7 * em} width={3.4 * em} height={top} rx={4} />
        <text y={top / 2} textAnchor="middle">
          GST
        </text>
      </g>
    </g>
  );
}

/** The example message leaves this long before GST, in ms. */
const EARLY_MS = 400;

/** A message that is sent before GST, and the time by which it must arrive. Each is drawn only in focus. */
function Deadline({ axes: { x, y, em, top, bottom }, gst }: Omit<PeriodsProps, 'onGst'>): ReactNode {
  const parts = useParts();
  const hasMessage = parts('early message')['aria-current'] === true;
  const hasDeadline = parts('deadline')['aria-current'] === true;
  const sent = Math.max(0, gst - EARLY_MS);
  const due = gst + DELTA_MS;
  const arrival = hasDeadline ? due : gst;
  // The message would reach the next lane at the deadline.
  const lane = (arrival - sent) / (due - sent);
  return (
    <g className="fig-deadline" pointerEvents="none" fontSize={em}>
      {hasMessage && (
        <g {...parts('early message')}>
          <path d={`M${x(sent)} ${y(0)}L${x(arrival)} ${y(lane)}`} />
          <circle cx={x(sent)} cy={y(0)} r={0.35 * em} />
          <text x={x(sent) + em} y={y(0) - em} textAnchor="end">
            sent at {groupDigits(sent)} ms
          </text>
        </g>
      )}
      {hasDeadline && (
        <g {...parts('deadline')}>
          <path d={`M${x(due)} ${top}V${bottom}`} strokeDasharray="6 4" />
          <text x={x(due) + 0.5 * em} y={y(1) - em}>
            GST + Δ = {groupDigits(due)} ms
          </text>
        </g>
      )}
    </g>
  );
}

interface EventsProps {
  readonly axes: Axes;
  readonly run: TimeRun;
  readonly now: number;
}

function Events({ axes: { x, y, em }, run, now }: EventsProps) {
  const parts = useParts();
  const size = Math.min(0.4 * em, x(DELTA_MS / 2) - x(0));
  const timers = run.timers.filter(({ from }) => from < now);
  const lines = run.messages
    .filter(({ from }) => from < now)
    .map(({ replica, receiver, from, to }) => {
      const end = Math.min(to, now);
      const lane = replica + ((receiver - replica) * (end - from)) / (to - from);
      return `M${x(from)} ${y(replica)}L${x(end)} ${y(lane)}`;
    });
  const bars = timers.map(({ replica, from, to }) => `M${x(from) + 1} ${y(replica)}H${x(Math.min(to, now))}`);
  const cross = `m${-size} ${-size}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`;
  const crosses = timers
    .filter(({ hasExpired, to }) => hasExpired && to <= now)
    .map(({ replica, to }) => `M${x(to)} ${y(replica)}${cross}`);
  return (
    <g pointerEvents="none" fontSize={em}>
      <g {...parts('messages')}>
        <path className="fig-messages" d={lines.join('')} />
      </g>
      <g {...parts('timeouts')}>
        <path className="fig-timers" d={bars.join('')} />
        <path className="fig-timeouts" d={crosses.join('')} />
      </g>
      {run.decisions
        .filter(({ at }) => at <= now)
        .map(({ replica, slot, at }) => (
          <g
            key={`${replica} ${slot}`}
            className="fig-decision"
            transform={`translate(${x(at)} ${y(replica)}) scale(${em})`}
            {...parts('decisions')}
          >
            <circle r={0.85} />
            <path d="M-.4 0L-.1 .3L.4 -.3" />
          </g>
        ))}
    </g>
  );
}
