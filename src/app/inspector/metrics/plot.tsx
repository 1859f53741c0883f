/**
 * One series as a plot: D3 computes the positions, React renders. The pointer or the arrow keys select a
 * point, whose values are shown above the plot.
 */

import { curveStepAfter, extent, leastIndex, line, max, scaleLinear } from 'd3';
import { type PointerEvent, useId, useRef, useState } from 'react';
import { formatCount } from '../../format/names.ts';
import { CsvButton } from '../../parts/export/csv-button.tsx';
import { onArrows } from '../../widgets/arrows.ts';
import { Axes } from '../../widgets/axes.tsx';
import { useNamed } from '../../widgets/names.ts';
import { useSize } from '../../widgets/use-size.ts';
import { formatShort, type PlotSeries, seriesTable } from './series.ts';

const HEIGHT = 104;
const LEFT = 40;
const RIGHT = 8;
const TOP = 8;
const BOTTOM = 20;

export function Plot({ series }: { readonly series: PlotSeries }) {
  const named = useNamed();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const [chosen, setChosen] = useState<number | null>(null);
  const title = useId();
  const { points } = series;
  const at = chosen === null ? null : (points[Math.min(chosen, points.length - 1)] ?? null);
  return (
    <figure className="plot" aria-labelledby={title}>
      <figcaption className="ctl-row small-text">
        <strong id={title}>{series.title}</strong>
        <output className="muted flex-fill">{named(at?.words ?? '')}</output>
        <CsvButton name={series.title} data={() => seriesTable(series)} />
      </figcaption>
      <div className="plot-box" ref={box}>
        {points.length === 0 && <p className="hint">There is nothing to plot yet.</p>}
        {points.length > 0 && size !== null && (
          <PlotArea series={series} width={size.width} chosen={chosen} onChoose={setChosen} />
        )}
      </div>
    </figure>
  );
}

interface PlotAreaProps {
  readonly series: PlotSeries;
  readonly width: number;
  readonly chosen: number | null;
  readonly onChoose: (index: number | null) => void;
}

function PlotArea({ series, width, chosen, onChoose }: PlotAreaProps) {
  const { points, title, xName } = series;
  const { x, y } = createScales(series, width);
  const at = chosen === null ? undefined : points[Math.min(chosen, points.length - 1)];
  const onPointer = (event: PointerEvent<SVGSVGElement>) => {
    const left = event.clientX - event.currentTarget.getBoundingClientRect().left;
    onChoose(leastIndex(points, (point) => Math.abs(x(point.x) - left)) ?? null);
  };
  const last = points.length - 1;
  const onKey = onArrows({
    x: (by) => onChoose(Math.min(last, Math.max(0, (chosen ?? (by > 0 ? -1 : last + 1)) + by))),
    ends: (by) => onChoose(by > 0 ? last : 0),
  });
  return (
    // biome-ignore lint/a11y/useSemanticElements: a picture that is walked has no element of its own.
    <svg
      className="plot-area"
      viewBox={`0 0 ${width} ${HEIGHT}`}
      role="group"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: arrow keys walk the points, as the name says.
      tabIndex={0}
      data-arrows
      data-figure={`plot: ${title}`}
      aria-label={`${title}: ${formatCount(points.length, 'point')}; use the arrow keys to read them`}
      onPointerMove={onPointer}
      onPointerLeave={() => onChoose(null)}
      onKeyDown={onKey}
      onBlur={() => onChoose(null)}
    >
      <Axes
        edge={width - 24}
        x={{ scale: x, ticks: 5, label: tickFormatter(xName === 'slot') }}
        y={{ scale: y, ticks: 3, label: tickFormatter(series.whole === true) }}
      />
      <path className={`plot-${series.kind}`} d={seriesPath(series, x, y)} />
      {at !== undefined && <circle className="plot-chosen" cx={x(at.x)} cy={y(at.y)} r="4" />}
      <text className="plot-unit" x={LEFT - 6} y={HEIGHT - 4} textAnchor="end">
        {xName}
      </text>
    </svg>
  );
}

type Scale = (value: number) => number;

function createScales({ points, kind, xName }: PlotSeries, width: number) {
  const [minX = 0, maxX = 1] = extent(points, (point) => point.x);
  const from = xName === 'slot' ? minX - 0.5 : 0;
  const to = xName === 'slot' ? maxX + 0.5 : Math.max(maxX, 1);
  const x = scaleLinear([from, to], [LEFT, width - RIGHT]);
  const top = Math.max(kind === 'steps' ? 1 : 0, max(points, (point) => point.y) ?? 1) || 1;
  const y = scaleLinear([0, top], [HEIGHT - BOTTOM, TOP]).nice(3);
  return { x, y };
}

function seriesPath({ kind, points }: PlotSeries, x: Scale, y: Scale): string {
  if (kind === 'stems') return points.map((point) => `M${x(point.x)} ${y(0)}V${y(point.y)}`).join('');
  // A line of length zero with round ends is a dot, so one path draws any number of dots.
  if (kind === 'dots') return points.map((point) => `M${x(point.x)} ${y(point.y)}h0`).join('');
  return (
    line<PlotSeries['points'][number]>(
      (point) => x(point.x),
      (point) => y(point.y),
    ).curve(curveStepAfter)(points) ?? ''
  );
}

/** Slots and counts have no ticks between whole numbers. */
function tickFormatter(isWhole: boolean) {
  return (tick: number) => (isWhole && !Number.isInteger(tick) ? null : formatShort(tick));
}
