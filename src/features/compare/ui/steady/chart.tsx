/** Throughput or latency against the replicas or the clients, with one line for each protocol. */
import { type ScaleLinear, scaleLinear } from 'd3';
import { type ReactNode, useRef } from 'react';
import { Axes } from '../../../../app/widgets/axes.tsx';
import { useSize } from '../../../../app/widgets/use-size.ts';
import type { AxisName } from '../../model/steady/load.ts';
import type { Point, Throughput } from '../../model/steady/point.ts';
import { timeText } from '../../text/compare.ts';
import { failureLabels, pointWords, rateText, steadyWords } from '../../text/steady.ts';
import './steady.css';

interface ChartProps {
  readonly measure: keyof typeof measures;
  readonly axis: AxisName;
  readonly steps: readonly number[];
  readonly selected?: number | undefined;
  readonly protocols: readonly string[];
  readonly points: readonly Point[];
  /** The address of a point's run. Absent in a lesson. */
  readonly linkTo?: (point: Point) => string;
}

type Scale = ScaleLinear<number, number>;

const measures = {
  rate: { read: ({ rate }: Throughput) => rate, text: rateText, tick: String },
  latency: {
    read: ({ meanLatency }: Throughput) => meanLatency,
    text: timeText,
    tick: (time: number) => `${time / 1e6} s`,
  },
} as const;

/** In em. The names stand on the right. */
const MARGIN = { left: 2.8, right: 9, top: 0.8, bottom: 2.7 };
/** In em: the room beside the outer steps, and the height of a name. */
const INSET = 1;
const LINE = 1.2;

export function Chart(props: ChartProps): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const em = box.current ? Number(getComputedStyle(box.current).fontSize.replace('px', '')) : 0;
  const failures = new Set(props.points.flatMap(({ outcome }) => (outcome === 'steady' ? [] : outcome)));
  return (
    <figure className="steady-chart flex-column">
      <figcaption className="flex-row">
        <b>{steadyWords[props.measure]}</b>
        {props.linkTo && props.measure === 'rate' && <span className="hint">{steadyWords.opens}</span>}
      </figcaption>
      <div ref={box}>{size && <Plot {...props} width={size.width} height={size.height} em={em} />}</div>
      {failures.size > 0 && (
        <p className="hint">
          × {steadyWords.noRate} {[...failures].map((failure) => failureLabels[failure]).join(', ')}
        </p>
      )}
    </figure>
  );
}

interface PlotProps extends ChartProps {
  readonly width: number;
  readonly height: number;
  readonly em: number;
}

function Plot(props: PlotProps): ReactNode {
  const { measure, axis, steps, selected, protocols, points, linkTo, width, height, em } = props;
  const { read, text, tick } = measures[measure];
  // The clients double from step to step.
  const position = axis === 'clients' ? Math.log2 : Number;
  const ticks = steps.map((step) => position(step));
  const right = width - MARGIN.right * em;
  const x = scaleLinear(
    [Math.min(...ticks), Math.max(...ticks)],
    [(MARGIN.left + INSET) * em, right - INSET * em],
  );
  const outer = [MARGIN.left * em, right];
  const wide = scaleLinear(outer.map(x.invert), outer);
  const highest = Math.max(0, ...points.map(({ throughput }) => (throughput ? read(throughput) : 0)));
  const y = scaleLinear([0, highest || 1], [height - MARGIN.bottom * em, MARGIN.top * em]).nice(5);
  const lines = protocols.map((id) => points.filter(({ protocol }) => protocol.id === id));
  const ends = lines.map((line) => line.findLast(({ throughput }) => throughput) ?? line.at(-1));
  const nameHeights = spreadNames(
    ends.map((end) => (end?.throughput ? read(end.throughput) : 0)),
    y,
    LINE * em,
  );
  const place = ({ load, throughput }: Point, index: number): readonly [number, number] => {
    const left = x(position(load[axis]));
    // Runs without a rate stand side by side on the axis.
    return throughput
      ? [left, y(read(throughput))]
      : [left + (index - (lines.length - 1) / 2) * 0.8 * em, y(0)];
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a drawing with links is a group, and no fieldset.
    <svg width={width} height={height} role="group" aria-label={steadyWords[measure]}>
      {selected !== undefined && (
        <rect
          className="steady-selected"
          x={x(position(selected)) - 0.9 * em}
          width={1.8 * em}
          height={y(0) + 1.6 * em}
          rx={6}
        />
      )}
      <Axes
        x={{ scale: wide, ticks, label: (at) => `${steps[ticks.indexOf(at)]}` }}
        y={{ scale: y, ticks: height < 18 * em ? 3 : 5, label: (at) => (highest > 0 ? tick(at) : null) }}
        xName={axis}
        below={1.2 * em}
      />
      {lines.map((line, index) => {
        const path = line.map((point, at) => {
          if (!point.throughput) return '';
          return `${line[at - 1]?.throughput ? 'L' : 'M'}${place(point, index)}`;
        });
        return (
          <g key={protocols[index]} className="steady-line" data-series={index}>
            <path d={path.join('')} />
            {line.map((point) => (
              <Mark key={point.load[axis]} point={point} at={place(point, index)} href={linkTo?.(point)} />
            ))}
          </g>
        );
      })}
      {ends.map(
        (end, index) =>
          end && (
            <text
              key={end.protocol.id}
              className="steady-name"
              data-series={index}
              x={x(position(end.load[axis])) + 1.6 * em}
              y={nameHeights[index]}
              dy="0.35em"
            >
              {end.protocol.title} {end.throughput && text(read(end.throughput))}
              {end.throughput && end.handicap && '*'}
            </text>
          ),
      )}
    </svg>
  );
}

interface MarkProps {
  readonly point: Point;
  readonly at: readonly [number, number];
  readonly href: string | undefined;
}

function Mark({ point, at, href }: MarkProps): ReactNode {
  const words = pointWords(point);
  const mark = (
    <g transform={`translate(${at})`}>
      <title>{words}</title>
      <circle className="steady-target" r={12} />
      {point.throughput ? <circle r="0.38em" /> : <path d="M-4 -4L4 4M-4 4L4 -4" />}
    </g>
  );
  return href === undefined ? (
    mark
  ) : (
    <a href={href} aria-label={words}>
      {mark}
    </a>
  );
}

/** Each name stands at the height of its value, or as much higher as the names below it require. */
function spreadNames(values: readonly number[], y: Scale, gap: number): readonly number[] {
  const rising = [...values.entries()].sort(([, a], [, b]) => a - b);
  const heights: number[] = [];
  let free = Number.POSITIVE_INFINITY;
  for (const [rank, [index, value]] of rising.entries()) {
    const roomAbove = gap * (values.length - rank - 0.5);
    free = Math.min(free - gap, Math.max(y(value), roomAbove));
    heights[index] = free;
  }
  return heights;
}
