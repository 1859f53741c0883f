/** The lab's waterfall: what the seller owes, the fee of the auction, and whose money covers them. */
import type { ReactNode } from 'react';
import { stackLayers } from '../../model/drawings.ts';
import type { Moment } from '../../model/outcome.ts';
import { roundLoss } from '../../model/rounding.ts';
import { describeLayer, lossWords as words } from '../../text/day.ts';
import { layerNames } from '../../text/drawings.ts';
import { createCostRow, WaterfallBars, type WaterfallRow } from '../parts/waterfall.tsx';

export function LossWaterfall({ moment }: { readonly moment: Moment }): ReactNode {
  const { value, fee, collateral, withdrawn, bill } = roundLoss(moment.loss);
  const cost = value + fee;
  const layers = stackLayers(cost, collateral, bill.payers, true)
    .filter(({ from }, at) => at < 4 || from < cost)
    .map((layer): WaterfallRow => {
      const row = { ...layer, name: layerNames[layer.who], note: describeLayer(layer) };
      const isReduced = layer.who === 'collateral' && withdrawn > 0n;
      return isReduced ? { ...row, note: '', warning: words.withdrawn(withdrawn) } : row;
    });
  const owed = createCostRow(cost, words.value, fee > 0n ? words.withFee(fee) : words.valueNote);
  return <WaterfallBars cost={cost} rows={[owed, ...layers]} />;
}
