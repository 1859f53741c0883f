/**
 * What a contract owes, as an algebra of payments between its holder and its writer, after Peyton Jones, Eber
 * and Seward, "Composing contracts" (2000). It says nothing about collateral: the same payoff can be cleared
 * with margin or held in escrow (enforce.ts).
 */
import { btc, usd, wholeBitcoin } from '../../../../core/kernel/assets.ts';
import { type Expression, evaluate, holds, type Test } from './expression.ts';

/** Reads the price of one bitcoin, in the smallest units of USD, at the time of the payment or condition. */
export type PriceValue = Expression<'price'>;
export type PriceTest = Test<'price'>;

/** `best` is the holder's choice, made automatically. `give` swaps holder and writer. */
export type Payoff =
  | { readonly kind: 'zero' }
  | { readonly kind: 'one'; readonly asset: number }
  | { readonly kind: 'scale'; readonly by: PriceValue; readonly of: Payoff }
  | { readonly kind: 'both'; readonly left: Payoff; readonly right: Payoff }
  | { readonly kind: 'give'; readonly of: Payoff }
  | { readonly kind: 'at'; readonly time: bigint; readonly of: Payoff }
  | { readonly kind: 'cond'; readonly test: PriceTest; readonly yes: Payoff; readonly no: Payoff }
  | { readonly kind: 'best'; readonly left: Payoff; readonly right: Payoff };

/** A payment to the holder, or, if the amount is negative, from the holder. */
export interface Flow {
  readonly time: bigint;
  readonly asset: number;
  readonly amount: bigint;
}

export type PriceAt = (time: bigint) => bigint;

export const dollar: number = usd.number;
export const bitcoin: number = btc.number;

/** Every payment of a contract that the holder acquires at `time`. */
export function flows(payoff: Payoff, time: bigint, priceAt: PriceAt): readonly Flow[] {
  const inside = (part: Payoff) => flows(part, time, priceAt);
  switch (payoff.kind) {
    case 'zero':
      return [];
    case 'one':
      return [{ time, asset: payoff.asset, amount: 1n }];
    case 'scale':
      return inside(payoff.of).map((flow) => ({
        ...flow,
        amount: flow.amount * evaluate(payoff.by, () => priceAt(flow.time)),
      }));
    case 'both':
      return [...inside(payoff.left), ...inside(payoff.right)];
    case 'give':
      return inside(payoff.of).map((flow) => ({ ...flow, amount: -flow.amount }));
    case 'at':
      return flows(payoff.of, payoff.time, priceAt);
    case 'cond':
      return inside(holds(payoff.test, () => priceAt(time)) ? payoff.yes : payoff.no);
    case 'best': {
      const [left, right] = [inside(payoff.left), inside(payoff.right)];
      return worth(left, priceAt) >= worth(right, priceAt) ? left : right;
    }
  }
}

/** One flow for each time and asset, ascending, without zeros: what really changes hands. */
export function net(all: readonly Flow[]): readonly Flow[] {
  const sums: Flow[] = [];
  for (const flow of all) {
    const index = sums.findIndex((sum) => sum.time === flow.time && sum.asset === flow.asset);
    const before = sums[index];
    if (before) sums[index] = { ...before, amount: before.amount + flow.amount };
    else sums.push(flow);
  }
  return sums
    .filter(({ amount }) => amount !== 0n)
    .sort((a, b) => (a.time === b.time ? a.asset - b.asset : a.time < b.time ? -1 : 1));
}

/**
 * The holder's profit in the smallest units of USD if the price is the same at all times. Bitcoins count at
 * that price.
 */
export function payoffAt(payoff: Payoff, price: bigint): bigint {
  return worthAt(payoff, price) / wholeBitcoin;
}

/** The same in the units of {@link worth}. */
export function worthAt(payoff: Payoff, price: bigint): bigint {
  const priceAt = (): bigint => price;
  return worth(flows(payoff, 0n, priceAt), priceAt);
}

/** In units of USD times 10^8, so that no bitcoin is rounded. */
export function worth(all: readonly Flow[], priceAt: PriceAt): bigint {
  return all.reduce(
    (sum, { time, asset, amount }) => sum + amount * (asset === bitcoin ? priceAt(time) : wholeBitcoin),
    0n,
  );
}
