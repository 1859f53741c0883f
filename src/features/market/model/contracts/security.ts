/**
 * The same contract made safe in two ways: in escrow, where deposits pay what is owed, and at a clearing
 * house, which asks for a margin. Both say what each side must bring, and at which prices that is too little.
 */

import { wholeBitcoin } from '../../../../core/kernel/assets.ts';
import type { Pricer } from '../margin/pricer.ts';
import { requirement } from '../margin/requirement.ts';
import type { OracleQuote } from '../margin/scenarios.ts';
import { outOfDomain } from '../pricing/black-scholes.ts';
import { ceilDivide, larger, smaller } from '../pricing/fixed-point.ts';
import { bookOf } from './book.ts';
import { checkTerm } from './bounds.ts';
import { debtsOf } from './debts.ts';
import { collateralFor, type Deposit, effectsOf, enforce } from './enforce.ts';
import type { Party } from './escrow.ts';
import type { IntRange } from './expression.ts';
import { bought, zero } from './instruments.ts';
import { termLimits } from './limits.ts';
import { bitcoin, flows, type Payoff, worth, worthAt } from './payoff.ts';
import { bendsOf, findChange } from './payoff-line.ts';

export type Side = Deposit['by'];

export interface Exposure {
  readonly from: Side;
  /** In the smallest units of USD. */
  readonly owed: bigint;
}

export interface Security {
  /** What each side must put aside, in the smallest units of USD at today's price. */
  readonly money: Readonly<Record<Side, bigint>>;
  /** What is owed at this price and not covered. */
  readonly missing: (price: bigint) => bigint;
}

/** What a side owed in one asset, and its deposit did not cover. */
export interface Unpaid {
  readonly from: Party;
  readonly asset: number;
  readonly amount: bigint;
}

export interface Payout {
  /** What the holder really gains, in the smallest units of USD. Bitcoins count at the final price. */
  readonly gain: bigint;
  readonly unpaid: readonly Unpaid[];
}

export interface Escrow extends Security {
  readonly payoutAt: (price: bigint) => Payout;
}

const day = 86_400n;

/** What one side owes the other after the start, if the price is this one at all times. */
export function debtAt(payoff: Payoff, start: bigint, price: bigint): Exposure {
  const later = flows(payoff, start, () => price).filter(({ time }) => time > start);
  const value = worth(later, () => price) / wholeBitcoin;
  return value < 0n ? { from: 'holder', owed: -value } : { from: 'writer', owed: value };
}

/**
 * Deposits for every price up to the highest one. Null if the contract is too large for an escrow.
 * @param premium what the holder pays at the start, which passes through the escrow but is no collateral
 */
export function securityInEscrow(
  payoff: Payoff,
  highest: bigint,
  { time, spot }: OracleQuote,
  premium = 0n,
): Escrow | null {
  const covered = { low: 0n, high: highest };
  const whole = bought(premium, payoff);
  const agreement = { start: time, grace: day, deposits: collateralFor(whole, time, covered) };
  if (checkTerm(enforce(whole, agreement), 0n) !== null) return null;
  const collateral = collateralFor(payoff, time, covered).map(({ by, ...money }) => ({ from: by, ...money }));
  const unpaidAt = (price: bigint): readonly Unpaid[] =>
    effectsOf(whole, agreement, () => price)
      .filter((effect) => effect.kind === 'short')
      .map(({ from, asset, owed, paid }) => ({ from, asset, amount: owed - paid }));
  return {
    money: bySide((side) => worthFrom(side, collateral, spot / unitsOfPrice) / wholeBitcoin),
    missing(price) {
      const unpaid = unpaidAt(price);
      return (worthFrom('holder', unpaid, price) + worthFrom('writer', unpaid, price)) / wholeBitcoin;
    },
    payoutAt(price) {
      const unpaid = unpaidAt(price);
      const lost = worthFrom('writer', unpaid, price) - worthFrom('holder', unpaid, price);
      return { gain: (worthAt(whole, price) - lost) / wholeBitcoin, unpaid };
    },
  };
}

/** One side's amounts at this price, in the units of {@link worth}. */
function worthFrom(side: Side, amounts: readonly Unpaid[], price: bigint): bigint {
  const own = amounts.filter(({ from }) => from === side);
  return own.reduce(
    (sum, { asset, amount }) => sum + amount * (asset === bitcoin ? price : wholeBitcoin),
    0n,
  );
}

/**
 * The cash with which both sides have their initial margin. Null if nothing depends on the price, or if a
 * strike has no price.
 */
export function securityByClearing(payoff: Payoff, quote: OracleQuote, pricer: Pricer): Security | null {
  const holdings = asListedOptions(payoff, quote) ?? [];
  if (holdings.length === 0) return null;
  const debts = bendsOf(payoff, { low: 0n, high: termLimits.price }).map((price) =>
    debtAt(payoff, quote.time, price),
  );
  const money = bySide((side) => {
    const sign = side === 'holder' ? 1n : -1n;
    const book = holdings.map((holding) => ({ ...holding, quantity: holding.quantity * sign }));
    const { initial, optionValue } = requirement(book, quote, pricer);
    const margin = larger(ceilDivide(initial - optionValue, wholeBitcoin), 0n);
    // Each sold option has a minimum margin, even within a spread that can never lose that much.
    const mostOwed = debts.reduce((most, { from, owed }) => (from === side ? larger(most, owed) : most), 0n);
    return smaller(margin, mostOwed);
  });
  return {
    money,
    missing: (price) => {
      const { from, owed } = debtAt(payoff, quote.time, price);
      return larger(owed - money[from], 0n);
    },
  };
}

/** The prices at which something is missing, ascending. */
export function gaps(payoff: Payoff, { missing }: Security, prices: IntRange): readonly IntRange[] {
  const bends = bendsOf({ kind: 'best', left: payoff, right: zero }, prices);
  const found: IntRange[] = [];
  for (const [index, low] of bends.entries()) {
    const high = bends[index + 1];
    const [isShort, staysShort] = [missing(low) > 0n, high !== undefined && missing(high) > 0n];
    if (high === undefined || (!isShort && !staysShort)) continue;
    const edge = isShort === staysShort ? null : findChange((price) => missing(price) > 0n, low, high);
    const gap = { low: isShort ? low : (edge ?? low), high: staysShort ? high : (edge ?? high) };
    const before = found.at(-1);
    if (before?.high === gap.low) found.splice(-1, 1, { low: before.low, high: gap.high });
    else found.push(gap);
  }
  return found;
}

/** From 18 decimals to 6. */
const unitsOfPrice = 10n ** 12n;

/** The payoff as listed options, which all expire at its last payment. Null if one cannot be priced. */
function asListedOptions(payoff: Payoff, { time }: OracleQuote) {
  const { lots } = bookOf(payoff);
  const debts = debtsOf(payoff, time, { prices: new Set(), lets: [] });
  const expiry = debts.reduce((last, debt) => larger(last, debt.time), time);
  const holdings = lots.map(({ kind, strike, quantity }) => ({
    series: { kind, style: 'european', strike: strike * unitsOfPrice, expiry } as const,
    quantity,
  }));
  return holdings.some(({ series }) => outOfDomain(series) !== null) ? null : holdings;
}

function bySide<T>(of: (side: Side) => T): Readonly<Record<Side, T>> {
  return { holder: of('holder'), writer: of('writer') };
}
