/**
 * A payoff as a book of calls and puts, so that a clearing house can margin it. Every payoff that is a line
 * with bends equals such a book at every price. A jump becomes a steep piece of line.
 */
import { wholeBitcoin, wholeDollar } from '../../../../core/kernel/assets.ts';
import type { OptionKind } from '../margin/scenarios.ts';
import { absolute, larger } from '../pricing/fixed-point.ts';
import { termLimits } from './limits.ts';
import { type Payoff, payoffAt } from './payoff.ts';
import { type PayoffPoint, payoffLine } from './payoff-line.ts';

export interface Lot {
  readonly kind: OptionKind;
  /** In the smallest units of USD. */
  readonly strike: bigint;
  /** In contracts times 10^8, as a contract is for one bitcoin. Negative for contracts sold. */
  readonly quantity: bigint;
}

export interface OptionLots {
  readonly lots: readonly Lot[];
  /** What the holder gets whatever the price, in the smallest units of USD. */
  readonly fixed: bigint;
}

interface Bend extends PayoffPoint {
  /** How much steeper the line is after it, in bitcoins times 10^8. */
  readonly change: bigint;
}

/** How many dollars below a jump the line that replaces it begins. */
const rampDollars = 1000n;

export function bookOf(payoff: Payoff): OptionLots {
  const pieces = piecesOf(withoutJumps(payoff));
  const [first, last] = [pieces[0]?.slope ?? 0n, pieces.at(-1)?.slope ?? 0n];
  const bends = pieces.slice(1).map(({ from, slope }, index) => ({
    ...from,
    change: slope - (pieces[index]?.slope ?? 0n),
  }));
  const middle = middleOf(bends, pieces[0]);
  const above = bends.filter(({ price }) => price > middle.price);
  const below = bends.filter(({ price }) => price < middle.price);
  const lots: readonly Lot[] = [
    ...below.map(({ price, change }) => ({ kind: 'put', strike: price, quantity: change }) as const),
    { kind: 'put', strike: middle.price, quantity: -first - sum(below) },
    { kind: 'call', strike: middle.price, quantity: last - sum(above) },
    ...above.map(({ price, change }) => ({ kind: 'call', strike: price, quantity: change }) as const),
  ];
  return { lots: lots.filter(({ quantity }) => quantity !== 0n), fixed: middle.value };
}

/** Options above this point are calls, those below are puts. There the book pays only what is fixed. */
function middleOf(bends: readonly Bend[], piece: Piece | undefined): PayoffPoint {
  const [bend, ...others] = bends;
  if (bend)
    return others.reduce(
      (best, candidate) => (absolute(candidate.value) < absolute(best.value) ? candidate : best),
      bend,
    );
  if (!piece || piece.slope === 0n) return { price: 0n, value: piece?.from.value ?? 0n };
  const { from, slope } = piece;
  const price = from.price - (from.value * wholeBitcoin) / slope;
  // A line that is nowhere zero: a bitcoin for nothing.
  return price > 0n ? { price, value: 0n } : { price: 1n, value: from.value };
}

interface Piece {
  readonly from: PayoffPoint;
  readonly slope: bigint;
}

function piecesOf(line: readonly PayoffPoint[]): readonly Piece[] {
  return line.flatMap((from, index) => {
    const to = line[index + 1];
    if (!to || to.price === from.price) return [];
    return [{ from, slope: ((to.value - from.value) * wholeBitcoin) / (to.price - from.price) }];
  });
}

function withoutJumps(payoff: Payoff): readonly PayoffPoint[] {
  const line = payoffLine(payoff, { low: 0n, high: termLimits.price });
  return line.map((point, index) => {
    const after = point.price + 1n;
    if (line[index + 1]?.price !== after) return point;
    const price = larger(after - rampDollars * wholeDollar, line[index - 1]?.price ?? 0n);
    return { price, value: payoffAt(payoff, price) };
  });
}

function sum(bends: readonly Bend[]): bigint {
  return bends.reduce((total, { change }) => total + change, 0n);
}
