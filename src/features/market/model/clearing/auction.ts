/**
 * Bids for the positions of an estate, and the end of the auction. If the estate cannot pay what the winner
 * demands, others pay in the order of src/features/market/model/margin/waterfall.ts.
 */
import { variant } from '../../../../core/ledger/bytes/composites.ts';
import { i128, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import type { MissingAmount } from '../../../../core/ledger/operation.ts';
import { firstBroken } from '../../../../core/ledger/payments.ts';
import { readAccount, withMore, writeAccount } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { codes } from '../codes.ts';
import { type CloseOut, closeOut, type LayerPayments, waterfall } from '../margin/waterfall.ts';
import { addPosition, bookOf, count, pay, usd } from './book.ts';
import { checkMargin } from './cover.ts';
import { defineMarketOperation, type MarketContext } from './define.ts';
import { moveClaims, readDues } from './dues.ts';
import { type Bid, estates, wholeBookOf } from './estate.ts';
import { contributionOf, readFund, withContribution, writeFund } from './fund.ts';
import { collect, layersOf, paymentFields } from './guarantee.ts';
import { limits } from './limits.ts';
import { isFresh, marginSummaryOf } from './margin-summary.ts';
import { bidding, closing } from './rows/defaults.ts';
import { isWithinLimits } from './trades.ts';
import { moveUnpaid, withinLiquidity } from './unpaid.ts';

export const bid = defineMarketOperation(bidding, {
  event: variant(9, 'bid', [
    ['account', u32],
    ['estate', u32],
    ['demand', i128],
  ]),
  check(state, { account, estate: defaulter, demand }, context) {
    const estate = estates.read(state, defaulter);
    if (estate === null || context.tick > estate.opened + limits.auctionTicks) return codes.E_BID;
    const best = estate.bid;
    const isBest =
      best === null || demand < best.demand || (demand === best.demand && account < best.account);
    if (!isBest) return codes.E_BID;
    if (account === defaulter || account === gatewayAccount) return codes.E_ACCOUNT;
    return checkBid(state, defaulter, { account, demand }, context);
  },
  execute(state, { account, estate: defaulter, demand }) {
    const estate = estates.get(state, defaulter);
    estates.write(state, defaulter, { ...estate, bid: { account, demand } });
    return { account, estate: defaulter, demand };
  },
});

/** The highest demand that can win. The defaulter's share of the fund counts as its own money. */
export function reserveOf(state: StateReader, defaulter: number, context: MarketContext): bigint {
  const { value, equity, maintenance } = marginSummaryOf(state, wholeBookOf(state, defaulter), context);
  const share = contributionOf(readFund(state), defaulter);
  return context.pricer.maxReward({ equity: equity + share, maintenance }) - value;
}

/** Why the bid could not win; OK if it could. */
function checkBid(
  state: StateReader,
  defaulter: number,
  { account, demand }: Bid,
  context: MarketContext,
): Code | MissingAmount {
  const [estate, before] = [wholeBookOf(state, defaulter), bookOf(state, account)];
  const after = {
    cash: before.cash + demand,
    positions: estate.positions.reduce(
      (held, [series, more]) => withMore(held, series, more),
      before.positions,
    ),
    claimed: before.claimed + estate.claimed,
  };
  const fault = firstBroken<Code | MissingAmount>([
    [codes.E_RESERVE, demand <= reserveOf(state, defaulter, context)],
    [{ code: codes.E_BALANCE, asset: usd, missing: -after.cash }, after.cash >= 0n],
    [codes.E_TERM, isWithinLimits(after) && hasRoom(state, account, defaulter)],
  ]);
  return fault === codes.OK ? checkMargin(state, { account, before, after }, context) : fault;
}

/** True if the records of the buyer can hold the positions and claims of the estate too. */
function hasRoom(state: StateReader, buyer: number, defaulter: number): boolean {
  const sizeOf = (account: number) =>
    wholeBookOf(state, account).positions.length + readDues(state, account).times.length;
  return sizeOf(buyer) + sizeOf(defaulter) <= limits.holdings;
}

export const close = defineMarketOperation(closing, {
  event: variant(13, 'closed', [
    ['estate', u32],
    ['winner', u32],
    ['demand', i128],
    ['penalty', u128],
    ['returned', u128],
    ...paymentFields,
  ]),
  check(state, { estate: defaulter }, context) {
    const estate = estates.read(state, defaulter);
    return firstBroken([
      [codes.E_NOT_DUE, estate !== null && context.tick > estate.opened + limits.auctionTicks],
      [codes.E_STALE, isFresh(state, context)],
      [codes.E_TERM, hasRoom(state, gatewayAccount, defaulter)],
    ]);
  },
  execute(state, { estate: defaulter }, context): Closed {
    const estate = estates.get(state, defaulter);
    const { winner, demand, penalty, returned, shortfall, payments } = saleOf(state, defaulter, context);
    estates.write(state, defaulter, null);
    for (const [series, quantity] of estate.positions) {
      count(state, series, quantity, 0n);
      addPosition(state, winner, series, quantity);
    }
    // The house may have to raise cash for a bidder, or for an estate whose positions it buys.
    withinLiquidity(state, winner === gatewayAccount ? defaulter : winner, () => {
      moveClaims(state, defaulter, winner);
      moveUnpaid(state, defaulter, winner);
      pay(state, winner, demand - payments.uncovered);
      pay(state, defaulter, returned - bookOf(state, defaulter).cash);
      collect(state, defaulter, payments);
      const fund = withContribution(readFund(state), gatewayAccount, penalty);
      writeFund(state, { ...fund, estates: fund.estates - 1 });
    });
    writeAccount(state, defaulter, { ...readAccount(state, defaulter), status: { kind: 'normal' } });
    return { estate: defaulter, winner, demand, penalty, returned, shortfall, ...payments };
  },
});

/** What the receipt says. */
export interface Closed extends CloseOut, LayerPayments {
  readonly estate: number;
  /** Account 0 if nobody could take the positions. */
  readonly winner: number;
  readonly demand: bigint;
}

export interface EstateSale extends CloseOut {
  readonly winner: number;
  readonly demand: bigint;
  readonly payments: LayerPayments;
}

/** The best bid wins if it still could and if it can be paid. Otherwise the house takes the positions. */
export function saleOf(state: StateReader, defaulter: number, context: MarketContext): EstateSale {
  const estate = wholeBookOf(state, defaulter);
  const { value, maintenance } = marginSummaryOf(state, estate, context);
  const layers = layersOf(state, defaulter, context);
  const soldTo = (winner: number, demand: bigint): EstateSale => {
    const outcome = closeOut(estate.cash, demand, maintenance);
    return { winner, demand, ...outcome, payments: waterfall(outcome.shortfall, layers) };
  };
  const best = estates.read(state, defaulter)?.bid;
  if (best && checkBid(state, defaulter, best, context) === codes.OK) {
    const sale = soldTo(best.account, best.demand);
    if (sale.payments.uncovered === 0n) return sale;
  }
  return soldTo(gatewayAccount, -value);
}
