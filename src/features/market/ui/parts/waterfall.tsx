/** The cost of a default, and below it the layers that cover it. Each begins where the one above it ends. */
import type { ReactNode } from 'react';
import { cascadeOf, type Layer } from '../../model/drawings.ts';
import type { MarketPicture } from '../../model/picture.ts';
import { costWords, layerNames, layerNote, noRisk } from '../../text/drawings.ts';
import { roundUsd } from '../../text/market.ts';
import './parts.css';

interface WaterfallProps {
  readonly market: MarketPicture;
  /** This many layers are drawn even if the cost does not reach them. */
  readonly depth?: number;
}

export function Waterfall({ market, depth = 4 }: WaterfallProps): ReactNode {
  const cascade = cascadeOf(market);
  const { cost, sale } = cascade;
  if (sale === undefined && cost === 0n) return <p className="inset muted">{noRisk}</p>;
  const layers = cascade.layers.filter(({ from, paid }, at) => at < depth || from < cost || paid > 0n);
  const rows = layers.map((layer) => ({
    ...layer,
    name: layerNames[layer.who],
    note: layerNote(layer, sale),
  }));
  const [name, note] = costWords(cascade);
  return <WaterfallBars cost={cost} rows={[createCostRow(cost, name, note), ...rows]} />;
}

/** A layer, or an amount that the layers have to cover. */
export interface WaterfallRow extends Omit<Layer, 'who'> {
  readonly who: Layer['who'] | 'cost';
  readonly name: string;
  readonly note: string;
  /** Says what is wrong with this layer. */
  readonly warning?: string | undefined;
}

export function createCostRow(cost: bigint, name: string, note: string): WaterfallRow {
  return { who: 'cost', name, note, from: 0n, has: cost, paid: cost };
}

interface WaterfallBarsProps {
  readonly cost: bigint;
  readonly rows: readonly WaterfallRow[];
}

/** The layers with the first colour are used up before other traders lose anything. */
const COLOURS: Readonly<Partial<Record<WaterfallRow['who'], string>>> = {
  collateral: 'valueA',
  trader: 'valueA',
  house: 'valueA',
  members: 'valueB',
  again: 'valueB',
  nobody: 'valueB',
};

export function WaterfallBars({ cost, rows }: WaterfallBarsProps): ReactNode {
  const total = Math.max(1, Number(cost), ...rows.map(({ from, has }) => Number(from + has)));
  const share = (amount: bigint): number => (100 * Number(amount)) / total;
  return (
    <ol className="waterfall" style={{ '--cost': `${share(cost)}%` }}>
      {rows.map(({ who, name, note, from, has, paid, warning }) => {
        const place = share(paid) > 30 ? 'is-inside' : share(from) > 30 ? 'is-before' : 'is-after';
        return (
          <li key={who} data-row={who} data-colour={COLOURS[who]}>
            <strong>{name}</strong>
            <div>
              <i style={{ left: `${share(from)}%`, width: `${share(has)}%` }} />
              <i className="is-paid" style={{ left: `${share(from)}%`, width: `${share(paid)}%` }}>
                {paid > 0n && <b className={place}>{roundUsd(paid)}</b>}
              </i>
            </div>
            <small>
              {warning && <mark>{warning}</mark>}
              {note}
            </small>
          </li>
        );
      })}
    </ol>
  );
}
