/** The words of the figures that the market lends to lessons and challenges. */

import { wholeDollar } from '../../../core/kernel/assets.ts';
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import {
  endpointNames,
  formatCount,
  groupDigits,
  plural,
  sentenceCase,
  shortDigest,
} from '../../../core/text/names.ts';
import type { ExecutedCommand, MarketPicture } from '../model/picture.ts';
import type { SellerBars } from '../model/seller-bars.ts';
import { commandWords } from './commands.ts';
import { roundUsd, traderName } from './market.ts';

export const priceWords = {
  title: 'What each replica computes',
  price: 'Option price',
  bug: 'bug',
  down: 'down',
  sold: (value: bigint) => (value > 0n ? `Sold: ${roundUsd(value)} USD` : 'No trade'),
  slots: (executed: number, stable: number) => `${executed} executed, ${stable} of them signed by a quorum`,
  exact: (price: bigint) =>
    `${groupDigits(price / wholeDollar)}.${`${price % wholeDollar}`.padStart(6, '0')}`,
  refused: 'Trade refused',
  equal: (count: number, quorum: number): string =>
    count >= quorum ? 'a quorum' : `only ${count} of the ${quorum} needed`,
  key: ['executed slot', 'confirmed by a checkpoint'],
} as const;

export const proofWords = {
  accounts: 'What each trader knows so far',
  shown: 'What each trader is shown, and the result of its check',
  none: 'No quorum has signed',
  owed: 'Actually owed',
  account: (account: number) => `Account ${account}`,
  signed: (signers: readonly ReplicaId[]) => `Signed by ${endpointNames(signers)}`,
  total: (amount: bigint) => `${roundUsd(amount)} USD`,
  verdict: (accepts: boolean) => (accepts ? 'passes' : 'fails'),
  hash: (hash: Digest | null): string => (hash === null ? 'negative' : `hash ${shortDigest(hash)}`),
  mismatch: (computed: Digest, signed: Digest): string => `${shortDigest(computed)}≠${shortDigest(signed)}`,
  hidden: (amount: bigint): string => `${roundUsd(amount)} hidden`,
  key: ['own balance', 'subtotal of other accounts', 'negative subtotal'],
} as const;

export const sellerWords = {
  title({ options, isRefused }: SellerBars): string {
    const count = formatCount(Number(options), 'option');
    return isRefused ? `If the seller had sold ${count}` : `The seller has sold ${count}`;
  },
  money: (cash: bigint): string => `Its money: ${roundUsd(cash)} USD`,
  debt: (debt: bigint): string => `Its debt: ${roundUsd(debt)} USD`,
  mustKeep: (debt: bigint, margin: bigint): string =>
    `It must keep ${roundUsd(debt + margin)} USD: ` +
    `a debt of ${roundUsd(debt)} and a margin of ${roundUsd(margin)}`,
  balance(spare: bigint, isRefused: boolean): string {
    if (spare >= 0n) return `It has ${roundUsd(spare)} USD to spare.`;
    return `It ${isRefused ? 'would lack' : 'lacks'} ${roundUsd(-spare)} USD.`;
  },
} as const;

export const fundWords = {
  title: 'Shares of the guarantee fund',
  share: (share: bigint): string => `share ${roundUsd(share)}`,
  loses: (lost: bigint): string => `loses ${roundUsd(lost)}`,
  slot: (slot: number): string => `Slot ${slot}:`,
} as const;

/** The last command, or the outcome of the auction that it ended. */
export function footWords(last: ExecutedCommand, market: MarketPicture): string {
  const ended = market.defaults.find(({ closed }) => closed === market.slot);
  if (ended === undefined) return commandWords(last, market);
  const { buyer, account, bill } = ended;
  const loss = bill.missing > 0n ? `${roundUsd(bill.missing)} USD` : 'No money';
  return sentenceCase(
    `${traderName(buyer)} takes over the options of ${traderName(account)}. ${loss} is missing.`,
  );
}

/** "R0 and R1 hold this ledger. R2 and R3 are down." */
export function holderWords(holders: readonly ReplicaId[], down: readonly ReplicaId[]): string {
  const hold = `${endpointNames(holders)} ${plural(holders.length, 'holds', 'hold')} this ledger.`;
  return down.length === 0
    ? hold
    : `${hold} ${endpointNames(down)} ${plural(down.length, 'is', 'are')} down.`;
}

export const noMarket = 'This figure needs a ledger with a market and a price.';
