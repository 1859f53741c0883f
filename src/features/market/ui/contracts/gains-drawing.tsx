/** The drawing itself, as large as its place. Straight lines between the ledger's own points are exact. */

import { format, line, type ScaleLinear, scaleLinear } from 'd3';
import { Axes } from '../../../../app/widgets/axes.tsx';
import type { Size } from '../../../../app/widgets/use-size.ts';
import type { IntRange } from '../../model/contracts/expression.ts';
import { type ContractAnalysis, dollars, type Secured } from './analysis.ts';

const step = 28;
const high = 20;
const coverHeight: number = step + high;

/** Narrower pieces have no room for their words. */
const minWidthForWords = 96;

export const margins = { left: 68, right: 76 } as const;
const top = 20;
/** The room for the axis, above the bars. */
const axis = 52;

interface GainsDrawingProps {
  readonly analysis: ContractAnalysis;
  readonly size: Size;
  readonly price: bigint;
}

export function GainsDrawing({ analysis, size, price }: GainsDrawingProps) {
  // In a narrower box the prices would run from right to left.
  const width = Math.max(size.width, 2 * (margins.left + margins.right));
  const foot = size.height - coverHeight - 1;
  const height = foot - axis;
  const { prices, promisedAt, spot, escrow, clearing } = analysis;
  const points = analysis.line.map((point) => [dollars(point.price), dollars(point.value)] as const);
  const gain = dollars(analysis.payoutAt(price).gain);
  const promised = dollars(promisedAt(price));
  const maxValue = Math.max(...points.map(([, value]) => Math.abs(value)), Math.abs(gain), 1);
  const x = scaleLinear([0, dollars(prices.high)], [margins.left, width - margins.right]);
  const y = scaleLinear([-maxValue, maxValue], [height - 8, top + 8]);
  const shapeOf = line<readonly [number, number]>(
    ([at]) => x(at),
    ([, value]) => y(value),
  );
  const at = x(dollars(price));
  const end = dollars(promisedAt(prices.high));
  const priceLabel = (tick: number) => (Math.abs(x(tick) - at) > besideGrip ? amount(tick) : null);
  const mirrored = points.map(([there, value]) => [there, -value] as const);
  return (
    <svg width={width} height={size.height} aria-hidden="true" className="ctr-svg">
      <Axes
        x={{ scale: x, ticks: width - margins.right < 480 ? 3 : 6, label: priceLabel }}
        y={{ scale: y, ticks: 5, label: (tick) => (tick === 0 ? '0' : signed(tick)) }}
        xName="Final price of one bitcoin, USD"
        below={26}
      />
      <path className="ctr-chosen" strokeDasharray="2 4" d={`M${x(dollars(spot))} ${top}V${height}`} />
      <text x={x(dollars(spot))} y={top - 6} textAnchor="middle">
        today
      </text>
      <path className="ctr-gain" data-colour="valueB" strokeDasharray="6 4" d={shapeOf(mirrored) ?? ''} />
      <path className="ctr-gain" data-colour="valueA" d={shapeOf(points) ?? ''} />
      <EndLabels y={y} end={end} left={width - margins.right + 8} />
      <CoverBars x={x} y={foot} prices={prices} escrow={escrow} clearing={clearing} />
      <path className="ctr-chosen" d={`M${at} ${top}V${height}M${at} ${foot}v${coverHeight}`} />
      {gain !== promised && (
        <g className="ctr-unpaid">
          <path d={`M${at} ${y(promised)}V${y(gain)}`} />
          <circle cx={at} cy={y(promised)} r="5" />
          <text x={at + 10} y={(y(promised) + y(gain)) / 2 + 8}>
            unpaid
          </text>
        </g>
      )}
      <circle cx={at} cy={y(-gain)} r="4" />
      <circle cx={at} cy={y(gain)} r="6" />
      <g className="ctr-grip" transform={`translate(${at} ${height + 10})`}>
        <rect x="-44" y="-10" width="88" height="20" rx="10" />
        <text y="4" textAnchor="middle">
          ‹ {amount(dollars(price))} ›
        </text>
      </g>
    </svg>
  );
}

type Scale = ScaleLinear<number, number>;

const amount = format(',.12~g');
const signed = format('+,.12~g');

/** Half as wide as the grip and the prices beside it need. */
const besideGrip = 76;

/** Names at the right end of both lines, which may meet there. */
function EndLabels({ y, end, left }: { readonly y: Scale; readonly end: number; readonly left: number }) {
  const apart = Math.max(Math.abs(y(end) - y(0)), 8) * (end < 0 ? -1 : 1);
  return (
    <>
      <text data-colour="valueA" x={left} y={y(0) - apart + 4}>
        you
      </text>
      <text data-colour="valueB" x={left} y={y(0) + apart + 4}>
        the writer
      </text>
    </>
  );
}

interface CoverBarsProps {
  readonly x: ScaleLinear<number, number>;
  readonly y: number;
  readonly prices: IntRange;
  /** Null if this way is not possible. */
  readonly escrow: Secured | null;
  readonly clearing: Secured | null;
}

/**
 * Two bars below the price axis, for escrow and clearing house: full at the prices where everything is paid,
 * hollow where the money is too little.
 */
function CoverBars({ x, y, prices, escrow, clearing }: CoverBarsProps) {
  const bars = [
    ['escrow', escrow],
    ['clearing', clearing],
  ] as const;
  return bars.map(([name, way], index) => (
    <g key={name} className="ctr-bar" transform={`translate(0 ${y + index * step})`}>
      <text x={x(0) - 8} y="14" textAnchor="end">
        {name}
      </text>
      {way !== null &&
        piecesOf(way.gaps, prices).map((piece) => {
          const [from, to] = [x(dollars(piece.low)), x(dollars(piece.high))];
          return (
            <g key={from} className={piece.isPaid ? 'is-paid' : ''}>
              <rect x={from} width={to - from} height={high} rx="4" />
              {to - from >= minWidthForWords && (
                <text x={(from + to) / 2} y="14" textAnchor="middle">
                  {piece.isPaid ? 'fully covered' : 'not covered'}
                </text>
              )}
            </g>
          );
        })}
    </g>
  ));
}

/** The gaps and what lies between them. */
function piecesOf(gaps: readonly IntRange[], { low, high: end }: IntRange) {
  const edges = [low, ...gaps.flatMap((gap) => [gap.low, gap.high]), end];
  return edges
    .slice(0, -1)
    .map((edge, index) => ({ low: edge, high: edges[index + 1] ?? end, isPaid: index % 2 === 0 }))
    .filter((piece) => piece.low < piece.high);
}
