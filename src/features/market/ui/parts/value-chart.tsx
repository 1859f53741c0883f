/**
 * The payoff and the value of sold options over the price of bitcoin. At today's price, a column stacks
 * intrinsic value, time value and margin, which the collateral has to cover.
 */
import { ticks } from 'd3';
import type { ReactNode } from 'react';
import type { SoldOptions } from '../../model/drawings.ts';
import { valueWords as words } from '../../text/drawings.ts';
import { roundUsd } from '../../text/market.ts';
import './parts.css';

export function ValueChart({ sold }: { readonly sold: SoldOptions }): ReactNode {
  const { curve, spot, value, intrinsic, margin, collateral, option } = sold;
  const [low, high] = [curve[0]?.spot ?? 0n, curve.at(-1)?.spot ?? 1n];
  const top = Math.max(
    Number(value + margin),
    1.6 * Number(collateral),
    ...curve.map((point) => 1.5 * Number(point.intrinsic)),
  );
  const x = (price: bigint): number => 4 + (92 * Number(price - low)) / Number(high - low);
  const y = (amount: bigint): number => (100 * Number(amount)) / top;
  const line = (key: 'value' | 'intrinsic'): string[] =>
    curve.map((point) => `${x(point.spot)},${100 - y(point[key])}`);
  // A label near the strike would cover the strike's own.
  const ends = [low, high].filter((price) => Math.abs(x(price) - x(option.strike)) > 40);
  const amounts = ticks(0, 0.95 * top, 3).map((tick) => BigInt(Math.round(tick)));
  const stack = [
    ['intrinsic', intrinsic, 0n],
    ['time', value - intrinsic, intrinsic],
    ['margin', margin, value],
  ] as const;
  const parts = stack.filter(([part]) => part !== 'margin' || margin > 0n);
  const samples = [0, 0.25, 0.5, 0.75, 1].flatMap(
    (share) => curve[Math.round(share * (curve.length - 1))] ?? [],
  );
  const description = samples.map(words.point).join(' ');
  return (
    <div className="value-chart flex-fill small-text">
      <ul>
        {parts.map(([part, amount]) => (
          <li key={part} style={{ flex: `${Math.max(0, y(amount)) / 100} 0 0px` }}>
            <i className={`swatch is-${part}`} /> {words[part]} <b>{roundUsd(amount)}</b>
          </li>
        ))}
      </ul>
      <div className="market-plot">
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={description}>
          <polygon points={[...line('value'), ...line('intrinsic').reverse()].join(' ')} />
          <polyline className="is-dashed" points={line('intrinsic').join(' ')} />
          <polyline points={line('value').join(' ')} />
        </svg>
        {parts.map(([part, amount, from]) => (
          <i
            key={part}
            className={`swatch is-${part}`}
            style={{ left: `${x(spot)}%`, bottom: `${y(from)}%`, height: `${Math.max(0, y(amount))}%` }}
          />
        ))}
        <p className={`is-collateral is-${option.kind}`} style={{ top: `${100 - y(collateral)}%` }}>
          {words.collateral} <b>{roundUsd(collateral)}</b>
        </p>
        <p className={`is-${option.kind}`}>
          <i className="swatch is-today" /> {words.today} <b>{roundUsd(value)}</b>
          <br />
          <i className="swatch is-payoff" /> {words.payoff}
        </p>
        <span className="is-below" style={{ left: `${x(option.strike)}%` }}>
          {words.strike(option.strike)}
        </span>
        {ends.map((price) => (
          <span key={price} className="is-below" style={{ left: `${x(price)}%` }}>
            {roundUsd(price)}
          </span>
        ))}
        {amounts.map((amount) => (
          <span key={amount} className="is-tick" style={{ top: `${100 - y(amount)}%` }}>
            {roundUsd(amount)}
          </span>
        ))}
        <span className="is-axis">{words.axis}</span>
      </div>
    </div>
  );
}
