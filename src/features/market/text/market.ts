/** The market in plain words, for readers who have never heard of an option. */

import { decimalText, readableAmount } from '../../../core/kernel/amount.ts';
import { cent, usdText, wholeDollar } from '../../../core/kernel/assets.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import {
  endpointName,
  endpointNames,
  formatCount,
  groupDigits,
  sentenceCase,
} from '../../../core/text/names.ts';
import type { MarketDifference } from '../model/difference.ts';
import { isSolvent } from '../model/drawings.ts';
import type {
  Bill,
  Default,
  MarketPicture,
  OptionPosition,
  OptionTerms,
  Payer,
  Risk,
  ScenarioLoss,
  SettledPart,
  Settlement,
  Trader,
} from '../model/picture.ts';

/** "2,033.87 USD", rounded to cents. Less than a cent keeps all its decimals. */
export function inUsd(amount: bigint): string {
  return `${usdNumber(amount)} USD`;
}

/** The same without the unit, for a column that names it. */
export function usdNumber(amount: bigint): string {
  const size = sizeOf(amount);
  const cents = (size + cent / 2n) / cent;
  const text = size < cent ? usdText(size) : decimalText(cents, 2);
  return `${amount < 0n ? minus : ''}${readableAmount(text)}`;
}

/** "66,000", with cents only if there are any. */
export function wholeUsd(amount: bigint): string {
  return usdNumber(amount).replace(/\.00$/, '');
}

/** "66,001": for tables, where cents would hide the large numbers. */
export function roundUsd(amount: bigint): string {
  const dollars = (sizeOf(amount) + wholeDollar / 2n) / wholeDollar;
  return `${amount < 0n && dollars > 0n ? minus : ''}${groupDigits(Number(dollars))}`;
}

/** "1004", "account 2", which would otherwise read like a count, or "the clearing house" for account 0. */
export function traderName(account: number): string {
  if (account === 0) return 'the clearing house';
  return account < 100 ? `account ${account}` : String(account);
}

/** "1004 promised to sell 10 bitcoins at 66,000 USD each in 30 days, if the other side wants it then." */
export function promiseWords(account: number, { option, quantity }: OptionPosition, now: number): string {
  const { kind, strike } = option;
  const isSold = quantity < 0n;
  const bitcoins = formatCount(Number(sizeOf(quantity)), 'bitcoin');
  const price = `${wholeUsd(strike)} USD${bitcoins === '1 bitcoin' ? '' : ' each'}`;
  const when = whenWords(option, now);
  const act = `${(kind === 'call') === isSold ? 'sell' : 'buy'} ${bitcoins} at ${price} ${when}`;
  return isSold
    ? `${traderName(account)} promised to ${act}, if the holder exercises the option.`
    : `${traderName(account)} has the right to ${act}.`;
}

/** What an account and the clearing house owe each other, besides options. */
export function duesWords({ cash, claimed }: Pick<Trader, 'cash' | 'claimed'>): readonly string[] {
  return [
    claimed !== undefined && `It is still owed ${inUsd(claimed)}, which counts towards its equity.`,
    cash < 0n && `It ran out of cash and borrowed ${inUsd(-cash)}. That debt lowers its equity.`,
  ].filter((sentence) => sentence !== false);
}

/** "30 % more than before"; null for a change of less than one percent. */
export function changeWords(price: bigint, before: bigint | null): string | null {
  if (before === null || before === 0n) return null;
  const percent = Number((100n * sizeOf(price - before) + before / 2n) / before);
  return percent === 0 ? null : `${percent} % ${price > before ? 'more' : 'less'} than before`;
}

/** What margin is for, with the numbers of one account. */
export function marginWords({ account, positions, equity, maintenance, initial }: Trader): string {
  const name = traderName(account);
  const purpose = `Margin is the equity that ${name} must keep so that it can still pay after a bad day.`;
  if (maintenance === 0n || equity === null) return `${purpose} It has no options at risk, so it needs none.`;
  if (positions.length > 0 && positions.every(({ quantity }) => quantity > 0n))
    return (
      `${name} has only bought options, and has sold none. Why does it need a margin? Its options ` +
      `count as part of what it owns, and they can lose ${inUsd(maintenance)} in one bad day. They cover ` +
      'that margin themselves, so it needs no cash for it.'
    );
  if (equity < 0n)
    return `${purpose} It needs ${inUsd(maintenance)}, but owes ${inUsd(-equity)} more than it has.`;
  const has = `It needs ${inUsd(maintenance)} and has ${inUsd(equity)}`;
  if (equity < maintenance) return `${purpose} ${has}, which is too little.`;
  if (equity < initial) return `${purpose} ${has}, which is enough only for the options it already has.`;
  return `${purpose} ${has}. To trade, it must keep ${inUsd(initial)}.`;
}

/** "If bitcoin rises by 45 %, 1004 loses 194,867.01 USD. Such days are rare, so a third of it counts." */
export function lossWords({ account }: Pick<Risk, 'account'>, outcome: ScenarioLoss): string {
  const { loss, divisor } = outcome;
  const result = `${traderName(account)} ${loss > 0n ? 'loses' : 'gains'} ${inUsd(sizeOf(loss))}`;
  const part = divisor > 1 ? ' Such a day is rare, so only a third of it counts for the margin.' : '';
  return `If tomorrow ${dayWords(outcome)}, ${result}.${part}`;
}

/** "bitcoin costs 15 % more in a calmer market" */
function dayWords({ price, volatility }: ScenarioLoss): string {
  const change = price === 0 ? 'the same' : `${sizeOf(price)} % ${price > 0 ? 'more' : 'less'}`;
  const market = volatility === 0 ? '' : ` in a ${volatility > 0 ? 'more volatile' : 'calmer'} market`;
  return `bitcoin costs ${change}${market}`;
}

/** Who pays at this place of the order. */
export function payerWords(who: Payer['who'], account: number): string {
  switch (who) {
    case 'trader':
      return `the fund share of ${traderName(account)}`;
    case 'house':
      return 'the clearing house';
    case 'members':
      return 'the other members’ shares';
    case 'again':
      return 'extra payments by members';
    case 'nobody':
      return 'the winners, who are paid less';
  }
}

/** What became of a trader who could not pay, or would become of it if the auction ended now. */
export function defaultWords(sale: Default): string {
  const { account, closed, cash, buyer, demand, bill, returned } = sale;
  const name = traderName(account);
  const isOpen = closed === null;
  const [would, are] = isOpen ? ['would ', 'would be'] : ['', 'was'];
  const [take, pay, get] = isOpen ? ['take', 'pay', 'get'] : ['took', 'paid', 'got'];
  const price = demand < 0n ? `and ${pay} ${inUsd(-demand)}` : `and ${get} ${inUsd(demand)} in return`;
  const money = cash < 0n ? `a debt of ${inUsd(-cash)}` : `${inUsd(cash)} in cash`;
  const closedOut = isOpen ? 'is being closed out' : 'was closed out';
  const end =
    bill.missing > 0n
      ? `${inUsd(bill.missing)} ${are} missing. Others ${would}${pay} it in this order:`
      : `${name} ${would}${get} ${inUsd(returned)} back.`;
  return (
    `${name} ${isSolvent(sale) ? closedOut : 'defaulted'} with ${money}. ` +
    `${sentenceCase(traderName(buyer))} ${would}${take} over its options ${price}. ${sentenceCase(end)}`
  );
}

/** Why the best bid differs from the price of the options. Null if it does not. */
export function bidWords({ worth, buyer, demand, reserve }: Default): string | null {
  const reward = demand + worth;
  if (reward <= 0n) return null;
  const name = traderName(buyer);
  const question =
    worth < 0n
      ? `The options cost ${inUsd(-worth)} at that day’s prices. Why does ${name} get ${inUsd(reward)} more?`
      : `The options are worth ${inUsd(worth)}. Why does ${name} pay ${inUsd(reward)} less?`;
  return (
    `${question} It takes over the risk of the next bad day, and must keep margin for it. Bidders want to ` +
    'be paid for that, and none asked for less. ' +
    `The auction’s reserve allowed up to ${inUsd(reserve + worth)}.`
  );
}

/** What happens to options that expire together. */
export function settlementWords({ time, price, pot, parts }: Settlement, now: number): string {
  const isEven = parts.every(({ result }) => result === 0n);
  if (price === null) {
    const end = `These options expire in ${durationWords(time - now)}. If they expired now,`;
    return isEven ? `${end} nobody would pay anything.` : `${end} these accounts would pay or receive:`;
  }
  const before = `These options expired when bitcoin cost ${wholeUsd(price)} USD.`;
  if (parts.some(({ cut }) => cut !== undefined)) return `${before} ${cutWords(parts)}`;
  if (parts.every(({ state }) => state === 'done'))
    return `${before} Everybody who lost has paid, and everybody who won was paid.`;
  return `${before} The losers pay before the winners are paid. So far, ${inUsd(pot)} has been collected.`;
}

/** "There was not enough money, so account 4 got 12,937.00 USD less than it won." */
function cutWords(parts: readonly SettledPart[]): string {
  const cuts = parts.flatMap(({ account, cut }) =>
    cut === undefined ? [] : `${traderName(account)} got ${inUsd(cut)} less than it won`,
  );
  return `There was not enough money, so ${cuts.join(', and ')}.`;
}

/** Stands above the layers that paid for the clearing house. */
export function houseBillWords({ missing }: Bill): string {
  const lack = `The clearing house lacked ${inUsd(missing)} for options that it had taken over.`;
  return `${lack} The shortfall was covered in this order:`;
}

export function settledWords({ state, result, cut }: SettledPart): string {
  if (cut !== undefined) return `got ${roundUsd(cut)} less`;
  if (state === 'owed') return 'is waiting';
  if (state === 'open' || result === 0n) return '';
  return result < 0n ? 'has paid' : 'was paid';
}

/** Whether everybody has what it is owed when a run is over. */
export function endWords({ defaults, settlements }: Pick<MarketPicture, 'defaults' | 'settlements'>): string {
  const waiting = settlements.flatMap(({ price, parts }) =>
    price === null ? [] : parts.filter(({ state }) => state !== 'done').map(({ account }) => account),
  );
  const open = defaults.filter(({ closed }) => closed === null).map(({ account }) => account);
  const lost = defaults.flatMap(({ bill }) => bill.payers.filter(({ who }) => who === 'nobody'));
  const unpaid = lost.reduce((sum, { pays }) => sum + pays, 0n);
  const cuts = settlements.flatMap(({ parts }) => parts.filter(({ cut }) => cut !== undefined));
  const rest = [
    waiting.length > 0 && `The expired options of ${namesOf(waiting)} are not settled yet.`,
    open.length > 0 && `Nobody has taken over the options of ${namesOf(open)} yet.`,
    cuts.length > 0 && cutWords(cuts),
    cuts.length === 0 &&
      unpaid > 0n &&
      `The waterfall could not pay ${inUsd(unpaid)}, so winners may get less.`,
  ].filter((part) => part !== false);
  const isOpen = settlements.some(({ price, parts }) => price === null && parts.length > 0);
  const paid = isOpen
    ? 'Everybody has been paid so far, but some options have not expired yet.'
    : 'Everybody was paid what others owed them.';
  return `All commands are done. ${rest.join(' ') || paid}`;
}

function namesOf(accounts: readonly number[]): string {
  return endpointNames([...new Set(accounts)].map(traderName));
}

/** "R2 says that 1004 owes 312.50 USD more." */
export function differenceWords(replica: ReplicaId, { kind, about, mine, theirs }: MarketDifference): string {
  const more = theirs - mine;
  const change = `${inUsd(sizeOf(more))} ${more > 0n ? 'more' : 'less'}`;
  const says = `${endpointName(replica)} says that`;
  switch (kind) {
    case 'spot':
      return `${says} one bitcoin costs ${change}.`;
    case 'cash':
      return `${says} ${traderName(Number(about))} has ${change}.`;
    case 'price':
      return `${says} the option ${about} costs ${change}.`;
    case 'margin':
      return `${says} ${traderName(Number(about))} needs ${change} as margin.`;
    case 'options': {
      const name = traderName(Number(about));
      if (mine > 0n || theirs > 0n) return `${says} the options of ${name} are worth ${change}.`;
      return `${says} ${name} owes ${inUsd(sizeOf(more))} ${more < 0n ? 'more' : 'less'}.`;
    }
  }
}

/** What differs, as the name of a row: "cash of 1004". */
export function differenceName({ kind, about }: MarketDifference): string {
  if (kind === 'spot') return 'one bitcoin';
  if (kind === 'price') return `the option ${about}`;
  const names = { cash: 'cash', options: 'value of the options', margin: 'margin' };
  return `${names[kind]} of ${traderName(Number(about))}`;
}

/** "in 30 days" · "now, at expiry" */
export function whenWords({ expiry }: Pick<OptionTerms, 'expiry'>, now: number): string {
  const left = expiry - now;
  return left <= 0 ? 'now, at expiry' : `in ${durationWords(left)}`;
}

/** The largest unit that says enough: "30 days", "32 hours", "5 minutes". */
export function durationWords(seconds: number): string {
  if (seconds >= 2 * day) return formatCount(Math.round(seconds / day), 'day');
  if (seconds >= 2 * hour) return formatCount(Math.round(seconds / hour), 'hour');
  return formatCount(Math.max(1, Math.round(seconds / 60)), 'minute');
}

function sizeOf<T extends bigint | number>(value: T): T {
  return value < 0 ? (-value as T) : value;
}

const hour = 3_600;
const day = 24 * hour;
const minus = '−';

/** The words of the market that a reader may not know, with what each one means. */
export const marketTerms = {
  options: 'The account’s open options. A minus sign means that it has sold them.',
  equity: 'The account’s cash plus what its options are worth today.',
  margin: 'The equity that the account must keep to cover what its options could lose on a bad day.',
  'in use': 'How much of its equity the account must keep. When the bar is full, it must deposit more.',
} as const;

/** What an account in trouble may do. */
export const statusMeanings: Readonly<Record<Exclude<Trader['status'], 'normal'> | 'unchecked', string>> = {
  unchecked: 'It has less than its margin. The clearing house acts when it next checks this account.',
  restricted: 'It has just enough margin for its options, so it may not take on more risk.',
  called: 'It has less than its margin. Unless it deposits more in time, others take over its options.',
  liquidated: 'It is being closed out. Its options are auctioned, and others cover any shortfall.',
};
