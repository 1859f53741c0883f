/**
 * What margin assumes: that the oracles agree, that each price stays within the scenarios of one day, and
 * that the house acts in time. It must step in while an account is solvent, and end what it took over before
 * the next price. If one of these fails, others may have to pay although the ledger did everything right.
 */
import { type Breach, breach, dollars } from './breach.ts';
import type { RawRound } from './raw-records.ts';
import { type EquityOf, house, roundOf } from './reference-equity.ts';
import type { TransactionStep } from './step.ts';

/** The first assumption that this transaction breaks. */
export function brokenAssumption(step: TransactionStep, equityOf: EquityOf): Breach | null {
  const { before, after, transaction, receipt } = step;
  if (transaction === null || receipt.code !== 0) return null;
  const { kind, prices = [], about } = transaction;
  if (kind === 'close' && about !== null) {
    const { equity } = equityOf(before, about);
    return equity < 0n ? breach('too-late', { account: about, lack: dollars(-equity) }) : null;
  }
  const round = kind === 'price' ? roundOf(after) : null;
  if (round === null) return null;
  const last = roundOf(before);
  return checkOracle(round.spot, prices) ?? (last && checkMove(last, round)) ?? checkKept(step, equityOf);
}

/** No margin covers the positions of the house. Those that can lose nothing more do not count. */
function checkKept({ before }: TransactionStep, equityOf: EquityOf): Breach | null {
  const { maintenance } = equityOf(before, house);
  return maintenance > 0n ? breach('house-kept', { risk: dollars(maintenance) }) : null;
}

/** Three oracles within one percent of the price outvote a liar. With fewer, nobody knows who lies. */
function checkOracle(spot: bigint, prices: readonly bigint[]): Breach | null {
  const agreeing = prices.filter((price) => !exceeds(spot, price, 1n));
  return agreeing.length >= 3 ? null : breach('false-oracle', { prices: prices.map(inDollars).join(', ') });
}

function checkMove(last: RawRound, next: RawRound): Breach | null {
  if (exceeds(last.spot, next.spot, 15n))
    return breach('jump', { from: inDollars(last.spot), to: inDollars(next.spot) });
  if (exceeds(last.volatility, next.volatility, 25n))
    return breach('volatility', { from: last.volatility / percent, to: next.volatility / percent });
  const hours = (next.time - last.time + 3_599n) / 3_600n;
  return hours > 24n ? breach('gap', { hours }) : null;
}

function exceeds(from: bigint, to: bigint, maxPercent: bigint): boolean {
  return 100n * (to > from ? to - from : from - to) > maxPercent * from;
}

/** From 18 decimals to 6. */
function inDollars(price: bigint): string {
  return dollars(price / 10n ** 12n);
}

const percent = 10n ** 16n;
