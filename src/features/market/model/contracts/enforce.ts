/**
 * A payoff as an escrow contract: both sides deposit collateral, the contract pays what the payoff owes, and
 * closes. Nobody can default. If a side owes more than its collateral, the other side gets less: the step
 * says so with the effect `short`. Margin and a clearing house cover that gap instead.
 */

import { assets } from '../../../../core/kernel/assets.ts';
import { codes } from '../codes.ts';
import { larger, smaller } from '../pricing/fixed-point.ts';
import { debtsOf, oracle, owedTo, type PaymentPrerequisites, type PayoffDebt, priceName } from './debts.ts';
import {
  type Action,
  type Amount,
  type ContractEffect,
  type ContractInput,
  openedAt,
  step,
  type Term,
  type VariableName,
} from './escrow.ts';
import { evaluate, type IntRange, number } from './expression.ts';
import { termLimits } from './limits.ts';
import { flows, net, type Payoff, type PriceAt } from './payoff.ts';
import { bendsOf } from './payoff-line.ts';
import { nothing, rangeOf } from './ranges.ts';

export interface Deposit {
  readonly by: 'holder' | 'writer';
  readonly asset: number;
  readonly amount: bigint;
}

export interface Agreement {
  /** Deposits must arrive before this time; otherwise the contract returns what it has. */
  readonly start: bigint;
  /** Seconds that the oracle has to name a price. After them the contract returns what it holds. */
  readonly grace: bigint;
  readonly deposits: readonly Deposit[];
}

/** The deposits that cover the payoff while the price stays in this range. */
export function collateralFor(payoff: Payoff, start: bigint, prices: IntRange): readonly Deposit[] {
  const outcomes = bendsOf(payoff, prices).map((price) => net(flows(payoff, start, () => price)));
  return (['writer', 'holder'] as const).flatMap((by) =>
    assets.flatMap(({ number: asset }) => {
      const amount = outcomes
        .map((all) => all.filter((flow) => flow.asset === asset && flow.amount > 0n === (by === 'writer')))
        .map((paid) => paid.reduce((sum, flow) => sum + (by === 'writer' ? flow.amount : -flow.amount), 0n))
        .reduce(larger, 0n);
      return amount > 0n ? [{ by, asset, amount }] : [];
    }),
  );
}

/** The process for a payoff that has passed `checkPayoff`. It can still be too large: see `checkTerm`. */
export function enforce(payoff: Payoff, { start, grace, deposits }: Agreement): Term {
  const needs: PaymentPrerequisites = { prices: new Set(), lets: [] };
  const debts = debtsOf(payoff, start, needs);
  const read = variableRanges(needs);
  const times = [...new Set([...needs.prices, ...debts.map(({ time }) => time)])];
  times.sort((a, b) => (a < b ? 1 : -1));
  let term: Term = { kind: 'close' };
  let following: bigint | null = null;
  for (const time of times) {
    term = payments(
      debts.filter((debt) => debt.time === time),
      read,
      term,
    );
    for (const { name, value } of needs.lets.filter((binding) => binding.time === time).reverse())
      term = { kind: 'let', name, value, next: term };
    const isAsked = needs.prices.has(time);
    const end: bigint = time + grace;
    if (isAsked) term = askPrice(time, following === null ? end : smaller(following, end), term);
    if (isAsked || time > start) term = { kind: 'when', cases: [], timeout: time, late: term };
    following = time;
  }
  return deposits.reduceRight((next: Term, deposit) => afterDeposit(deposit, start, next), term);
}

/**
 * What the escrow contract does under these prices, from the first deposit to the end. It runs the real
 * process. A price beyond the limit counts as a silent oracle.
 */
export function effectsOf(payoff: Payoff, agreement: Agreement, priceAt: PriceAt): readonly ContractEffect[] {
  let run = step(enforce(payoff, agreement), openedAt(0n), 0n);
  const effects: ContractEffect[] = [...run.effects];
  while (run.term.kind === 'when') {
    const input = expectedInput(run.term.cases[0]?.action, () => priceAt(run.state.time));
    const next = input && step(run.term, run.state, run.state.time, input);
    run = next?.code === codes.OK ? next : step(run.term, run.state, run.term.timeout);
    effects.push(...run.effects);
  }
  return effects;
}

function expectedInput(action: Action | undefined, price: () => bigint): ContractInput | null {
  if (action?.kind === 'choice') return { ...action, number: price() };
  if (action?.kind === 'deposit') return { ...action, amount: evaluate(action.amount, () => 0n) };
  return null;
}

function afterDeposit({ by, asset, amount }: Deposit, start: bigint, next: Term): Term {
  const action = { kind: 'deposit', by, into: by, asset, amount: number(amount) } as const;
  return { kind: 'when', cases: [{ action, next }], timeout: start, late: { kind: 'close' } };
}

function askPrice(time: bigint, timeout: bigint, next: Term): Term {
  const bounds = [{ low: 0n, high: termLimits.price }];
  const action = { kind: 'choice', name: priceName(time), by: oracle, bounds } as const;
  return { kind: 'when', cases: [{ action, next }], timeout, late: { kind: 'close' } };
}

/** One payment for each asset and direction in which something can be owed. */
function payments(debts: readonly PayoffDebt[], read: (name: VariableName) => IntRange, last: Term): Term {
  const ways = assets.flatMap(({ number: asset }) => {
    const some = debts.filter((debt) => debt.asset === asset);
    return [
      { from: 'writer', to: 'holder', asset, amount: owedTo('holder', some) } as const,
      { from: 'holder', to: 'writer', asset, amount: owedTo('writer', some) } as const,
    ];
  });
  return ways
    .filter(({ amount }) => canBePaid(amount, read))
    .reduceRight((next: Term, way) => ({ kind: 'pay', ...way, inside: false, next }), last);
}

/** Also true for an amount that is too large or nested too deeply: `checkTerm` names it. */
function canBePaid(amount: Amount, read: (name: VariableName) => IntRange): boolean {
  let isRefused = false;
  const refuse = () => {
    isRefused = true;
  };
  const { high } = rangeOf(amount, { read, refuse }, []);
  return isRefused || high > 0n;
}

/** The range of each price and each remembered number. */
function variableRanges({ lets }: PaymentPrerequisites): (name: VariableName) => IntRange {
  const known: Record<string, IntRange> = {};
  const read = ({ name, by }: VariableName): IntRange =>
    by === oracle ? { low: 0n, high: termLimits.price } : (known[name] ?? nothing);
  for (const { name, value } of lets) known[name] = rangeOf(value, { read, refuse: () => {} }, []);
  return read;
}
