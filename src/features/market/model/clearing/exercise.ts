/**
 * Options that are exercised before they expire. Sellers are assigned in the order in which they sold, and
 * the holder is paid at once. The clearing house lends what a seller lacks in cash. That debt lowers the
 * seller's equity, so its margin has to cover it. What the house cannot lend becomes a claim of the holder.
 */
import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { amountAt, withMore } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { codes } from '../codes.ts';
import { larger, smaller } from '../pricing/fixed-point.ts';
import { addPosition, afterTrade, bookOf, count, pay, type QueuedSale, sales } from './book.ts';
import { checkTrade } from './cover.ts';
import { defineMarketOperation } from './define.ts';
import { estates, wholeBookOf } from './estate.ts';
import { limits } from './limits.ts';
import { isFresh } from './margin-summary.ts';
import { readRound } from './oracle.ts';
import { exercising } from './rows/trades.ts';
import { allSeries, american, type Listed, payoffOf } from './series.ts';
import { withinLiquidity } from './unpaid.ts';

export const exercise = defineMarketOperation(exercising, {
  event: variant(5, 'exercised', [
    ['account', u32],
    ['series', u32],
    ['quantity', u64],
    ['payoff', u128],
  ]),
  check(state, { account, series, quantity }, context) {
    const listed = allSeries.read(state, series);
    if (listed === null) return codes.E_SERIES;
    const { spot, time } = readRound(state);
    const before = bookOf(state, account);
    const payoff = payoffOf(listed, spot);
    const fault = firstBroken([
      [codes.E_AMOUNT, quantity > 0n],
      [codes.E_PHASE, listed.style === american && time < listed.expiry],
      [codes.E_NOT_HOLDER, amountAt(before.positions, series) >= quantity],
      [codes.E_STALE, isFresh(state, context)],
      [codes.E_NOT_DUE, payoff > 0n],
    ]);
    if (fault !== codes.OK) return fault;
    const { found } = assign(state, series, listed, quantity);
    const after = afterTrade(before, series, -found, found * payoff);
    return checkTrade(state, { account, before, after }, context);
  },
  execute(state, { account, series, quantity }) {
    const listed = allSeries.get(state, series);
    const payoff = payoffOf(listed, readRound(state).spot);
    const { assigned, found, first, rest } = assign(state, series, listed, quantity);
    for (let entry = listed.first; entry < first; entry++) sales.write(state, [series, entry], null);
    if (rest !== null) sales.write(state, [series, first], rest);
    allSeries.write(state, series, { ...listed, first });
    withinLiquidity(state, account, () => {
      for (const [seller, taken] of assigned) charge(state, seller, series, taken, taken * payoff);
      pay(state, account, found * payoff);
    });
    addPosition(state, account, series, -found);
    return { account, series, quantity: found, payoff };
  },
});

interface Assignment {
  /** Contracts by seller. */
  readonly assigned: ReadonlyMap<number, bigint>;
  /** All of them. They are fewer than were asked for only if the limit of entries was reached. */
  readonly found: bigint;
  /** The new start of the queue, and what is left of that entry if it was used in part. */
  readonly first: bigint;
  readonly rest: QueuedSale | null;
}

function assign(state: StateReader, series: number, listed: Listed, quantity: bigint): Assignment {
  const end = smaller(listed.next, listed.first + BigInt(limits.assignments));
  const assigned = new Map<number, bigint>();
  let [first, found] = [listed.first, 0n];
  for (; first < end && found < quantity; first++) {
    const sale = sales.get(state, [series, first]);
    const { account } = sale;
    const own = assigned.get(account) ?? 0n;
    // Who has bought back since then is no longer a seller.
    const sold = -amountAt(wholeBookOf(state, account).positions, series);
    const open = larger(smaller(sale.quantity, sold - own), 0n);
    const taken = smaller(open, quantity - found);
    if (taken > 0n) assigned.set(account, own + taken);
    found += taken;
    if (taken < open) return { assigned, found, first, rest: { account, quantity: open - taken } };
  }
  return { assigned, found, first, rest: null };
}

/** An estate is assigned like its account. The best bid was for other positions, so it lapses. */
function charge(state: StateView, seller: number, series: number, taken: bigint, cost: bigint): void {
  const estate = estates.read(state, seller);
  const fromEstate = smaller(estate?.cash ?? 0n, cost);
  pay(state, seller, fromEstate - cost);
  if (estate === null) {
    addPosition(state, seller, series, taken);
    return;
  }
  const held = amountAt(estate.positions, series);
  count(state, series, held, held + taken);
  const positions = withMore(estate.positions, series, taken);
  estates.write(state, seller, { ...estate, cash: estate.cash - fromEstate, positions, bid: null });
}
