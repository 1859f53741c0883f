/**
 * The lab's waterfall: what the seller owes, and whose money covers it. It closes out at market value,
 * because the auction's fee has caps that would make a smaller fund look cheaper.
 */
import type { ReactNode } from 'react';
import { stackLayers } from '../../model/drawings.ts';
import type { Moment } from '../../model/outcome.ts';
import { roundLoss } from '../../model/rounding.ts';
import { describeLayer, lossWords as words } from '../../text/day.ts';
import { layerNames } from '../../text/drawings.ts';
import { createCostRow, WaterfallBars, type WaterfallRow } from '../parts/waterfall.tsx';

export function LossWaterfall({ moment }: { readonly moment: Moment }): ReactNode {
  const { value, collateral, withdrawn, bill } = roundLoss({ ...moment.loss, fee: 0n });
  const layers = stackLayers(value, collateral, bill.payers, true)
    .filter(({ from }, at) => at < 4 || from < value)
    .map((layer): WaterfallRow => {
      const row = { ...layer, name: layerNames[layer.who], note: describeLayer(layer) };
      const isReduced = layer.who === 'collateral' && withdrawn > 0n;
      return isReduced ? { ...row, note: '', warning: words.withdrawn(withdrawn) } : row;
    });
  const owed = createCostRow(value, words.value, words.valueNote);
  return <WaterfallBars cost={value} rows={[owed, ...layers]} />;
}
