/**
 * The run that puts a contract on the ledger of four replicas and lets one of its endings happen. Money is in
 * accounts from the start, so the run is short.
 */

import { decimalText } from '../../../../core/kernel/amount.ts';
import { btc, usd, usdText, wholeDollar } from '../../../../core/kernel/assets.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { checkTerm, partiesOf } from '../../model/contracts/bounds.ts';
import { termCodec } from '../../model/contracts/bytes.ts';
import { oracle } from '../../model/contracts/debts.ts';
import { type ContractEnding, type ContractTurn, endingsOf } from '../../model/contracts/endings.ts';
import { collateralFor, enforce } from '../../model/contracts/enforce.ts';
import type { ContractBalance, Party, Term } from '../../model/contracts/escrow.ts';
import { bitcoin, type Payoff } from '../../model/contracts/payoff.ts';
import { answers } from '../../model/contracts/processes.ts';
import type { LabScenario } from '../../model/day.ts';
import { larger, smaller } from '../../model/pricing/fixed-point.ts';
import { calmVolatility, formatFraction, interestRate } from '../../model/pricing/inputs.ts';
import { start } from './blocks.ts';

const accounts: Readonly<Record<Party, number>> = {
  holder: 1,
  buyer: 1,
  borrower: 1,
  writer: 2,
  seller: 2,
  lender: 2,
  arbiter: 3,
};
const contract = 'C1';
const oracles = [101, 102, 103];
const grace = 86_400n;
/** The prices that the ledger takes: 1 to 1,000,000 USD. */
const [minPrice, maxPrice] = [wholeDollar, 1_000_000n * wholeDollar];

export interface ContractPlan {
  readonly term: Term;
  readonly ending: ContractEnding;
  /** What bitcoin costs while nothing else is said. */
  readonly price: bigint;
}

/** The nearest price that the oracles of a run can report. */
export function reportablePrice(price: bigint): bigint {
  return smaller(larger(price, minPrice), maxPrice);
}

/**
 * How a payoff in escrow ends if everybody pays in, or the reason why it cannot be sent.
 * @param highest deposits cover every price up to this one
 * @param price a reportable one
 */
export function playOf(payoff: Payoff, highest: bigint, price: bigint): ContractPlan | 'empty' | 'large' {
  const deposits = collateralFor(payoff, start, { low: 0n, high: highest });
  const term = enforce(payoff, { start, grace, deposits });
  if (checkTerm(term, 0n) !== null) return 'large';
  if (partiesOf(term).length === 0) return 'empty';
  const [ending] = endingsOf(term, price);
  return ending ? { term, ending, price } : 'empty';
}

export function scenarioOf(
  { term, ending: { turns, needs }, price }: ContractPlan,
  story: readonly string[],
): LabScenario {
  const parties = partiesOf(term).map((party) => accounts[party] ?? 0);
  const open = { kind: 'contract', contract, parties, term: termCodec.write(term) };
  return {
    version: 1,
    id: 'contract',
    title: 'A contract that pays by itself',
    story: [...story],
    network: { delayMs: { min: 20, max: 20 } },
    workload: {
      source: 'inline',
      opening: needs.map(moneyOf),
      commands: [open, ...turns.flatMap((turn, index) => rowsOf(turn, turns[index - 1]?.time ?? 0n, price))],
      everyMs: 200,
    },
  };
}

function rowsOf({ time, input }: ContractTurn, before: bigint, price: bigint): readonly OperationRow[] {
  if (input?.kind === 'deposit')
    return [{ kind: 'input', contract, ...moneyOf({ ...input, party: input.by }) }];
  if (input?.kind === 'choice' && input.by !== oracle) {
    const found = answers.find(({ name, number }) => name === input.name && number === input.number);
    return [{ kind: 'decide', contract, account: accounts[input.by] ?? 0, answer: found?.answer ?? '' }];
  }
  // Time passes with prices. One step does all that is due by then.
  if (time <= before) return [];
  const text = usdText(input?.kind === 'choice' ? input.number : price);
  const prices = oracles.map(() => text).join(' ');
  return [
    {
      kind: 'price',
      reporters: oracles,
      prices,
      volatility: formatFraction(calmVolatility),
      rate: formatFraction(interestRate),
      time: `${time}s`,
    },
    { kind: 'step', contract },
  ];
}

function moneyOf({ party, asset, amount }: ContractBalance) {
  const { name, decimals } = asset === bitcoin ? btc : usd;
  return { account: accounts[party] ?? 0, asset: name, amount: decimalText(amount, decimals) };
}
