/** How far chance is from the law, magnified: in the plot above it, the ranges are smaller than the dots. */

import { type ScaleLinear, scaleLinear } from 'd3';
import { Axes } from '../../../app/widgets/axes.tsx';
import type { Estimate } from '../model/races.ts';
import { miningWords as words } from '../text/mining.ts';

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

const height = 68;

export function GapPlot({ dots, x }: GapPlotProps) {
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
