/**
 * Everything that can happen to a contract, found by running it: at each wait somebody gives what is asked
 * for, or nobody does until the timeout.
 */

import { smaller } from '../pricing/fixed-point.ts';
import { oracle, timeInName } from './debts.ts';
import {
  type Action,
  type ContractBalance,
  type ContractInput,
  type EscrowResult,
  openedAt,
  step,
  type Term,
} from './escrow.ts';
import { evaluate } from './expression.ts';

export interface ContractTurn {
  readonly time: bigint;
  /** Null if nobody did anything. */
  readonly input: ContractInput | null;
  readonly awaited: readonly Action[];
}

export interface ContractEnding {
  readonly turns: readonly ContractTurn[];
  /** What each party has got, less what it has paid in. Without zeros. */
  readonly gains: readonly ContractBalance[];
  /** What each party must have at the start. */
  readonly needs: readonly ContractBalance[];
}

const day = 86_400n;

/**
 * All endings, the one in which nobody fails first.
 * @param price of bitcoin, unless the contract waits for a lower one
 */
export function endingsOf(start: Term, price: bigint): readonly ContractEnding[] {
  const follow = (
    run: EscrowResult,
    turns: readonly ContractTurn[],
    before: readonly ContractBalance[],
  ): readonly ContractEnding[] => {
    const { term, state } = run;
    const moved = [...before, ...run.effects.flatMap((effect) => (effect.kind === 'pay' ? [effect] : []))];
    if (term.kind !== 'when') return [ending(turns, moved)];
    const awaited = term.cases.map(({ action }) => action);
    const given = awaited.flatMap((action) => {
      const input = inputFor(action, price);
      const isNow = action.kind === 'choice' && action.by === oracle && timeInName(action.name) === null;
      const time = isNow ? smaller(state.time + day, term.timeout - 1n) : state.time;
      const paid = input.kind === 'deposit' ? [{ ...input, party: input.by, amount: -input.amount }] : [];
      return follow(
        step(term, state, time, input),
        [...turns, { time, input, awaited }],
        [...moved, ...paid],
      );
    });
    const silence = { time: term.timeout, input: null, awaited };
    return [...given, ...follow(step(term, state, term.timeout), [...turns, silence], moved)];
  };
  return follow(step(start, openedAt(0n), 0n), [], []);
}

function inputFor(action: Action, price: bigint): ContractInput {
  if (action.kind === 'notify') return action;
  if (action.kind === 'deposit') return { ...action, amount: evaluate(action.amount, () => 0n) };
  const max = action.bounds[0]?.high ?? 0n;
  return { ...action, number: action.by === oracle ? smaller(price, max) : max };
}

interface Sum extends ContractBalance {
  /** The lowest amount on the way. */
  readonly least: bigint;
}

function sumHoldings(moved: readonly ContractBalance[]): readonly Sum[] {
  const sums: Sum[] = [];
  for (const { party, asset, amount: more } of moved) {
    const index = sums.findIndex((earlier) => earlier.party === party && earlier.asset === asset);
    const before = sums[index] ?? { amount: 0n, least: 0n };
    const amount = before.amount + more;
    const sum = { party, asset, amount, least: smaller(before.least, amount) };
    if (index < 0) sums.push(sum);
    else sums[index] = sum;
  }
  return sums;
}

function ending(turns: readonly ContractTurn[], moved: readonly ContractBalance[]): ContractEnding {
  const sums = sumHoldings(moved);
  return {
    turns,
    gains: sums.filter(({ amount }) => amount !== 0n),
    needs: sums.filter(({ least }) => least < 0n).map((sum) => ({ ...sum, amount: -sum.least })),
  };
}
