/** Everything that the page shows about a contract, computed by the ledger's own functions. */

import { nice } from 'd3';
import { cent, usd, wholeDollar } from '../../../../core/kernel/assets.ts';
import type { IntRange } from '../../model/contracts/expression.ts';
import { type FairPrice, fairPrice } from '../../model/contracts/fair-price.ts';
import { bought } from '../../model/contracts/instruments.ts';
import { type Payoff, payoffAt } from '../../model/contracts/payoff.ts';
import { type PayoffPoint, payoffLine } from '../../model/contracts/payoff-line.ts';
import {
  debtAt,
  type Exposure,
  gaps,
  type Payout,
  type Security,
  securityByClearing,
  securityInEscrow,
} from '../../model/contracts/security.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import { outOfDomain } from '../../model/pricing/black-scholes.ts';
import { interestRate } from '../../model/pricing/inputs.ts';
import { flawWords } from '../../text/contracts.ts';
import { type Flaw, start, termsOf } from './blocks.ts';
import type { Draft } from './draft.ts';
import { type AmountNotation, parseContractAmount, waysToWrite } from './typed-amounts.ts';

export interface Secured extends Security {
  readonly gaps: readonly IntRange[];
}

export interface ContractAnalysis {
  /** In whole cents. */
  readonly worth: FairPrice;
  readonly spot: bigint;
  /** The deposits cover every price up to this one. */
  readonly highest: bigint;
  /** The prices that the drawing shows. */
  readonly prices: IntRange;
  /** The contract with what is paid at the start. */
  readonly whole: Payoff;
  readonly line: readonly PayoffPoint[];
  /** What the terms promise the holder at a price, with what was paid at the start. */
  readonly promisedAt: (price: bigint) => bigint;
  /** What the escrow really pays of that. Without an escrow, it is what the terms promise. */
  readonly payoutAt: (price: bigint) => Payout;
  readonly debtAt: (price: bigint) => Exposure;
  readonly escrow: Secured | null;
  readonly clearing: Secured | null;
}

type FieldName = 'spot' | 'volatility' | 'highest';
export type Problems = { readonly flaw: Flaw | null } & Readonly<Partial<Record<FieldName, string>>>;

const pricer = createPricer();

export function problemsOf(draft: Draft): Problems | null {
  const { flaw } = termsOf(draft.parts);
  const [spot, highest] = [wadOf(draft.spot), wadOf(draft.highest)];
  const volatility = parseContractAmount(draft.volatility, 'percent');
  const price = 'Expected a price up to 1,000,000 USD.';
  const problems = {
    flaw,
    ...((spot === null || outOfDomain({ spot }) !== null) && {
      spot: unclear(draft.spot, 'dollars') ?? price,
    }),
    ...((volatility === null || outOfDomain({ volatility }) !== null) && {
      volatility: unclear(draft.volatility, 'percent') ?? 'Expected 1 to 1,000 percent.',
    }),
    ...((highest === null || outOfDomain({ spot: highest }) !== null) && {
      highest: unclear(draft.highest, 'dollars') ?? price,
    }),
  };
  return flaw === null && Object.keys(problems).length === 1 ? null : problems;
}

/** Only for a draft without problems. */
export function analyseContract(draft: Omit<Draft, 'lookedAt'>): ContractAnalysis {
  const { payoff } = termsOf(draft.parts);
  const quote = {
    spot: wadOf(draft.spot) ?? 0n,
    volatility: parseContractAmount(draft.volatility, 'percent') ?? 0n,
    rate: BigInt(interestRate) * 10n ** 16n,
    time: start,
  };
  const spot = parseContractAmount(draft.spot, 'dollars') ?? 0n;
  const highest = parseContractAmount(draft.highest, 'dollars') ?? 0n;
  const fair = fairPrice(payoff, quote);
  // People pay whole cents.
  const worth = { ...fair, amount: (fair.amount / cent) * cent };
  const premium = draft.paid ? worth.amount : 0n;
  const whole = bought(premium, payoff);
  const escrow = securityInEscrow(payoff, highest, quote, premium);
  const prices = pricesToShow(payoff, spot);
  const secured = (security: Security | null) =>
    security && { ...security, gaps: gaps(payoff, security, prices) };
  return {
    worth,
    spot,
    highest,
    prices,
    whole,
    line: payoffLine(whole, prices),
    promisedAt: (price) => payoffAt(whole, price),
    payoutAt: (price) => escrow?.payoutAt(price) ?? { gain: payoffAt(whole, price), unpaid: [] },
    debtAt: (price) => debtAt(payoff, start, price),
    escrow: secured(escrow),
    clearing: secured(securityByClearing(payoff, quote, pricer)),
  };
}

/** From zero to twice today's price, or to where the last bend can be seen. */
function pricesToShow(payoff: Payoff, spot: bigint): IntRange {
  const far = 1_000_000_000_000n;
  const bends = payoffLine(payoff, { low: 0n, high: far }).slice(1, -1);
  const last = bends.at(-1)?.price ?? 0n;
  const maxPrice = 2n * spot > (last * 5n) / 4n ? 2n * spot : (last * 5n) / 4n;
  const [, high] = nice(0, dollars(maxPrice), 6);
  return { low: 0n, high: unitsOfDollars(high) };
}

/** Dollars with the 18 decimals of the pricer. */
function wadOf(text: string): bigint | null {
  const units = parseContractAmount(text, 'dollars');
  return units === null ? null : units * 10n ** BigInt(18 - usd.decimals);
}

function unclear(found: string, measure: AmountNotation): string | null {
  const ways = waysToWrite(found, measure);
  return ways === undefined ? null : flawWords({ rule: 'amount', expected: 0n, found, ways });
}

/** Money as the drawing's scales need it. Only pixels are computed from it. */
export function dollars(units: bigint): number {
  return Number(units) / Number(wholeDollar);
}

export function unitsOfDollars(amount: number): bigint {
  return BigInt(Math.round(amount * Number(wholeDollar)));
}
