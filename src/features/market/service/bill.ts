/** Who pays what a trader cannot, as the page draws it: layer by layer, with what each one has. */
import {
  type AccountShare,
  type LayerPayments,
  type Layers,
  sumOf,
  waterfall,
} from '../model/margin/waterfall.ts';
import type { Bill, Payer } from '../model/picture.ts';
import { larger, smaller } from '../model/pricing/fixed-point.ts';

/** What the layers would pay. Nothing, if `missing` is not above zero. */
export function billFor(missing: bigint, layers: Layers): Bill {
  const amount = larger(missing, 0n);
  return billOf(amount, layers, waterfall(amount, layers));
}

/** What the layers did pay. */
export function billOf(missing: bigint, layers: Layers, payments: LayerPayments): Bill {
  const { survivors } = layers;
  const members = survivors.reduce((sum, { contribution }) => sum + contribution, 0n);
  const again = survivors.reduce((sum, { contribution, cash }) => sum + smaller(contribution, cash), 0n);
  const payers: readonly Payer[] = [
    { who: 'trader', has: layers.defaulter, pays: payments.defaulter, shares: [] },
    { who: 'house', has: layers.capital, pays: payments.capital, shares: [] },
    { who: 'members', has: members, ...paid(payments.contributions) },
    { who: 'again', has: again, ...paid(payments.assessments) },
    { who: 'nobody', has: 0n, pays: payments.uncovered, shares: [] },
  ];
  return { missing, payers };
}

function paid(shares: readonly AccountShare[]): Pick<Payer, 'pays' | 'shares'> {
  return { pays: sumOf(shares), shares: shares.filter(({ amount }) => amount > 0n) };
}
