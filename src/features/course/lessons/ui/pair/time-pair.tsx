/** Two space-time diagrams on one linear time axis, so that the slower run is also the wider one. */

import { group, ticks } from 'd3';
import { memo, type ReactNode, useRef, useSyncExternalStore } from 'react';
import { useValueColours } from '../../../../../app/parts/value-chip.tsx';
import { usePage } from '../../../../../app/store/hooks/use-store.ts';
import { DiagramKey } from '../../../../../app/timeline/diagram-key.tsx';
import { KEY_MARKS } from '../../../../../app/timeline/drawing/key-marks.ts';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { useSize } from '../../../../../app/widgets/use-size.ts';
import type { TimeUs } from '../../../../../core/kernel/ids.ts';
import { inMs } from '../../../../../core/kernel/time-text.ts';
import { formatCount, sentenceCase } from '../../../../../core/text/names.ts';
import type { Pair, TimeComparison, TimedArrow, TimedMark, TimedRun } from '../../model/pair.ts';
import './pair.css';

/**
 * In px: the room for the lanes' names, at the right edge, for a line of text, and for one of its letters.
 */
const [LEFT, RIGHT, LINE, LETTER] = [48, 12, 18, 7.5];
const TICK_ROOM = 90;

interface TimePairProps {
  readonly compared: TimeComparison;
  readonly labels: Pair<string>;
  readonly language?: string | undefined;
}

export function TimePair({ compared: { runs }, labels, language }: TimePairProps): ReactNode {
  const { clock } = usePage();
  const now = useSyncExternalStore(clock.subscribe, clock.time);
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const [other, own] = runs;
  const longest = Math.max(1000, other.duration, own.duration);
  const scale = Math.max(0, width - LEFT - RIGHT) / longest;
  const times = ticks(0, longest, width / TICK_ROOM);
  const kinds = ['message', ...runs.flatMap(({ marks }) => marks.map(({ kind }) => kind))];
  const played =
    now - own.since >= own.duration ? own.duration : Math.max(0, Math.floor((now - own.since) / 1000) * 1000);
  return (
    <div className="run-pair" data-in-view>
      <div className="time-pair" ref={box}>
        <Diagram
          run={other}
          label={labels[0]}
          language={language}
          until={other.duration}
          {...{ scale, times }}
        />
        <Diagram run={own} label={labels[1]} language={language} until={played} {...{ scale, times }} />
        <svg className="time-axis" height={LINE} aria-hidden="true">
          {times.map((time) => (
            <text
              key={time}
              x={Math.min(LEFT + time * scale, width - (inMs(time).length * LETTER) / 2)}
              y={LINE / 2}
            >
              {inMs(time)}
            </text>
          ))}
        </svg>
        <DiagramKey entries={KEY_MARKS.filter(({ kind }) => kinds.includes(kind))} />
      </div>
    </div>
  );
}

interface DiagramProps {
  readonly run: TimedRun;
  readonly label: string;
  readonly language?: string | undefined;
  readonly until: TimeUs;
  /** In px per microsecond. */
  readonly scale: number;
  readonly times: readonly TimeUs[];
}

function Diagram({ run, label, language, until, scale, times }: DiagramProps): ReactNode {
  const named = useNamed();
  const { lanes, arrows, omitted, marks } = run;
  const box = useRef<HTMLDivElement>(null);
  const height = useSize(box)?.height ?? LINE;
  const pitch = (height - LINE) / lanes.length;
  const timeouts = formatCount(marks.filter(({ kind }) => kind === 'timer').length, 'timeout');
  return (
    <figure>
      <figcaption>
        <span lang={language}>{named(label)}</span>: <span className="time-duration">{inMs(until)}</span>
        {omitted > 0 && ` (simplified: ${formatCount(omitted, 'later message')} not drawn)`}
      </figcaption>
      <div className="pair-drawing" ref={box}>
        <svg
          role="img"
          aria-label={named(
            `Space-time diagram with ${formatCount(arrows.length, 'message')} and ${timeouts}.`,
          )}
        >
          <rect
            className="time-span"
            x={LEFT}
            y={LINE}
            width={until * scale}
            height={Math.max(0, height - LINE)}
          />
          <path
            className="time-grid"
            d={times.map((time) => `M${LEFT + time * scale} ${LINE}V${height}`).join('')}
          />
          {lanes.map(
            (name, lane) =>
              lane % Math.ceil(14 / pitch) === 0 && (
                <text key={name} x={LEFT - 5} y={laneY(lane, pitch)} textAnchor="end">
                  {named(name)}
                </text>
              ),
          )}
          {phaseNames(run, scale).map(
            ({ at, name }) =>
              at <= until && (
                <text key={at} x={LEFT + at * scale} y={LINE / 2}>
                  {named(name)}
                </text>
              ),
          )}
          <svg x={LEFT} width={until * scale + 4} aria-hidden="true">
            <Events {...{ run, scale, pitch }} />
          </svg>
        </svg>
      </div>
    </figure>
  );
}

/** It stays the same while the run plays: its box uncovers it. */
const Events = memo(
  ({ run, scale, pitch }: Pick<DiagramProps, 'run' | 'scale'> & { readonly pitch: number }): ReactNode => {
    const colourOf = useValueColours();
    const arrow = ({ lanes, times }: TimedArrow): string => {
      const [dx, dy] = [(times[1] - times[0]) * scale, (lanes[1] - lanes[0]) * pitch];
      const size = Math.min(5, pitch / 6) / (Math.hypot(dx, dy) || 1);
      const [x, y] = [dx * size, dy * size];
      const head = `m0 0l${-x - y / 3} ${x / 3 - y}l${y / 1.5} ${-x / 1.5}z`;
      return `M${times[0] * scale} ${laneY(lanes[0], pitch)}l${dx} ${dy}${head}`;
    };
    const mark = ({ kind, lane, times }: TimedMark): string => {
      const [from, to, y] = [times[0] * scale, times[1] * scale, laneY(lane, pitch)];
      if (kind === 'done') return `M${to - 3} ${y - 3}h6v6h-6z`;
      return kind === 'down' ? `M${from} ${y}H${to}` : `M${from} ${y + 4}H${to}m0 0a2 2 0 1 1 0 -0.1z`;
    };
    return (
      <>
        <path
          className="time-lanes"
          d={run.lanes.map((_, lane) => `M0 ${laneY(lane, pitch)}h${run.duration * scale}`).join('')}
        />
        {[...group(run.arrows, ({ value }) => colourOf(value))].map(([colour, arrows]) => (
          <path key={colour} className="time-arrows" data-colour={colour} d={arrows.map(arrow).join('')} />
        ))}
        {[...group(run.marks, ({ kind }) => kind)].map(([kind, marks]) => (
          <path key={kind} className={`diagram-mark is-${kind}`} d={marks.map(mark).join('')} />
        ))}
      </>
    );
  },
);

function laneY(lane: number, pitch: number): number {
  return LINE + (lane + 0.5) * pitch;
}

/** The type of the messages above the place where they leave, wherever there is room for it. */
function phaseNames({ arrows, duration }: TimedRun, scale: number): readonly { at: TimeUs; name: string }[] {
  const names: { at: TimeUs; name: string }[] = [];
  let free = 0;
  let last: { at: TimeUs; name: string } | undefined;
  for (const {
    type,
    times: [at],
  } of arrows) {
    const name = sentenceCase(type.toLowerCase());
    // The first new type of a moment names it, even if there is no room to say so.
    if (at === last?.at || name === last?.name) continue;
    last = { at, name };
    const end = at * scale + name.length * LETTER;
    if (at * scale < free || end > duration * scale + RIGHT) continue;
    names.push(last);
    free = end + 4;
  }
  return names;
}
