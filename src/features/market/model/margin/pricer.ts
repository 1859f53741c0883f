/**
 * Values contracts and remembers them until the next quote, because every check of a margin needs them. Each
 * replica's ledger has its own pricer: a shared one would hide that their prices differ.
 */

import { getOrInsert } from '../../../../core/kernel/maps/remembered.ts';
import { optionPrices } from '../pricing/black-scholes.ts';
import { isSafer, maxReward } from './bounds.ts';
import { requirement } from './requirement.ts';
import { futureValuation, optionValuations, type Valuer } from './scenarios.ts';

export interface Pricer extends Valuer {
  /** The margin of a portfolio. */
  readonly requirement: typeof requirement;
  /** The bounds that follow from it. A replica with a planted bug has others. */
  readonly isSafer: typeof isSafer;
  readonly maxReward: typeof maxReward;
}

/** `prices` and `margin` are other functions only in a replica with a planted bug. */
export function createPricer(prices = optionPrices, margin = requirement): Pricer {
  let current = '';
  let known = new Map<string, ReturnType<typeof optionValuations>>();
  return {
    requirement: margin,
    isSafer,
    maxReward,
    value(series, quote) {
      if (series.kind === 'future') return futureValuation(quote);
      const wanted = [quote.spot, quote.volatility, quote.rate, quote.time].join();
      if (wanted !== current) [current, known] = [wanted, new Map()];
      const terms = [series.style, series.strike, series.expiry].join();
      const both = getOrInsert(known, terms, () => optionValuations(series, quote, prices));
      return both[series.kind];
    },
  };
}
