/** How the lab's bidders choose the fee that they ask on top of the calls' market value. */
import { wholeDollar } from '../../../core/kernel/assets.ts';
import type { Default } from './picture.ts';
import { smaller } from './pricing/fixed-point.ts';

/** The fees that the two bidders would like to earn. */
export const lowerFee: bigint = 20_000n * wholeDollar;
export const higherFee: bigint = 25_000n * wholeDollar;

export interface Offer {
  /** Null if the waterfall cannot even pay the market value. */
  readonly demand: bigint | null;
  /** What keeps the bidder from asking for its whole fee. */
  readonly limit: 'none' | 'reserve' | 'waterfall';
}

/** A bid above the ledger's reserve is refused, and one that the waterfall cannot pay never wins. */
export function makeOffer({ worth, reserve, cash, bill }: Default, fee: bigint): Offer {
  const value = -worth;
  const available = bill.payers.reduce((sum, { has }) => sum + has, cash);
  if (available < value) return { demand: null, limit: 'waterfall' };
  const highest = smaller(reserve, available);
  if (value + fee <= highest) return { demand: value + fee, limit: 'none' };
  return { demand: highest, limit: highest === reserve ? 'reserve' : 'waterfall' };
}
