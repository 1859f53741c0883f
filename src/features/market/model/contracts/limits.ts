/** Limits of a contract, and how a refusal names the one that is broken. */
import { amountEnd } from '../../../../core/kernel/amount.ts';

export const termLimits = {
  /** Steps of a process, or parts of a payoff. */
  nodes: 256,
  /** Levels of nesting: of a process, of a payoff and of each expression. */
  depth: 64,
  /** Encoded size. */
  bytes: 8192,
  /** Five years: how far from now the last timeout may lie. */
  seconds: 157_680_000n,
  /** The highest price, in the smallest units of the settlement asset: a thousand million USD. */
  price: 1_000_000_000_000_000n,
  /** No number in a contract may be larger, and no negative one further from zero. */
  number: amountEnd - 1n,
} as const;

/**
 * `early`: a time lies before the one that leads to it; `late`: too far in the future. `number`: an
 * expression can leave the range of numbers. `asset`: the largest known one was expected. `choice`: the two
 * sides of a choice must pay at one time.
 */
export type TermRule = 'nodes' | 'depth' | 'bytes' | 'early' | 'late' | 'number' | 'asset' | 'choice';

/** The place in a term: the names of its members, and indexes of lists, from the root on. */
export type TermPath = readonly (string | number)[];

export interface TermRefusal {
  readonly rule: TermRule;
  readonly path: TermPath;
  readonly expected: bigint;
  readonly found: bigint;
}

export type RefuseTerm = (rule: TermRule, path: TermPath, expected: bigint, found: bigint) => void;
