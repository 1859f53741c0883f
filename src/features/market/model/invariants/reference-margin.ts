/**
 * An independent implementation of margins. The invariants compare the ledger's results with it. It shares no
 * code with the ledger. It adds up the positions in reverse, which exposes any dependence on their order.
 */
import {
  largest,
  type ReferenceOption,
  type ReferenceQuote,
  referenceMark,
  referencePrice,
  unitOfMoney,
} from './reference-price.ts';

export interface ReferencePosition extends ReferenceOption {
  /** Negative for contracts sold. */
  readonly quantity: bigint;
}

/** In the smallest unit of USD. */
export interface ReferenceMargin {
  /** The price of all positions. */
  readonly worth: bigint;
  readonly maintenance: bigint;
  readonly initial: bigint;
}

/**
 * Returns a function that computes an account's margins at the given prices. The function caches the value of
 * each option, because many accounts hold the same options.
 */
export function referenceMargins(
  market: ReferenceQuote,
): (book: readonly ReferencePosition[]) => ReferenceMargin {
  const cache = new Map<string, Valuation>();
  const cachedValuation = (option: ReferenceOption): Valuation => {
    const name = [option.kind, option.style, option.strike, option.left].join();
    const found = cache.get(name) ?? valueOption(market, option);
    cache.set(name, found);
    return found;
  };
  return (book) => {
    const losses = Array<bigint>(16).fill(0n);
    let [worth, sold] = [0n, 0n];
    for (const { quantity, ...option } of book.toReversed()) {
      const { mark, gains } = cachedValuation(option);
      for (const [index, gain] of gains.entries()) losses[index] = (losses[index] ?? 0n) - quantity * gain;
      worth += quantity * mark;
      if (quantity < 0n) sold -= quantity;
    }
    const maxLoss = largest(...losses.map((loss) => roundedUp(loss, 3n * unitOfMoney)));
    // One percent of the price, from 18 decimals to 6.
    const maintenance = largest(maxLoss, roundedUp(sold * market.spot, 10n ** 14n));
    const initial = maintenance + roundedUp(largest(0n, maintenance - largest(0n, worth)), 4n);
    return { worth, maintenance, initial };
  };
}

interface Valuation {
  readonly mark: bigint;
  /**
   * The gain of one contract in each scenario, times three. The two extreme scenarios are not multiplied, so
   * they count for a third.
   */
  readonly gains: readonly bigint[];
}

function valueOption(market: ReferenceQuote, option: ReferenceOption): Valuation {
  const { spot, volatility } = market;
  const mark = referenceMark(market, option);
  const tomorrow = { ...option, left: option.left - 86_400n };
  const gainAt = (twentieths: bigint, quarters: bigint) => {
    const moved = {
      ...market,
      spot: largest(10n ** 12n, spot + (spot * twentieths) / 20n),
      volatility: volatility + (volatility * quarters) / 4n,
    };
    return referencePrice(moved, tomorrow) - mark * unitOfMoney;
  };
  const gains = [gainAt(-9n, 0n), gainAt(9n, 0n)];
  for (let step = -3n; step <= 3n; step++) gains.push(3n * gainAt(step, -1n), 3n * gainAt(step, 1n));
  return { mark, gains };
}

function roundedUp(value: bigint, divisor: bigint): bigint {
  const rest = value % divisor;
  return value / divisor + (rest > 0n ? 1n : 0n);
}
