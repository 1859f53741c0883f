/** Formulas as lines, and what chance gave as dots. */

import { line, type ScaleLinear, scaleLinear } from 'd3';
import { useRef } from 'react';
import { Axes } from '../../../app/widgets/axes.tsx';
import { useSize } from '../../../app/widgets/use-size.ts';
import type { Estimate } from '../model/races.ts';
import { miningWords, miningWords as words } from '../text/mining.ts';

export interface RaceLine {
  readonly name: string;
  readonly look: 'law' | 'paper' | `follow-${number}`;
  readonly points: readonly (readonly [x: number, y: number])[];
}

interface RacePlotProps {
  readonly title: string;
  /** What the plot shows, for screen readers. A plot with a table needs none. */
  readonly summary?: string;
  readonly xName: string;
  readonly x: readonly [least: number, most: number];
  readonly xText: (x: number) => string;
  readonly lines: readonly RaceLine[];
  readonly dots: readonly Dot[];
  /** Marks the dot at this x. Such a plot is small: its box sets its height, and it magnifies nothing. */
  readonly marked?: number;
}

const height = 68;

const margin = { left: 48, right: 16, top: 12, bottom: 40 };

export function RacePlot({
  title,
  summary = title,
  xName,
  x: range,
  xText,
  lines,
  dots,
  marked,
}: RacePlotProps) {
  const box = useRef<HTMLDivElement>(null);
  const { width, height: room } = useSize(box) ?? { width: 0, height: 0 };
  const isSmall = marked !== undefined;
  const height = isSmall ? room : 220;
  const ticks = height < 160 ? 2 : 4;
  const max = Math.max(...lines.flatMap(({ points }) => points.map(([, y]) => y)));
  const x = scaleLinear(range, [margin.left, width - margin.right]);
  const y = scaleLinear([0, max], [height - margin.bottom, margin.top]).nice(ticks);
  const path = line<readonly [number, number]>(
    ([at]) => x(at),
    ([, value]) => y(value),
  );
  return (
    <figure className={isSmall ? 'race is-small flex-column flex-fill' : 'race'}>
      <figcaption>{isSmall ? <span className="muted">{title}</span> : <b>{title}</b>}</figcaption>
      <div ref={box}>
        {width > 0 && (
          <svg role="img" aria-label={summary} width={width} height={height} data-figure={`plot: ${title}`}>
            <Axes
              x={{ scale: x, ticks: Math.min(12, width / 64), label: xText }}
              y={{ scale: y, ticks, label: (tick) => `${Math.round(100 * tick)} %` }}
              xName={xName}
            />
            {lines.map(({ name, look, points }) => (
              <path key={name} className={`race-line is-${look}`} d={path(points) ?? ''} />
            ))}
            {dots.map(({ x: at, estimate: { share, low, high }, law }) => (
              <g key={`${at} ${share}`} className="race-dot">
                <title>{miningWords.dot(share, low, high, law)}</title>
                <circle cx={x(at)} cy={y(share)} r={isSmall ? 2.5 : 4} />
                {at === marked && <circle className="is-marked" cx={x(at)} cy={y(share)} r="7" />}
              </g>
            ))}
          </svg>
        )}
        {!isSmall && <p className="hint">{miningWords.gap}</p>}
        {width > 0 && !isSmall && <GapPlot dots={dots} x={x} />}
      </div>
    </figure>
  );
}

export interface Dot {
  readonly x: number;
  readonly estimate: Estimate;
  readonly law: number;
  /** In pixels, so that ranges at the same place stand beside each other. */
  readonly shift?: number;
}

interface GapPlotProps {
  readonly dots: readonly Dot[];
  /** The scale of the plot above. */
  readonly x: ScaleLinear<number, number>;
}

/** How far chance is from the law, magnified: in the plot above it, the ranges are smaller than the dots. */
function GapPlot({ dots, x }: GapPlotProps) {
  const [left = 0, width = 0] = x.range();
  const gaps = dots.flatMap(({ estimate: { low, high }, law }) => [law - low, high - law]);
  const max = Math.ceil(200 * Math.max(0.001, ...gaps)) / 200;
  const y = scaleLinear([-max, max], [height - 8, 8]);
  return (
    <svg role="img" aria-label={words.gap} width={width} height={height}>
      <Axes
        x={{ scale: x, ticks: [], label: String }}
        y={{ scale: y, ticks: [-max, 0, max], label: (tick) => words.gapOf(100 * tick) }}
      />
      <path className="race-line" d={`M${left} ${y(0)}H${width}`} />
      {dots.map(({ x: at, estimate: { share, low, high }, law, shift = 0 }) => (
        <g key={`${at} ${shift}`} className="race-dot" transform={`translate(${x(at) + shift})`}>
          <title>{words.dot(share, low, high, law)}</title>
          <path d={`M-3 ${y(low - law)}h6m-3 0V${y(high - law)}m-3 0h6`} />
          <circle cy={y(share - law)} r="2" />
        </g>
      ))}
    </svg>
  );
}
