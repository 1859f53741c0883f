/**
 * Ready-made contracts that no payoff can express, because what they pay depends on what people do: a
 * purchase with an arbiter, and a loan against bitcoins.
 */
import { wholeBitcoin } from '../../../../core/kernel/assets.ts';
import { oracle } from './debts.ts';
import type { Action, Amount, Party, Term } from './escrow.ts';
import { apply, number } from './expression.ts';
import { bitcoin, dollar } from './payoff.ts';

const close: Term = { kind: 'close' };

export interface Purchase {
  readonly asset: number;
  readonly price: bigint;
  /** The buyer must have paid in by then. */
  readonly funded: bigint;
  /** The seller is paid then, unless the buyer has disputed it. */
  readonly accepted: bigint;
  /** The arbiter must have decided by then; otherwise the buyer gets the money back. */
  readonly decided: bigint;
}

/**
 * What people decide in a purchase, in the order of the numbers in a transaction, and the choices of its
 * terms.
 */
export const answers = [
  { answer: 'accept', name: 'ok', number: 1n },
  { answer: 'dispute', name: 'dispute', number: 1n },
  { answer: 'pay', name: 'rule', number: 1n },
  { answer: 'refund', name: 'rule', number: 0n },
] as const;

export function purchase({ asset, price, funded, accepted, decided }: Purchase): Term {
  const paid = pay('buyer', 'seller', asset, number(price), close);
  const ruling = when(decided, close, [
    [choice('rule', 'arbiter', 0n), close],
    [choice('rule', 'arbiter', 1n), paid],
  ]);
  const decision = when(accepted, paid, [
    [choice('ok', 'buyer', 1n), paid],
    [choice('dispute', 'buyer', 1n), ruling],
  ]);
  return when(funded, close, [[deposit('buyer', asset, price), decision]]);
}

export interface SecuredLoan {
  /** In the smallest units of a bitcoin. */
  readonly collateral: bigint;
  readonly principal: bigint;
  /** With interest. */
  readonly repayment: bigint;
  /** At this price or a lower one, the collateral repays the lender at once. */
  readonly soldAt: bigint;
  /** The last times for the collateral, for the principal and for the repayment. */
  readonly secured: bigint;
  readonly lent: bigint;
  readonly due: bigint;
}

/** Without repayment the lender gets the collateral. */
export function securedLoan(loan: SecuredLoan): Term {
  const { collateral, principal, repayment } = loan;
  const price: Amount = { kind: 'read', source: { name: 'price', by: oracle } };
  const owed = apply('divide', apply('multiply', number(repayment), number(wholeBitcoin)), price);
  const toLender = (asset: number, amount: Amount) => pay('borrower', 'lender', asset, amount, close);
  const low: Action = { kind: 'choice', name: 'price', by: oracle, bounds: [{ low: 0n, high: loan.soldAt }] };
  const running = when(loan.due, toLender(bitcoin, number(collateral)), [
    [deposit('borrower', dollar, repayment), toLender(dollar, number(repayment))],
    [low, toLender(bitcoin, apply('min', number(collateral), owed))],
  ]);
  const started = pay('lender', 'borrower', dollar, number(principal), running);
  const secured = when(loan.lent, close, [[deposit('lender', dollar, principal), started]]);
  return when(loan.secured, close, [[deposit('borrower', bitcoin, collateral), secured]]);
}

function when(timeout: bigint, late: Term, cases: readonly (readonly [action: Action, next: Term])[]): Term {
  return { kind: 'when', cases: cases.map(([action, next]) => ({ action, next })), timeout, late };
}

function pay(from: Party, to: Party, asset: number, amount: Amount, next: Term): Term {
  return { kind: 'pay', from, to, inside: false, asset, amount, next };
}

function deposit(by: Party, asset: number, amount: bigint): Action {
  return { kind: 'deposit', by, into: by, asset, amount: number(amount) };
}

function choice(name: string, by: Party, only: bigint): Action {
  return { kind: 'choice', name, by, bounds: [{ low: only, high: only }] };
}
