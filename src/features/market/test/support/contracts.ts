/**
 * src/features/market/test/vectors/contracts.json in the types of the ledger, and the money that contracts
 * hold.
 */

import { codes } from '../../model/codes.ts';
import type {
  Action,
  Amount,
  ContractInput,
  EscrowResult,
  EscrowState,
  Term,
  TermCondition,
} from '../../model/contracts/escrow.ts';
import { type ArithmeticOperator, apply, number } from '../../model/contracts/expression.ts';
import type { Written, WrittenTerm } from './vectors.ts';

/** The vectors call the price `px`. */
function nameOf(written: unknown): string {
  return written === 'px' ? 'price' : String(written);
}

export function termOf(written: WrittenTerm): Term {
  switch (written.t) {
    case 'Close':
      return { kind: 'close' };
    case 'Pay': {
      const { from, to, asset, v, k } = written;
      const inside = to.acct !== undefined;
      const payee = to.acct ?? to.party ?? '';
      return { kind: 'pay', from, to: payee, inside, asset, amount: amountOf(v), next: termOf(k) };
    }
    case 'If':
      return { kind: 'if', test: testOf(written.o), yes: termOf(written.a), no: termOf(written.b) };
    case 'When': {
      const cases = written.cases.map(({ act, k }) => ({ action: actionOf(act), next: termOf(k) }));
      return { kind: 'when', cases, timeout: BigInt(written.at), late: termOf(written.k) };
    }
  }
}

export function inputOf([kind, first, second, third, fourth]: Written): ContractInput {
  if (kind === 'deposit')
    return {
      kind,
      into: first as string,
      by: second as string,
      asset: third as number,
      amount: BigInt(fourth as number),
    };
  if (kind === 'choice')
    return { kind, name: nameOf(first), by: second as string, number: BigInt(third as number) };
  throw new Error(`unknown input ${kind}`);
}

function actionOf([kind, first, second, third, fourth]: Written): Action {
  if (kind === 'deposit')
    return {
      kind,
      into: first as string,
      by: second as string,
      asset: third as number,
      amount: amountOf(fourth as Written),
    };
  if (kind !== 'choice') throw new Error(`unknown action ${kind}`);
  const bounds = (third as [number, number][]).map(([low, high]) => ({
    low: BigInt(low),
    high: BigInt(high),
  }));
  return { kind, name: nameOf(first), by: second as string, bounds };
}

const operators: Readonly<Record<string, ArithmeticOperator>> = {
  sub: 'subtract',
  mul: 'multiply',
  div: 'divide',
  min: 'min',
  max: 'max',
};

function amountOf([kind, left, right]: Written): Amount {
  if (kind === 'const') return number(BigInt(left as number));
  if (kind === 'choice') return { kind: 'read', source: { name: nameOf(left), by: right as string } };
  const operator = operators[kind];
  if (!operator) throw new Error(`unknown operator ${kind}`);
  return apply(operator, amountOf(left as Written), amountOf(right as Written));
}

function testOf([kind, left, right]: Written): TermCondition {
  if (kind !== 'ge') throw new Error(`unknown comparison ${kind}`);
  return { kind: 'at-least', left: amountOf(left as Written), right: amountOf(right as Written) };
}

/** Deposits minus payments, by asset: what a contract must hold after these steps. */
export function kept(
  steps: readonly { readonly input: ContractInput | null; readonly outcome: EscrowResult }[],
): Readonly<Record<number, bigint>> {
  const sums: Record<number, bigint> = {};
  const add = (asset: number, amount: bigint) => {
    sums[asset] = (sums[asset] ?? 0n) + amount;
  };
  for (const { input, outcome } of steps) {
    if (outcome.code !== codes.OK) continue;
    if (input?.kind === 'deposit') add(input.asset, input.amount);
    for (const effect of outcome.effects) if (effect.kind === 'pay') add(effect.asset, -effect.amount);
  }
  return sums;
}

/** What the contract's accounts hold, by asset, with a zero for each asset in `like`. */
export function held(state: EscrowState, like: Readonly<Record<number, bigint>>): typeof like {
  const sums: Record<number, bigint> = Object.fromEntries(Object.keys(like).map((asset) => [asset, 0n]));
  for (const { asset, amount } of state.accounts) sums[asset] = (sums[asset] ?? 0n) + amount;
  return sums;
}
