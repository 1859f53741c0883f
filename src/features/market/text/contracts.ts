/** Sentences about a contract: what is wrong with it, what each side gets, and what makes it safe. */

import { decimalText, readableAmount } from '../../../core/kernel/amount.ts';
import { btc, usd } from '../../../core/kernel/assets.ts';
import { dollarWords, roundedDollars } from '../../../core/text/dollars.ts';
import { groupDigits } from '../../../core/text/names.ts';
import type { IntRange } from '../model/contracts/expression.ts';
import type { Payout, Unpaid } from '../model/contracts/security.ts';
import type { HeldContract } from '../model/picture.ts';

/** What the editor or the ledger refuses. Times are in seconds, amounts in the smallest units of USD. */
export interface ContractFlaw {
  readonly rule:
    | 'amount'
    | 'days'
    | 'times'
    | 'nodes'
    | 'depth'
    | 'bytes'
    | 'early'
    | 'late'
    | 'number'
    | 'asset'
    | 'choice';
  readonly expected: bigint;
  readonly found: bigint | string;
  /** For a typed number with two readings, a way to write each. */
  readonly ways?: string | undefined;
}

const secondsPerDay = 86_400n;
const OPENING_SECONDS = 1;

export function flawWords({ rule, expected, found, ways }: ContractFlaw): string {
  const typed = found === '' ? 'nothing' : `“${found}”`;
  if (ways !== undefined) return `Expected ${ways}, found ${typed}, which can mean both.`;
  switch (rule) {
    case 'amount':
      return `Expected an amount such as 66,000, found ${typed}.`;
    case 'days':
      return `Expected a whole number of days, found ${typed}.`;
    case 'times':
      return `Expected a whole number such as 3, found ${typed}.`;
    case 'early':
      return `This is due on day ${toDays(found)}, but the condition is checked on day ${toDays(expected)}.`;
    case 'late':
      return `Expected at most ${groupDigits(toDays(expected))} days, found ${groupDigits(toDays(found))}.`;
    case 'choice':
      return 'Both sides of a choice must be due on the same day.';
    case 'depth':
      return `Parts can be nested at most ${expected} levels deep.`;
    case 'nodes':
    case 'bytes':
      return `This part makes the contract longer than the ${expected} steps that the ledger allows.`;
    default:
      return 'This amount could grow larger than the ledger can hold.';
  }
}

/** What the holder really gains or loses if bitcoin has this price on the last day, and what stays unpaid. */
export function outcomeWords(price: bigint, { gain, unpaid }: Payout): string {
  return `If bitcoin costs ${dollarWords(price)}, ${resultWords(gain)}. ${unpaidWords(unpaid)}`.trim();
}

function resultWords(gain: bigint): string {
  const amount = roundedDollars(gain);
  if (amount === '0') return 'nobody gains anything';
  return gain > 0n ? `you gain ${amount} from the writer` : `you lose ${amount} to the writer`;
}

/** "The writer leaves 30,000 USD unpaid." Empty if everything is paid. */
export function unpaidWords(unpaid: readonly Unpaid[]): string {
  const debts = sumByDebtor(unpaid, ({ from }) => (from === 'writer' ? 'The writer leaves' : 'You leave'));
  return debts.map(([who, money]) => `${who} ${money} unpaid.`).join(' ');
}

/** Each debtor's name, with the total of its amounts in words. */
function sumByDebtor<Debt extends Money>(
  debts: readonly Debt[],
  nameOf: (debt: Debt) => string,
): readonly (readonly [name: string, money: string])[] {
  return [...new Set(debts.map(nameOf))].map((name) => {
    const total = (asset: number): bigint =>
      debts.reduce(
        (sum, debt) => (nameOf(debt) === name && debt.asset === asset ? sum + debt.amount : sum),
        0n,
      );
    return [name, holdingWords(total(usd.number), total(btc.number))];
  });
}

/** Why the escrow pays what the terms promise, or why it does not. */
export function coverWords({ unpaid }: Payout, promised: bigint, highest: bigint): string {
  if (unpaid.length === 0) return 'The deposits in the escrow cover everything that is owed at this price.';
  const result = `${promised < 0n ? 'lose' : 'gain'} ${roundedDollars(promised)}`;
  return (
    `By the terms you would ${result}, but the deposits in the escrow cover only prices up to ` +
    `${dollarWords(highest)}.`
  );
}

/** The story of a run in which the contract is on the ledger. */
export function contractStory(price: bigint, payout: Payout): readonly string[] {
  return [
    'You are account 1, and the writer is account 2. Each side that may owe something pays a deposit.',
    `Then time passes, and the contract pays by itself. ${outcomeWords(price, payout)}`,
    kept,
  ];
}

/** What somebody does in a contract that depends on people, or does not do. */
export type ContractEvent =
  | {
      readonly did: 'pay' | 'not-pay';
      readonly by: string;
      readonly asset: number;
      readonly amount: bigint;
    }
  | { readonly did: 'accept' | 'dispute' | 'pay-seller' | 'refund' | 'nothing'; readonly by: string }
  | { readonly did: 'fall'; readonly price: bigint };

/** @param other "The seller" */
export function happeningWords(happening: ContractEvent, other: string): string {
  if (happening.did === 'fall') return `Bitcoin falls to ${dollarWords(happening.price)}.`;
  const isYou = ['buyer', 'borrower'].includes(happening.by);
  const who = isYou ? 'You' : happening.by === 'arbiter' ? 'The arbiter' : other;
  switch (happening.did) {
    case 'pay':
      return `${who} ${isYou ? 'pay' : 'pays'} in ${moneyWords(happening)}.`;
    case 'not-pay':
      return `${who} ${isYou ? 'do' : 'does'} not pay in ${moneyWords(happening)}.`;
    case 'accept':
      return 'You accept the goods.';
    case 'dispute':
      return 'You dispute it.';
    case 'pay-seller':
      return 'The arbiter pays the seller.';
    case 'refund':
      return 'The arbiter pays you back.';
    case 'nothing':
      return `${who} ${isYou ? 'say' : 'says'} nothing.`;
  }
}

interface Money {
  readonly asset: number;
  readonly amount: bigint;
}

/** "+30,000 USD, −1 bitcoin" */
export function gainWords(gains: readonly Money[]): string {
  if (gains.length === 0) return 'nothing';
  return gains.map((gain) => `${gain.amount > 0n ? '+' : '−'}${moneyWords(gain)}`).join(', ');
}

/** "24,000 USD and 1 bitcoin" */
export function holdingWords(cash: bigint, bitcoins: bigint): string {
  if (bitcoins === 0n) return dollarWords(cash);
  const coins = moneyWords({ asset: btc.number, amount: bitcoins });
  return cash === 0n ? coins : `${dollarWords(cash)} and ${coins}`;
}

/** "You, the holder (account 1)". The visitor is always account 1. */
export function roleName(party: string, account: number): string {
  return `${account === 1 ? 'You, the' : 'The'} ${party} (account ${account})`;
}

/** The numbers of the assets are those of the ledger. */
function moneyWords({ asset, amount }: Money): string {
  if (asset === usd.number) return dollarWords(amount);
  const bitcoins = readableAmount(decimalText(amount < 0n ? -amount : amount, btc.decimals));
  return `${bitcoins.replace(/\.00$/, '')} bitcoin`;
}

/** "C1 holds 24,000 USD from the writer. It waits until day 1 for the holder to pay in." */
export function heldWords(contract: HeldContract): string {
  const debts = sumByDebtor(contract.unpaid, ({ account }) => partyName(account, contract));
  const shortfalls = debts.map(
    ([who, money]) => `The deposit of ${who} was too small, and leaves ${money} unpaid.`,
  );
  return [progressWords(contract), ...shortfalls].join(' ');
}

/** "the writer", or "account 2" for somebody who is no party. */
function partyName(account: number, { parties }: HeldContract): string {
  const member = parties.find((party) => party.account === account);
  return member === undefined ? `account ${account}` : `the ${member.party}`;
}

function progressWords(contract: HeldContract): string {
  const { code, held, awaited, until } = contract;
  const money = held
    .map((holding) => `${moneyWords(holding)} from ${partyName(holding.account, contract)}`)
    .join(' and ');
  if (until === null) return `${code} is empty and closed.`;
  const next = awaited.map((input) =>
    input === 'price'
      ? 'a price'
      : `${partyName(input.account, contract)} to ${input.does === 'pay' ? 'pay in' : 'decide'}`,
  );
  const holds = `${code} holds ${money || 'nothing yet'}.`;
  const day = toDays(BigInt(until));
  // A contract begins a moment after it is opened, and its deposits are due by then.
  const isOpening = until <= OPENING_SECONDS && next.length > 0;
  const inputs = next.length === 0 ? '' : ` for ${[...new Set(next)].join(' or for ')}`;
  if (isOpening) return `${holds} Before it begins, it waits${inputs}.`;
  return `${holds} It waits until ${day === 0n ? 'later today' : `day ${day}`}${inputs}.`;
}

/** "It is the holder in contract C1. Account 2 is the writer." */
export function partyWords(account: number, { code, parties, until }: HeldContract): string {
  const is = until === null ? 'was' : 'is';
  const own = parties.filter((member) => member.account === account).map(({ party }) => `the ${party}`);
  const others = parties.filter((member) => member.account !== account);
  return [
    `It ${is} ${own.join(' and ')} in contract ${code}${until === null ? ', which is closed' : ''}.`,
    ...others.map((member) => `Account ${member.account} ${is} the ${member.party}.`),
  ].join(' ');
}

/** The story of a run with one of the endings of such a contract. */
export function dealStory(other: string, ending: string): readonly string[] {
  return [`You are account 1, and ${other.toLowerCase()} is account 2.`, ending, kept];
}

const kept = 'All replicas hold the same contract, so no single one can keep the money.';

function toDays(seconds: bigint | string): bigint {
  return BigInt(seconds) / secondsPerDay;
}

/** What one side owes on the last day, and how much of it its money does not cover. */
export interface ContractDebt {
  readonly from: 'holder' | 'writer';
  readonly owed: bigint;
  readonly missing: bigint;
}

/** Who pays a debt in escrow, or what stays unpaid. */
export function escrowWords(debt: Omit<ContractDebt, 'missing'>, unpaid: readonly Unpaid[]): string {
  if (unpaid.length > 0) return `${unpaidWords(unpaid)} Nobody else pays it.`;
  return paidWords({ ...debt, missing: 0n }, 'deposit').trim();
}

/** Who pays a debt to a clearing house: the default waterfall in one sentence. */
export function clearingWords(debt: ContractDebt): string {
  const [who, whose] = debt.from === 'writer' ? ['it', 'its'] : ['you', 'your'];
  const beyond =
    `If ${who} cannot pay the rest, ${whose} part of the guarantee fund does, then the clearing house, ` +
    'then all other members.';
  return `${paidWords(debt, 'margin')}${debt.missing > 0n ? beyond : ''}`.trim();
}

function paidWords({ from, owed, missing }: ContractDebt, money: 'deposit' | 'margin'): string {
  if (owed === 0n) return 'Nobody owes anything.';
  const [who, whose] = from === 'writer' ? ['The writer owes', 'Its'] : ['You owe', 'Your'];
  const paid = missing === 0n ? 'all of it' : dollarWords(owed - missing);
  return `${who} ${dollarWords(owed)}. ${whose} ${money} pays ${paid}. `;
}

/** "below 48,750 or above 71,250 USD". */
export function gapWords(gaps: readonly IntRange[], prices: IntRange): string {
  if (gaps.length === 0) return 'never';
  const words = gaps.map(({ low, high }) => {
    if (low === prices.low) return `below ${roundedDollars(high)}`;
    if (high === prices.high) return `above ${roundedDollars(low)}`;
    return `from ${roundedDollars(low)} to ${roundedDollars(high)}`;
  });
  return `${words.join(' or ')} USD`;
}

/** Compares the money that each way needs from both sides. */
export function savingWords(escrow: bigint, clearing: bigint): string {
  const saved = escrow - clearing;
  const saving = saved > 0n ? `${dollarWords(saved)} (${(saved * 100n) / escrow} %)` : 'no';
  return `Clearing would need ${saving} less collateral.`;
}
