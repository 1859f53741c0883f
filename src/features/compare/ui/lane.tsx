/** The measured payment along the time axis. A bar is as high as the messages on their way. */
import { memo, type ReactNode, useRef } from 'react';
import { type Size, useSize } from '../../../app/widgets/use-size.ts';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import {
  findSuccessor,
  mergePhases,
  phasesWithin,
  type ReplayPhase,
  type RunReplay,
} from '../model/replay.ts';
import type { ComparedRun } from '../model/result.ts';
import { compareWords, laneWords } from '../text/compare.ts';
import '../../../app/widgets/marks.css';

interface LaneProps {
  readonly run: ComparedRun;
  readonly replay: RunReplay;
  readonly end: TimeUs;
  /** The messages of the highest bar of all lanes. */
  readonly most: number;
}

/** In px: the line of the names, that of the numbers, the lowest bar, and the width of a letter. */
const [NAMES, NUMBERS, LOWEST, LETTER] = [15, 14, 3, 7.4];

export const Lane = memo(function Lane({ run, replay, end, most }: LaneProps) {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(box) ?? { width: 0, height: NAMES };
  const base = height - NAMES;
  // A reader may set a wider spacing. That resizes the lane, so it is read again.
  const style = box.current && getComputedStyle(box.current);
  const [font, spacing] = [style?.fontSize, style?.letterSpacing].map((size) => Number(size?.slice(0, -2)));
  const letter = (LETTER * (font || 12)) / 12 + (spacing || 0);
  const x = (time: TimeUs): number => (width * Math.min(time, end)) / end;
  const high = (messages: number): number => Math.max(LOWEST, ((base - NUMBERS) * messages) / most);
  const { span } = run;
  const length = span.to - span.from;
  const phases = phasesWithin(replay, span).filter(({ from }) => from < end);
  const successor = run.script.fault === 'none' ? undefined : findSuccessor(replay, run.victim, span);
  const takeover = (successor?.at ?? span.to) - span.from;
  const paid = compareWords.paid(length).find((text) => x(length) + 7 + letter * text.length < width);
  return (
    <div ref={box} className="compare-lane">
      <svg width={width} height={height} role="img" aria-label={laneWords(mergePhases(phases))}>
        <path className="compare-base" d={`M0 ${base}H${x(length)}`} />
        {phases.map((phase) => (
          <g key={phase.from} transform={`translate(${x(phase.from)} ${base})`}>
            <Bar
              phase={phase}
              hasCount={successor === undefined}
              hues={replay.hues}
              width={x(phase.to) - x(phase.from)}
              height={high(phase.messages)}
            />
          </g>
        ))}
        {placeNames(phases, replay.hues, x, letter).map(({ name, left, right }) => (
          <text key={`${left} ${name}`} transform={`translate(${(left + right) / 2} ${height - 2})`}>
            {wrapName(name, Math.floor((right - left - 2) / letter))}
          </text>
        ))}
        {successor && takeover < end && (
          <g className="compare-successor" transform={`translate(${x(takeover)})`}>
            <path d={`M0 0V${base}`} />
            <text x={-4} y="0.9em">
              {compareWords.leads(successor.leader).find((text) => letter * text.length < x(takeover))}
            </text>
          </g>
        )}
        {run.ending === 'answered' && (
          <g className="compare-answer" transform={`translate(${x(length)} ${base})`}>
            <path d="M0 0V-16" />
            <circle cy={-16} r={4} />
            <text x={7} y={-12}>
              {paid}
            </text>
          </g>
        )}
      </svg>
    </div>
  );
});

interface BarProps extends Size, Pick<RunReplay, 'hues'> {
  readonly phase: ReplayPhase;
  /** False leaves the line above the bars to the new leader's name. */
  readonly hasCount: boolean;
}

function Bar({ phase: { parts, messages }, hues, hasCount, width, height }: BarProps) {
  const text = hasCount && messages > 0 && LETTER * (`${messages}`.length + 3) < width && `${messages}`;
  let top = 0;
  return (
    <>
      {parts.map(([part, count]) => {
        const share = (height * count) / messages;
        top -= share;
        const hue = `hue-${hues[part] ?? 'neutral'}`;
        return (
          <rect
            key={part}
            className={hue}
            y={top}
            rx={text ? 4 : 1}
            width={text ? width - 2 : width}
            height={share}
          />
        );
      })}
      {text && (
        <text x={width / 2} y={-height - 3}>
          {text}
        </text>
      )}
    </>
  );
}

/** A name has the width of its bar. That of the first view change takes what it needs from its neighbours. */
function placeNames(
  phases: readonly ReplayPhase[],
  hues: RunReplay['hues'],
  x: (time: TimeUs) => number,
  letter: number,
) {
  const names = mergePhases(phases).map(({ from, to, type }) => ({
    name: type ?? compareWords.waits,
    left: x(from),
    right: x(to),
  }));
  const change = names.find(({ name }) => hues[name] === 'change');
  if (change === undefined) return names;
  const width = letter * (change.name.length + 2);
  const left = Math.max(0, (change.left + change.right - width) / 2);
  const right = left + width;
  const placed = names.map((other) => {
    if (other === change) return { ...change, left, right };
    if (other.left < change.left) return { ...other, right: Math.min(other.right, left) };
    return { ...other, left: Math.max(other.left, right) };
  });
  return placed.filter((name) => name.left < name.right);
}

/** A long name breaks after its hyphen. It is left out if it still does not fit. */
function wrapName(name: string, room: number): ReactNode {
  if (name.length <= room) return name;
  const first = name.slice(0, name.indexOf('-') + 1);
  const second = name.slice(first.length);
  if (Math.max(first.length, second.length) > room) return null;
  return (
    <>
      {first}
      <tspan x={0} dy="1.1em">
        {second}
      </tspan>
    </>
  );
}
