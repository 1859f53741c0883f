/** Rounds the lab's amounts to whole dollars, in such a way that the figures on the page still add up. */
import { wholeDollar } from '../../../core/kernel/assets.ts';
import { house, seller } from './day.ts';
import { proRata } from './margin/waterfall.ts';
import type { Loss, Moment, TraderResult } from './outcome.ts';
import { floorDivide, larger, smaller } from './pricing/fixed-point.ts';

/** Rounds the value and the fee, and lets the layers pay their sum. Every layer holds whole dollars. */
export function roundLoss(loss: Loss): Loss {
  const value = round(loss.value);
  const fee = round(loss.fee);
  const missing = larger(value + fee - loss.collateral, 0n);
  let rest = missing;
  const payers = loss.bill.payers.map((payer) => {
    const pays = payer.who === 'nobody' ? rest : smaller(rest, payer.has);
    rest -= pays;
    return { ...payer, pays };
  });
  return { ...loss, value, fee, shortfall: round(loss.shortfall), bill: { missing, payers } };
}

/** The seller comes first. It gains what the others lose, so each column adds up to zero. */
export function roundResults({ loss, traders }: Moment): readonly TraderResult[] {
  const others = traders.filter(({ account }) => account !== seller);
  const payments = roundPayments(loss, others);
  const results = others.map(({ account, onCalls, fees }) => ({
    account,
    onCalls: round(onCalls),
    fees: round(fees),
    waterfall: -(payments.get(account) ?? 0n),
  }));
  const sum = (column: 'onCalls' | 'fees' | 'waterfall'): bigint =>
    results.reduce((total, result) => total + result[column], 0n);
  const first = {
    account: seller,
    onCalls: -sum('onCalls'),
    fees: -sum('fees'),
    waterfall: -sum('waterfall'),
  };
  return [first, ...results].map((row) => ({ ...row, gain: row.onCalls + row.fees + row.waterfall }));
}

function roundPayments(loss: Loss, others: readonly TraderResult[]): ReadonlyMap<number, bigint> {
  if (!loss.isPaid) return new Map();
  const [, capital, ...mutual] = roundLoss(loss).bill.payers;
  const dollars = mutual.reduce((sum, { pays }) => sum + pays, 0n) / wholeDollar;
  const weights = others
    .filter(({ account }) => account !== house)
    .map(({ account, waterfall }) => ({ account, amount: -waterfall }));
  const payments = new Map([[house, capital?.pays ?? 0n]]);
  for (const { account, amount } of proRata(dollars, weights)) payments.set(account, amount * wholeDollar);
  return payments;
}

function round(amount: bigint): bigint {
  return floorDivide(amount + wholeDollar / 2n, wholeDollar) * wholeDollar;
}
