/**
 * What one account would lose in each of the 16 scenarios of the margin. The price of bitcoin changes from
 * left to right; the market is wilder above and calmer below. Darker means a larger loss, and a frame marks
 * the scenario that decides the margin.
 */

import { format, max, scaleQuantize } from 'd3';
import { CsvButton } from '../../../../app/parts/export/csv-button.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import type { Risk, ScenarioLoss } from '../../model/picture.ts';
import { traderName } from '../../text/market.ts';
import { scenariosCsv } from './tables.ts';

interface HeatMapProps {
  readonly risk: Risk;
  readonly chosen: ScenarioLoss;
  readonly onChoose: (index: number) => void;
}

/** Shares of the accent colour. The middle is left out, because no text is readable on it. */
const shades = [10, 18, 28, 38, 78, 89, 100];

export function HeatMap({ risk, chosen, onChoose }: HeatMapProps) {
  const named = useNamed();
  const { account, outcomes, worst } = risk;
  const trader = named(traderName(account));
  const prices = [...new Set(outcomes.map(({ price }) => price))].sort((a, b) => a - b);
  const shade = scaleQuantize([0, max(outcomes, lossOf) || 1], shades);
  return (
    <figure className="table-scroll" data-figure="margin scenarios">
      <figcaption className="hint">
        What {trader} gains or loses, in thousands of USD, if the price moves tomorrow.{' '}
        <CsvButton name={`Margin of ${account}`} data={() => scenariosCsv(risk)} />
      </figcaption>
      <div className="market-heat">
        {prices.map((price, column) => (
          <span key={price} className="hint" style={{ gridColumn: column + 2 }}>
            {price === 0 ? 'same' : `${signed(price)}\u00a0%`}
          </span>
        ))}
        <span className="market-heat-side hint">more volatile</span>
        <span className="market-heat-side hint">less volatile</span>
        {outcomes.map((outcome, index) => {
          const { price, volatility } = outcome;
          const loss = lossOf(outcome);
          const depth = loss > 0 ? shade(loss) : 0;
          const looks = [depth > 50 && 'is-deep', index === worst && 'is-worst'];
          return (
            <button
              key={`${price} ${volatility}`}
              type="button"
              className={looks.filter(Boolean).join(' ')}
              style={{
                gridColumn: prices.indexOf(price) + 2,
                gridRow: volatility === 0 ? '2 / span 2' : volatility > 0 ? 2 : 3,
                background: `color-mix(in srgb, var(--accent) ${depth}%, var(--surface))`,
              }}
              aria-pressed={outcome === chosen}
              onClick={() => onChoose(index)}
            >
              {inThousands(-loss)}
              {index === worst && <span className="visually-hidden">, decides the margin</span>}
            </button>
          );
        })}
      </div>
      <p className="hint">The two extreme moves are rare, so only a third of their loss counts.</p>
    </figure>
  );
}

/** In thousands of USD. */
function lossOf({ loss }: ScenarioLoss): number {
  return Number(loss) / 1e9;
}

function inThousands(amount: number): string {
  return format(Math.abs(amount) < 9.95 ? '+.1f' : '+,.0f')(amount);
}

const signed = format('+.0f');
