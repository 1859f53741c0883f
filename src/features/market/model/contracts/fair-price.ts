/** What a payoff is worth to its holder today, in the model of Black and Scholes. */
import type { OracleQuote } from '../margin/scenarios.ts';
import { discount, optionPrices, priceUnits } from '../pricing/black-scholes.ts';
import { larger } from '../pricing/fixed-point.ts';
import { debtsOf, type PaymentPrerequisites } from './debts.ts';
import { give, scale } from './instruments.ts';
import { termLimits } from './limits.ts';
import type { Payoff } from './payoff.ts';
import { payoffLine } from './payoff-line.ts';

export interface FairPrice {
  /** In the smallest units of USD. */
  readonly amount: bigint;
  /** False if a payment depends on the price of an earlier day, because both are priced as of one day. */
  readonly isExact: boolean;
}

/** From 6 decimals to 18. */
const wadPerUnit = 10n ** 12n;

export function fairPrice(payoff: Payoff, quote: OracleQuote): FairPrice {
  let sum = 0n;
  let isExact = true;
  for (const part of splitIntoParts(payoff)) {
    const needs: PaymentPrerequisites = { prices: new Set(), lets: [] };
    const paidAt = debtsOf(part, quote.time, needs).map(({ time }) => time);
    const decidedAt = needs.prices.size > 0 ? [...needs.prices] : paidAt;
    sum += priceAsOf(part, decidedAt.reduce(larger, quote.time), quote);
    if (new Set([...decidedAt, ...paidAt]).size > 1) isExact = false;
  }
  return { amount: sum / priceUnits, isExact };
}

/** Parts whose prices add up, so that each can have its own day. */
function splitIntoParts(payoff: Payoff): readonly Payoff[] {
  if (payoff.kind === 'both') return [payoff.left, payoff.right].flatMap(splitIntoParts);
  if (payoff.kind === 'give') return splitIntoParts(payoff.of).map(give);
  if (payoff.kind === 'scale') return splitIntoParts(payoff.of).map((part) => scale(payoff.by, part));
  return [payoff];
}

/**
 * In USD with 36 decimals. Each straight piece of the payoff's line is a spread of two calls. A jump is a
 * piece that is a millionth of a dollar wide, so its spread costs what the formula of a digital option says.
 */
function priceAsOf(payoff: Payoff, expiry: bigint, quote: OracleQuote): bigint {
  const seconds = expiry - quote.time;
  const callPrice = (strike: bigint): bigint => {
    if (strike === 0n) return (quote.spot * priceUnits) / wadPerUnit;
    // The last piece goes on for ever.
    if (strike === termLimits.price) return 0n;
    return optionPrices({ ...quote, strike: strike * wadPerUnit, seconds }).call;
  };
  const line = payoffLine(payoff, { low: 0n, high: termLimits.price });
  let price = discount((line[0]?.value ?? 0n) * priceUnits, quote.rate, seconds);
  for (const [index, from] of line.entries()) {
    const to = line[index + 1];
    if (to === undefined || to.value === from.value) continue;
    const spread = callPrice(from.price) - callPrice(to.price);
    price += (spread * (to.value - from.value)) / (to.price - from.price);
  }
  return price;
}
