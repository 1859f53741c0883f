/** The amounts behind the two drawings that the lab and the lessons share: the waterfall and the option. */
import { type AccountSummary, booksOf } from './day.ts';
import type { Default, MarketPicture, OptionPosition, Payer, PriceQuote } from './picture.ts';
import { americanPrices, markOf, optionPrices } from './pricing/black-scholes.ts';
import { larger } from './pricing/fixed-point.ts';

export interface Cascade {
  /** Absent without a default. */
  readonly sale: Default | undefined;
  /** What taking over the options costs. Without a default, it is their value. */
  readonly cost: bigint;
  readonly layers: readonly Layer[];
}

export interface Layer {
  readonly who: 'collateral' | Payer['who'];
  /** What all the layers before it have. */
  readonly from: bigint;
  readonly has: bigint;
  /** Nothing is paid before the auction has ended. */
  readonly paid: bigint;
}

/** The latest defaulter, or else the trader that is nearest to a margin call. */
function sellerOf(market: MarketPicture): AccountSummary | undefined {
  const wanted = (market.defaults[0] ?? market.risk)?.account;
  return booksOf(market).find(({ account }) => account === wanted);
}

export function cascadeOf(market: MarketPicture): Cascade {
  const [[sale], books] = [market.defaults, sellerOf(market)];
  const cost = larger(sale?.demand ?? -(books?.worth ?? 0n), 0n);
  const cash = larger((sale ?? books)?.cash ?? 0n, 0n);
  const payers = (sale ?? market.risk?.outcomes[0])?.bill.payers ?? [];
  return { sale, cost, layers: stackLayers(cost, cash, payers, Boolean(sale?.closed)) };
}

export function stackLayers(
  cost: bigint,
  cash: bigint,
  payers: readonly Payer[],
  isPaid: boolean,
): readonly Layer[] {
  const all = [{ who: 'collateral', has: cash, pays: cash < cost ? cash : cost } as const, ...payers];
  return all.map(({ who, has, pays }, at) => {
    const from = all.slice(0, at).reduce((sum, layer) => sum + layer.has, 0n);
    return { who, from, has, paid: isPaid ? pays : 0n };
  });
}

/** Whether the trader's cash and its share of the fund cover its positions at their market value. */
export function isSolvent({ cash, worth, bill }: Default): boolean {
  const share = bill.payers.find(({ who }) => who === 'trader')?.has ?? 0n;
  return cash + share + worth >= 0n;
}

/** What sold options are worth at one price of bitcoin. */
export interface ValuePoint {
  readonly spot: bigint;
  readonly value: bigint;
  /** What they would pay if they expired now. */
  readonly intrinsic: bigint;
}

export interface SoldOptions extends ValuePoint, OptionPosition {
  readonly margin: bigint;
  readonly collateral: bigint;
  /** The same at other prices, in ascending order. */
  readonly curve: readonly ValuePoint[];
}

export function valueAt({ option, quantity }: OptionPosition, quote: PriceQuote): ValuePoint {
  const terms = {
    spot: quote.spot * 10n ** 12n,
    strike: option.strike * 10n ** 12n,
    volatility: BigInt(quote.volatility) * 10n ** 16n,
    rate: quote.rate,
    seconds: BigInt(option.expiry - quote.time),
  };
  const payoff = americanPrices(terms, { call: 0n, put: 0n })[option.kind];
  return {
    spot: quote.spot,
    value: -quantity * markOf(optionPrices(terms)[option.kind]),
    intrinsic: -quantity * markOf(payoff),
  };
}

/** Of the first trader whose debt is the value of one sold series; null if there is none. */
export function soldOptionsOf(market: MarketPicture): SoldOptions | null {
  const { quote, series } = market;
  const books = booksOf(market).find(({ worth }) => worth < 0n);
  const [position] = books?.positions ?? [];
  if (!quote || !books || !position) return null;
  const { option, quantity } = position;
  if (quantity * (series.find(({ code }) => code === option.code)?.price ?? 0n) !== books.worth) return null;
  const pointAt = (spot: bigint): ValuePoint => valueAt(position, { ...quote, spot });
  const nearStrike = Array.from({ length: 17 }, (_, step) => (option.strike * BigInt(68 + 4 * step)) / 100n);
  const curve = [...nearStrike, quote.spot].sort((a, b) => Number(a - b)).map(pointAt);
  return {
    ...position,
    ...pointAt(quote.spot),
    value: -books.worth,
    margin: books.margin,
    collateral: books.cash,
    curve,
  };
}
