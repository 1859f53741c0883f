/** The rules for listing a series and for a round of the oracles. */

import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { codes } from '../codes.ts';
import { outOfDomain } from '../pricing/black-scholes.ts';
import { defineMarketOperation } from './define.ts';
import { limits } from './limits.ts';
import { awaitPrice, expiries, readRound, writeRound } from './oracle.ts';
import { listing, oracles, pricing } from './rows/prices.ts';
import { allSeries } from './series.ts';

/** 2g + 1 of the 3g + 1 oracles: the price in the middle then lies between two honest ones. */
const quorum = 3;

export const list = defineMarketOperation(listing, {
  event: variant(7, 'listed', [['series', u32]]),
  check(state, { series, strike, expiry }) {
    const { time, awaited } = readRound(state);
    return firstBroken([
      [codes.E_SERIES, allSeries.read(state, series) === null],
      [codes.E_PHASE, expiry > time],
      [codes.E_TERM, outOfDomain({ strike, seconds: expiry - time }) === null],
      [codes.E_TERM, awaited.includes(expiry) || awaited.length < limits.expiries],
    ]);
  },
  execute(state, { series, ...terms }) {
    allSeries.write(state, series, { ...terms, open: 0n, first: 0n, next: 0n });
    awaitPrice(state, terms.expiry);
    return { series };
  },
});

export const report = defineMarketOperation(pricing, {
  event: variant(6, 'priced', [
    ['spot', u128],
    ['time', u64],
  ]),
  check(state, { reporters, prices, volatility, rate, time }) {
    const last = readRound(state);
    const known = oracles.filter((account) => reporters.includes(account));
    const isQuorum = known.length >= quorum && known.length === reporters.length;
    const spot = middleOf(prices);
    const change = spot > last.spot ? spot - last.spot : last.spot - spot;
    return firstBroken([
      [codes.E_ORACLE_QUORUM, isQuorum && prices.length === reporters.length],
      [codes.E_ORACLE_ROUND, last.spot === 0n || time > last.time],
      [codes.E_TERM, outOfDomain({ spot, volatility, rate }) === null],
      // 40 %. A larger move takes two rounds.
      [codes.E_ORACLE_BAND, last.spot === 0n || change * 5n <= last.spot * 2n],
    ]);
  },
  execute(state, { prices, volatility, rate, time }, { tick }) {
    const { awaited } = readRound(state);
    const spot = middleOf(prices);
    for (const expiry of awaited.filter((awaitedTime) => awaitedTime <= time)) {
      const record = expiries.read(state, expiry);
      if (record !== null) expiries.write(state, expiry, { ...record, price: spot });
    }
    const later = awaited.filter((expiry) => expiry > time);
    writeRound(state, { spot, volatility, rate, time, tick, awaited: later });
    return { spot, time };
  },
});

/** The price in the middle, and the lower one of two. */
function middleOf(prices: readonly bigint[]): bigint {
  const sorted = prices.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0));
  return sorted[(sorted.length - 1) >> 1] ?? 0n;
}
