/**
 * Who pays when a trader cannot. An estate is sold; what its cash does not cover is paid layer by layer,
 * first by the defaulter, then by the clearing house, then by the other members.
 */

import { invariant } from '../../../../core/kernel/assert.ts';
import { ceilDivide, smaller } from '../pricing/fixed-point.ts';

/** Amounts are in the smallest unit of USD. Only one of `returned` and `shortfall` is above zero. */
export interface CloseOut {
  /** Goes to the guarantee fund: 5 % of the maintenance margin, if there is as much. */
  readonly penalty: bigint;
  /** Goes back to the trader. */
  readonly returned: bigint;
  /** What the waterfall has to pay. */
  readonly shortfall: bigint;
}

/** `demand` is what the buyer of the estate's positions is paid; a buyer who pays demands less than zero. */
export function closeOut(cash: bigint, demand: bigint, maintenance: bigint): CloseOut {
  const rest = cash - demand;
  if (rest < 0n) return { penalty: 0n, returned: 0n, shortfall: -rest };
  const penalty = smaller(rest, ceilDivide(maintenance, 20n));
  return { penalty, returned: rest - penalty, shortfall: 0n };
}

/** What can be taken, layer by layer. */
export interface Layers {
  /** The defaulter's own contribution to the guarantee fund. */
  readonly defaulter: bigint;
  /** The clearing house's capital. */
  readonly capital: bigint;
  readonly survivors: readonly Survivor[];
}

/** Another member of the guarantee fund. */
export interface Survivor {
  readonly account: number;
  readonly contribution: bigint;
  /** What else it could pay. It is asked for at most its contribution once more. */
  readonly cash: bigint;
}

/** What each layer pays. All parts together are the amount. */
export interface LayerPayments {
  readonly defaulter: bigint;
  readonly capital: bigint;
  readonly contributions: readonly AccountShare[];
  /** On top of the contributions. */
  readonly assessments: readonly AccountShare[];
  /** Nobody pays this: those to whom the estate owes money receive less. */
  readonly uncovered: bigint;
}

export function waterfall(amount: bigint, { survivors, ...layers }: Layers): LayerPayments {
  const defaulter = smaller(amount, layers.defaulter);
  const capital = smaller(amount - defaulter, layers.capital);
  const mutual = amount - defaulter - capital;
  const contributions = shareProRata(mutual, survivors, ({ contribution }) => contribution);
  const beyond = mutual - sumOf(contributions);
  const assessments = shareProRata(beyond, survivors, ({ contribution, cash }) =>
    smaller(contribution, cash),
  );
  return { defaulter, capital, contributions, assessments, uncovered: beyond - sumOf(assessments) };
}

/** In proportion to what each can pay, and never more than that. */
function shareProRata(
  amount: bigint,
  survivors: readonly Survivor[],
  limitOf: (survivor: Survivor) => bigint,
): readonly AccountShare[] {
  const limits = survivors.map((survivor) => ({ account: survivor.account, amount: limitOf(survivor) }));
  return proRata(smaller(amount, sumOf(limits)), limits);
}

export interface AccountShare {
  readonly account: number;
  /** A weight or a share. */
  readonly amount: bigint;
}

/**
 * Divides whole units in proportion to weights, without a remainder and whatever the order of the parts. The
 * shares, ascending by account. Each share is rounded down, and the units left go to the largest remainders,
 * one each; of equal ones to the lowest account. While `total` is at most the sum of the weights, no share
 * exceeds its weight.
 */
export function proRata(total: bigint, weights: readonly AccountShare[]): readonly AccountShare[] {
  const sum = sumOf(weights);
  invariant(total === 0n || (total > 0n && sum > 0n), `expected weights to divide ${total}, found ${sum}`);
  const divisor = sum === 0n ? 1n : sum;
  const parts = weights.map(({ account, amount }) => ({
    account,
    amount: (total * amount) / divisor,
    remainder: (total * amount) % divisor,
  }));
  const left = total - sumOf(parts);
  return parts
    .sort((a, b) => (a.remainder === b.remainder ? byAccount(a, b) : a.remainder > b.remainder ? -1 : 1))
    .map(({ account, amount }, rank) => ({ account, amount: BigInt(rank) < left ? amount + 1n : amount }))
    .sort(byAccount);
}

export function sumOf(parts: readonly AccountShare[]): bigint {
  return parts.reduce((sum, { amount }) => sum + amount, 0n);
}

function byAccount(a: AccountShare, b: AccountShare): number {
  return a.account - b.account;
}
