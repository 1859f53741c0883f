/** Everything that the page shows about a contract, computed by the ledger's own functions. */

import { nice } from 'd3';
import { unitsOf } from '../../kernel/amount.ts';
import { cent, usd } from '../../kernel/assets.ts';
import type { Range } from '../../ledger/contracts/expression.ts';
import { bought } from '../../ledger/contracts/instruments.ts';
import { type Payoff, payoffAt } from '../../ledger/contracts/payoff.ts';
import { type Point, payoffLine } from '../../ledger/contracts/payoff-line.ts';
import {
  cleared,
  type Debt,
  debtAt,
  escrowed,
  gaps,
  type Security,
  worthToday,
} from '../../ledger/contracts/security.ts';
import { createPricer } from '../../ledger/margin/pricer.ts';
import { outOfDomain } from '../../ledger/pricing/black-scholes.ts';
import { type Flaw, start, termsOf } from './blocks.ts';
import { dollars, unitsOfDollars } from './dollars.ts';
import type { Draft } from './draft.ts';

export interface Secured extends Security {
  readonly gaps: readonly Range[];
}

export interface Reckoning {
  /** Null if no price can be computed. */
  readonly worth: bigint | null;
  readonly spot: bigint;
  /** The prices that the drawing shows. */
  readonly prices: Range;
  /** The contract with what is paid at the start. */
  readonly whole: Payoff;
  readonly line: readonly Point[];
  /** What the holder gains at a price, with what was paid at the start. */
  readonly gainAt: (price: bigint) => bigint;
  readonly debtAt: (price: bigint) => Debt;
  readonly escrow: Secured | null;
  readonly clearing: Secured | null;
}

type FieldName = 'spot' | 'volatility' | 'highest';
export type Problems = { readonly flaw: Flaw | null } & Readonly<Partial<Record<FieldName, string>>>;

const pricer = createPricer();

export function problemsOf(draft: Draft): Problems | null {
  const { flaw } = termsOf(draft.parts);
  const [spot, volatility, highest] = [
    wad(draft.spot, 18),
    wad(draft.volatility, 16),
    wad(draft.highest, 18),
  ];
  const problems = {
    flaw,
    ...((spot === null || outOfDomain({ spot }) !== null) && {
      spot: 'Expected a price up to 1,000,000 dollars.',
    }),
    ...((volatility === null || outOfDomain({ volatility }) !== null) && {
      volatility: 'Expected 1 to 1,000 percent.',
    }),
    ...((highest === null || outOfDomain({ spot: highest }) !== null) && {
      highest: 'Expected a price up to 1,000,000 dollars.',
    }),
  };
  return flaw === null && Object.keys(problems).length === 1 ? null : problems;
}

/** Only for a draft without problems. */
export function reckon(draft: Omit<Draft, 'lookedAt'>): Reckoning {
  const { payoff } = termsOf(draft.parts);
  const quote = {
    spot: wad(draft.spot, 18) ?? 0n,
    volatility: wad(draft.volatility, 16) ?? 0n,
    rate: 0n,
    time: start,
  };
  const spot = wad(draft.spot, usd.decimals) ?? 0n;
  const exact = worthToday(payoff, quote, pricer);
  // People pay whole cents.
  const worth = exact && (exact / cent) * cent;
  const whole = bought(draft.paid ? (worth ?? 0n) : 0n, payoff);
  const prices = pricesToShow(payoff, spot);
  const secured = (security: Security | null) =>
    security && { ...security, gaps: gaps(payoff, security, prices) };
  return {
    worth,
    spot,
    prices,
    whole,
    line: payoffLine(whole, prices),
    gainAt: (price) => payoffAt(whole, price),
    debtAt: (price) => debtAt(payoff, start, price),
    escrow: secured(escrowed(payoff, wad(draft.highest, usd.decimals) ?? 0n, quote)),
    clearing: secured(cleared(payoff, quote, pricer)),
  };
}

/** From zero to twice today's price, or to where the last bend can be seen. */
function pricesToShow(payoff: Payoff, spot: bigint): Range {
  const far = 1_000_000_000_000n;
  const bends = payoffLine(payoff, { low: 0n, high: far }).slice(1, -1);
  const last = bends.at(-1)?.price ?? 0n;
  const most = 2n * spot > (last * 5n) / 4n ? 2n * spot : (last * 5n) / 4n;
  const [, high] = nice(0, dollars(most), 6);
  return { low: 0n, high: unitsOfDollars(high) };
}

function wad(text: string, decimals: number): bigint | null {
  return unitsOf(text.trim().replaceAll(',', ''), decimals);
}
