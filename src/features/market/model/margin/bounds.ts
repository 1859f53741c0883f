/**
 * Two bounds on what an account in trouble may give away: in a trade, and in the auction of its positions.
 * Without them, a partner could take the money, and the others would pay (CPSS and IOSCO, Principles for
 * Financial Market Infrastructures, 2012, principle 13: contain losses).
 */
import { absolute, smaller } from '../pricing/fixed-point.ts';

/** Amounts are in the smallest unit of USD. */
export interface MarginCover {
  readonly equity: bigint;
  readonly maintenance: bigint;
}

/**
 * True if a trade lowers the margin, and the equity covers it no worse than before: neither in USD, nor as a
 * part of it. So a solvent account stays solvent. An insolvent one may lose nothing.
 */
export function isSafer(was: MarginCover, is: MarginCover): boolean {
  if (is.maintenance >= was.maintenance) return false;
  if (was.equity < 0n) return is.equity >= was.equity;
  return (
    is.equity - is.maintenance >= was.equity - was.maintenance &&
    is.equity * was.maintenance >= was.equity * is.maintenance
  );
}

/**
 * What a bidder may get on top of the price of an estate's positions: at most their margin. A solvent estate
 * offers no more than it has left, so nobody else pays. An insolvent one offers no more than it lacks, so a
 * small loss cannot be made a large one.
 */
export function maxReward({ equity, maintenance }: MarginCover): bigint {
  return smaller(maintenance, absolute(equity));
}
