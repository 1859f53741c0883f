/**
 * A contract as a process that holds money: it waits for deposits and choices, pays, and ends. There are no
 * loops, and every wait has a timeout, so each contract ends and then holds nothing. After Marlowe Core
 * (Lamela Seijas, Nemish, Smith and Thompson, 2020).
 */

import { amountEnd } from '../../../../core/kernel/amount.ts';
import { codes } from '../codes.ts';
import { smaller } from '../pricing/fixed-point.ts';
import { type Expression, evaluate, holds, type IntRange, type Test } from './expression.ts';

/** A role in the contract, such as `buyer`. The ledger knows which account plays it. */
export type Party = string;

/** A number that the contract remembers: chosen `by` a party, or set by `let`, which has no party. */
export interface VariableName {
  readonly name: string;
  readonly by: Party;
}

export type Amount = Expression<VariableName>;
export type TermCondition = Test<VariableName>;

export type Term =
  | { readonly kind: 'close' }
  | {
      readonly kind: 'pay';
      readonly from: Party;
      readonly to: Party;
      /** True if the money stays in the contract, in the account of `to`. */
      readonly inside: boolean;
      readonly asset: number;
      readonly amount: Amount;
      readonly next: Term;
    }
  | { readonly kind: 'if'; readonly test: TermCondition; readonly yes: Term; readonly no: Term }
  | {
      readonly kind: 'when';
      readonly cases: readonly WhenCase[];
      /** From this time on, the contract goes on with `late`. */
      readonly timeout: bigint;
      readonly late: Term;
    }
  | { readonly kind: 'let'; readonly name: string; readonly value: Amount; readonly next: Term };

export interface WhenCase {
  readonly action: Action;
  readonly next: Term;
}

/** What a contract waits for. */
export type Action =
  | {
      readonly kind: 'deposit';
      readonly by: Party;
      /** Whose account in the contract receives it. */
      readonly into: Party;
      readonly asset: number;
      readonly amount: Amount;
    }
  | ({ readonly kind: 'choice'; readonly bounds: readonly IntRange[] } & VariableName)
  | { readonly kind: 'notify'; readonly test: TermCondition };

/** What somebody sends to a contract. The ledger checks that `by` has signed it. */
export type ContractInput =
  | {
      readonly kind: 'deposit';
      readonly by: Party;
      readonly into: Party;
      readonly asset: number;
      readonly amount: bigint;
    }
  | ({ readonly kind: 'choice'; readonly number: bigint } & VariableName)
  | { readonly kind: 'notify' };

/** Lists are ascending, so one state has one encoding. */
export interface EscrowState {
  readonly accounts: readonly ContractBalance[];
  readonly numbers: readonly Remembered[];
  /** The time of the last step. */
  readonly time: bigint;
}

export interface ContractBalance {
  readonly party: Party;
  readonly asset: number;
  /** Above zero. */
  readonly amount: bigint;
}

export interface Remembered extends VariableName {
  readonly number: bigint;
}

/** `short`: the account held less than it owed. `nothing`: the amount was zero or less. */
export type ContractEffect =
  | { readonly kind: 'pay'; readonly party: Party; readonly asset: number; readonly amount: bigint }
  | {
      readonly kind: 'short';
      readonly from: Party;
      readonly to: Party;
      readonly asset: number;
      readonly owed: bigint;
      readonly paid: bigint;
    }
  | { readonly kind: 'nothing'; readonly from: Party; readonly to: Party; readonly asset: number };

export type StepCode = (typeof codes)['OK' | 'E_TIME' | 'E_NO_MATCH' | 'E_OVERFLOW'];

export interface EscrowResult {
  readonly code: StepCode;
  readonly term: Term;
  readonly state: EscrowState;
  readonly effects: readonly ContractEffect[];
}

export function openedAt(time: bigint): EscrowState {
  return { accounts: [], numbers: [], time };
}

/**
 * Runs the contract as far as it goes at time `now`, takes the input and runs on. A refused step changes
 * nothing. The term must have passed `checkTerm`, which also keeps its numbers below 2^96.
 */
export function step(
  term: Term,
  state: EscrowState,
  now: bigint,
  input: ContractInput | null = null,
): EscrowResult {
  const refused = (code: StepCode): EscrowResult => ({ code, term, state, effects: [] });
  if (now < state.time) return refused(codes.E_TIME);
  const waiting = settle({ code: codes.OK, term, state: { ...state, time: now }, effects: [] });
  if (input === null) return waiting;
  const found = waiting.term.kind === 'when' ? caseFor(waiting.term.cases, waiting.state, input) : undefined;
  if (!found) return refused(codes.E_NO_MATCH);
  const after = applyInput(waiting.state, input);
  return after ? settle({ ...waiting, term: found.next, state: after }) : refused(codes.E_OVERFLOW);
}

/** What the contract remembers under a name, or zero. */
export function recall(state: EscrowState): (name: VariableName) => bigint {
  return ({ name, by }) =>
    state.numbers.find((entry) => entry.name === name && entry.by === by)?.number ?? 0n;
}

/** Reduces until the contract waits or has ended. Each round makes the term smaller. */
function settle(from: EscrowResult): EscrowResult {
  let run = from;
  for (;;) {
    const { term, state } = run;
    if (term.kind === 'close') return refundAll(run);
    if (term.kind === 'when') {
      if (state.time < term.timeout) return run;
      run = { ...run, term: term.late };
    } else if (term.kind === 'if') {
      run = { ...run, term: holds(term.test, recall(state)) ? term.yes : term.no };
    } else if (term.kind === 'let') {
      const number = evaluate(term.value, recall(state));
      run = { ...run, term: term.next, state: remember(state, { name: term.name, by: '', number }) };
    } else run = paid(run, term);
  }
}

/** Everybody gets back what is left in the own account. */
function refundAll(run: EscrowResult): EscrowResult {
  const refunds = run.state.accounts.map((holding) => ({ kind: 'pay', ...holding }) as const);
  return { ...run, state: { ...run.state, accounts: [] }, effects: [...run.effects, ...refunds] };
}

function paid(
  run: EscrowResult,
  { from, to, inside, asset, amount, next }: Term & { kind: 'pay' },
): EscrowResult {
  const owed = evaluate(amount, recall(run.state));
  const effects = [...run.effects];
  if (owed <= 0n) return { ...run, term: next, effects: [...effects, { kind: 'nothing', from, to, asset }] };
  const held = heldBy(run.state, from, asset);
  const moved = smaller(owed, held);
  if (moved < owed) effects.push({ kind: 'short', from, to, asset, owed, paid: moved });
  if (moved > 0n && !inside) effects.push({ kind: 'pay', party: to, asset, amount: moved });
  const without = credit(run.state, from, asset, -moved);
  return { ...run, term: next, state: inside ? credit(without, to, asset, moved) : without, effects };
}

/** The first case that the input fits. */
function caseFor(cases: readonly WhenCase[], state: EscrowState, input: ContractInput): WhenCase | undefined {
  return cases.find(({ action }) => {
    if (action.kind === 'notify') return input.kind === 'notify' && holds(action.test, recall(state));
    if (action.kind === 'choice')
      return (
        input.kind === 'choice' &&
        input.name === action.name &&
        input.by === action.by &&
        action.bounds.some(({ low, high }) => low <= input.number && input.number <= high)
      );
    return (
      input.kind === 'deposit' &&
      input.by === action.by &&
      input.into === action.into &&
      input.asset === action.asset &&
      input.amount > 0n &&
      input.amount === evaluate(action.amount, recall(state))
    );
  });
}

/**
 * The state with an input that fits, or null if the contract would hold 2^96 units of an asset. Deposits are
 * the only place to check: nothing else adds money.
 */
function applyInput(state: EscrowState, input: ContractInput): EscrowState | null {
  if (input.kind === 'notify') return state;
  if (input.kind === 'choice')
    return remember(state, { name: input.name, by: input.by, number: input.number });
  const held = state.accounts
    .filter(({ asset }) => asset === input.asset)
    .reduce((sum, { amount }) => sum + amount, 0n);
  return held + input.amount < amountEnd ? credit(state, input.into, input.asset, input.amount) : null;
}

function heldBy(state: EscrowState, party: Party, asset: number): bigint {
  return state.accounts.find((holding) => holding.party === party && holding.asset === asset)?.amount ?? 0n;
}

function credit(state: EscrowState, party: Party, asset: number, change: bigint): EscrowState {
  const amount = heldBy(state, party, asset) + change;
  const others = state.accounts.filter((holding) => holding.party !== party || holding.asset !== asset);
  const accounts = amount > 0n ? [...others, { party, asset, amount }].sort(byParty) : others;
  return { ...state, accounts };
}

function remember(state: EscrowState, entry: Remembered): EscrowState {
  const others = state.numbers.filter((other) => other.name !== entry.name || other.by !== entry.by);
  return { ...state, numbers: [...others, entry].sort(byName) };
}

/** Ascending by party, then by asset: the order of refunds. */
export function byParty(a: ContractBalance, b: ContractBalance): number {
  return a.party === b.party ? a.asset - b.asset : a.party < b.party ? -1 : 1;
}

export function byName(a: VariableName, b: VariableName): number {
  if (a.name !== b.name) return a.name < b.name ? -1 : 1;
  return a.by === b.by ? 0 : a.by < b.by ? -1 : 1;
}
