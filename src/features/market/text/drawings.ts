/** The labels of the drawings that the market's lab and its lessons share. */
import { formatCount } from '../../../core/text/names.ts';
import type { AccountSummary } from '../model/day.ts';
import { type Cascade, isSolvent, type Layer, type SoldOptions } from '../model/drawings.ts';
import type { Default } from '../model/picture.ts';
import { roundUsd } from './market.ts';

export const valueWords = {
  title: ({ quantity, option }: SoldOptions): string =>
    `What the seller owes on ${formatCount(Number(-quantity), option.kind)}, USD`,
  intrinsic: 'Intrinsic value',
  time: 'Time value',
  margin: 'Margin needed',
  collateral: 'Collateral',
  axis: 'Bitcoin, USD',
  today: 'Value today',
  payoff: 'Payoff at expiry',
  point: ({ spot, value, intrinsic }: SoldOptions['curve'][number]): string =>
    `At a price of ${roundUsd(spot)}, the options are worth ${roundUsd(value)} today, ` +
    `and pay ${roundUsd(intrinsic)} at expiry.`,
  strike: (strike: bigint): string => `Strike ${roundUsd(strike)}`,
} as const;

export const waterfallTitle = 'The default waterfall, USD';
export const noRisk = 'No seller is at risk yet, so there is no default to cover.';

export const layerNames: Readonly<Record<Layer['who'], string>> = {
  collateral: 'The seller’s collateral',
  trader: 'Its share of the fund',
  house: 'The clearing house’s capital',
  members: 'The other members’ fund',
  again: 'Extra charge to members',
  nobody: 'Not paid to the buyer',
};

export function costWords({ sale }: Cascade): readonly [name: string, note: string] {
  if (sale === undefined) return ['What the seller owes', 'no default so far'];
  const reward = sale.demand + sale.worth;
  const note = reward > 0n ? `with a bidder’s fee of ${roundUsd(reward)}` : 'the best bid';
  return [
    isSolvent(sale) ? 'Cost of the close-out' : 'Cost of the default',
    sale.buyer === 0 ? 'no bid accepted' : note,
  ];
}

export function layerNote({ who, has, paid }: Layer, sale?: Default): string {
  if (who === 'collateral' && sale?.closed && sale.penalty > 0n)
    return `${roundUsd(sale.returned)} returned, ${roundUsd(sale.penalty)} penalty`;
  if (who === 'nobody') return 'no layer is left';
  if (who === 'again') return `limit: ${roundUsd(has)}`;
  return paid > 0n && paid === has ? 'used up' : `${roundUsd(has - paid)} unused`;
}

export const bookWords = {
  accounts: 'Accounts',
  price: (spot: bigint): string => `One bitcoin costs ${roundUsd(spot)} USD`,
  has: 'has',
  owes: 'owes',
  isOwed: 'is owed',
  margin: (amount: bigint): string => `margin ${roundUsd(amount)}`,
  pays: (amount: bigint): string => `pays ${roundUsd(amount)}`,
  lacks: (amount: bigint): string => `lacks ${roundUsd(amount)}`,
} as const;

/** "Seller 1004". Lessons name accounts by their numbers. */
export function roleName({ account, worth, isDefaulted }: AccountSummary, sale: Default | undefined): string {
  if (account === 0) return 'Clearing house';
  if (account === sale?.buyer) return `Bidder ${account}`;
  return `${isDefaulted || worth < 0n ? 'Seller' : worth > 0n ? 'Buyer' : 'Member'} ${account}`;
}

/** "must sell 10 bitcoins at 66,000" */
export function roleWords({ positions: [position], isDefaulted }: AccountSummary): string {
  if (position === undefined) return isDefaulted ? 'has no obligations left' : 'holds no options';
  const { quantity, option } = position;
  const bitcoins = formatCount(Math.abs(Number(quantity)), 'bitcoin');
  const isSold = quantity < 0n;
  const act = (option.kind === 'call') === isSold ? 'sell' : 'buy';
  return `${isSold ? 'must' : 'may'} ${act} ${bitcoins} at ${roundUsd(option.strike)}`;
}
