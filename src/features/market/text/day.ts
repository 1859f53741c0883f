/** The labels and explanations of the market's lab. */
import { endpointNames, formatCount, groupDigits } from '../../../core/text/names.ts';
import { higherFee, lowerFee } from '../model/bidding.ts';
import {
  buyer,
  collateral,
  coveredRise,
  type Fault,
  fundPercent,
  house,
  other,
  premium,
  quantity,
  seller,
  spot,
  spotAfter,
  strike,
  taker,
} from '../model/day.ts';
import type { Layer } from '../model/drawings.ts';
import type { Moment } from '../model/outcome.ts';
import { interestRate } from '../model/pricing/inputs.ts';
import { roundUsd } from './market.ts';

export const usd = (amount: bigint): string => `${roundUsd(amount)} USD`;

export const dayWords = {
  trade:
    `A trader sells ${quantity} call options for ${groupDigits(quantity * premium)} USD in all. Each is ` +
    `the right to buy one bitcoin for ${groupDigits(strike)} USD in 30 days. A clearing house guarantees ` +
    'the trade with the seller’s collateral and a fund that its members share.',
  contracts: 'Write a contract',
  running: 'The replicas are executing the day’s trades…',
  failed: 'The day could not be simulated.',
  slider: 'Bitcoin a day later',
  price: (rise: number): string =>
    `${groupDigits(spotAfter(rise))} USD (${rise < 0 ? '−' : '+'}${Math.abs(rise)} %)`,
  fund: 'The other members’ fund, USD',
  replicas: 'The replicas’ books',
  fault: 'Add a fault',
  wholeDay: 'Open a day of 200 commands in the sandbox, with margins, orders and settlement',
} as const;

export const roleNames: Readonly<Record<number, string>> = {
  [seller]: 'Seller',
  [house]: 'Clearing house',
  [buyer]: 'Buyer',
  [taker]: 'Bidder A',
  [other]: 'Bidder B',
};

export const faultNames: Readonly<Record<Fault, string>> = {
  none: 'All replicas are honest',
  price: 'R3 has a wrong price',
  margin: 'R3 has a wrong margin',
  balance: 'R3 has a wrong balance',
  shared: 'All four have the same bug',
  liars: 'Two of the four lie',
};

export function nameInSentence(account: number): string {
  const name = roleNames[account] ?? '';
  return account === taker || account === other ? name : `the ${name.toLowerCase()}`;
}

export const booksWords = {
  deposit: 'The seller’s money',
  liar: 'The liar',
  votes: (count: number, isOutvoted: boolean): string =>
    `${formatCount(count, 'vote')}: ${isOutvoted ? 'outvoted' : 'final'}`,
  held: 'held as collateral',
  withdrawn: 'paid to the seller',
  trade: (earned: bigint): string => (earned > 0n ? `Calls sold for ${roundUsd(earned)}` : 'No calls sold'),
  hash: 'State hash',
} as const;

export function describeVote({ verdict, liars }: Moment): string {
  switch (verdict) {
    case 'wrong':
      return 'A correct replica would refuse this payment, but consensus cannot catch a shared bug.';
    case 'forked':
      return (
        `${endpointNames(liars)} vote for both sets. Neither set records the hole, so this page ` +
        'applies the waterfall to the collateral that is really left.'
      );
    default:
      return 'Nobody acts on the word of a single replica, so the second set of books moves no money.';
  }
}

export const lossWords = {
  value: 'The seller owes',
  valueNote: 'at market value',
  withFee: (fee: bigint): string => `with a fee of ${roundUsd(fee)}`,
  withdrawn: (amount: bigint): string => `${roundUsd(amount)} was withdrawn`,
} as const;

export function describeLayer({ who, has, paid }: Layer): string {
  if (who === 'nobody') return 'no money is left';
  if (paid === 0n) return 'not needed';
  if (paid === has) return 'used up';
  return who === 'collateral' ? 'covers it all' : 'covers the rest';
}

export const resultWords = {
  unit: 'USD',
  withoutFault: 'Without the fault',
  gains: 'Who gains and who loses, USD',
  columns: ['On the calls', 'Fee and penalty', 'Waterfall', 'Total'],
  sums: 'Each column adds up to zero. In the waterfall, the seller gains what the others pay in its place.',
} as const;

export type Explanation = readonly [title: string, ...paragraphs: string[]];

export const explanations = {
  fund: [
    'What if the fund is smaller?',
    'The picture is called a waterfall, because each layer pays only when the one above it is used up. ' +
      `The collateral is the seller’s deposit of ${groupDigits(collateral)} USD and the premium that it ` +
      'received for the calls. A smaller fund leaves the shortfall as it is, but it runs out sooner. Each ' +
      'member is then charged again, up to the size of its share, and the buyer bears the rest.',
    `The buyer has paid in ${fundPercent.buyer} % of this fund, and two bidders ${fundPercent.taker} and ` +
      `${fundPercent.other} %. So the buyer can gain on its calls and still pay for the default.`,
  ],
  value: [
    'What moves the value of the calls?',
    'A call’s intrinsic value is what it would pay if it expired now. It also has time value, because ' +
      'bitcoin can still rise. Volatility measures how widely the price is expected to swing, so it adds ' +
      'to the time value. In this lab, it rises overnight whatever the price does.',
    `The calls are European, and are priced by Black–Scholes at ${interestRate} % interest. On the day of ` +
      `the trade, bitcoin costs ${groupDigits(spot)} USD. The margin covers a move of ${coveredRise} %.`,
  ],
  auction: [
    'The auction’s fee, and who gains and loses',
    'If far too little margin is left, the house closes the seller out, and pays a bidder to take its ' +
      'place. The bidder’s fee goes through the same waterfall, on top of the calls’ market value. ' +
      'If some collateral is left, the seller pays a penalty from it and gets the rest back.',
    `The bidders would like fees of ${usd(lowerFee)} and ${usd(higherFee)}, but they ask for no more than ` +
      'can win. The ledger caps the fee at what a solvent seller has left, or at the shortfall of an ' +
      'insolvent one. The waterfall must also be able to pay it, so a smaller fund can mean a smaller fee.',
  ],
  steps: ['The day step by step, here and in the sandbox'],
  faults: [
    'How the faults are planted',
    'For the wrong price, the oracles fall silent during a dip, and the seller then asks for money ' +
      'back. A correct replica refuses, because the price is out of date. The same bug is used for all ' +
      'four replicas.',
    'For the wrong margin, the seller also holds two calls that cancel each other out, and R3 fails to ' +
      'offset them. An outvoted replica copies the others’ books at the next checkpoint, which follows ' +
      'the waterfall.',
    'Four replicas tolerate one liar. Two liars can get two sets of books accepted. The margin check and ' +
      'the auction follow the books of R2, although R3 has paid out the deposit. Neither ledger records ' +
      'this hole. We assume that the house finds it at the end of the day, and applies its waterfall to ' +
      'the collateral that is really left.',
  ],
} as const satisfies Record<string, Explanation>;
