/** What a command of a market does, and why the ledger refused it, for readers who know no finance. */

import { readableAmount } from '../../../core/kernel/amount.ts';
import { usdUnits } from '../../../core/kernel/assets.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { gatewayAccount } from '../../../core/ledger/keys.ts';
import { formatCount, wholeSentence } from '../../../core/text/names.ts';
import type {
  CommandRefusal,
  ExecutedCommand,
  MarketPicture,
  OptionTerms,
  Trader,
} from '../model/picture.ts';
import { durationWords, inUsd, traderName, wholeUsd } from './market.ts';

/** "1001 pays 20,338.74 USD to 1004 for the right to buy 10 bitcoins at 66,000 USD each." */
export function commandWords(
  { row, text }: ExecutedCommand,
  market: Pick<MarketPicture, 'series' | 'quote' | 'contracts'>,
): string {
  return wholeSentence((row && plainWords(row, market)) ?? text);
}

/** Undefined for kinds that the ledger itself describes well enough. */
function plainWords(
  row: OperationRow,
  { series, quote, contracts }: Pick<MarketPicture, 'series' | 'quote' | 'contracts'>,
): string | undefined {
  const who = (field: string) => traderName(Number(row[field]));
  const option = series.find(({ code }) => code === row['series']);
  switch (row.kind) {
    case 'deposit':
      return `${who('account')} pays ${sumOf(row)} into the ledger`;
    case 'withdraw':
      return `${who('account')} takes ${sumOf(row)} out of the ledger`;
    case 'transfer':
      return `${who('account')} pays ${sumOf(row)} to ${who('to')}`;
    case 'fund': {
      const amount = readUsd(row, 'amount');
      if (amount < 0n) return `${who('account')} takes ${inUsd(-amount)} out of the guarantee fund`;
      return `${who('account')} pays ${inUsd(amount)} into the guarantee fund, for traders who cannot pay`;
    }
    case 'price':
      return `The oracles report what one bitcoin costs: ${formatPrices(row)}`;
    case 'series':
      return option && `New option ${option.code}: ${rightWords(option, 1)} ${whenWords(option, quote)}`;
    case 'trade': {
      const quantity = Number(row['quantity']);
      const paid = inUsd(readUsd(row, 'premium') * BigInt(quantity));
      return option && `${who('buyer')} pays ${paid} to ${who('seller')} for ${rightWords(option, quantity)}`;
    }
    case 'check':
      return `The clearing house checks the margin of ${who('account')}`;
    case 'bid': {
      const demand = readUsd(row, 'demand');
      const price = demand < 0n ? `and pays ${inUsd(-demand)}` : `if it gets ${inUsd(demand)}`;
      return `${who('account')} offers to take over the obligations of ${who('estate')}, ${price}`;
    }
    case 'close':
      return `The options of ${who('estate')} go to a bidder or to the clearing house`;
    case 'terminate':
      return `Nobody took over ${row['series']}, so the house ends it with ${who('account')} at its price`;
    case 'collect':
      return `${who('account')} asks for the money that the house could not pay at once`;
    case 'contract':
      return `The parties sign contract ${row['contract']}, and the replicas store it`;
    case 'input':
      return `${who('account')} pays ${sumOf(row)} into contract ${row['contract']}`;
    case 'step': {
      const isShort = contracts.some(({ code, unpaid }) => code === row['contract'] && unpaid.length > 0);
      const does = isShort ? 'pays only what its deposits cover' : 'does what is due';
      return `Time has passed, and contract ${row['contract']} ${does}`;
    }
    case 'settle':
      return `${who('account')} pays or is paid for its options that have ended`;
    default:
      return undefined;
  }
}

/** "the right to buy 10 bitcoins at 66,000 USD each" */
export function rightWords({ kind, strike }: OptionTerms, quantity: number): string {
  const each = quantity === 1 ? '' : ' each';
  const act = kind === 'call' ? 'buy' : 'sell';
  return `the right to ${act} ${formatCount(quantity, 'bitcoin')} at ${wholeUsd(strike)} USD${each}`;
}

function whenWords({ expiry }: OptionTerms, quote: MarketPicture['quote']): string {
  return `in ${durationWords(expiry - (quote?.time ?? 0))}`;
}

/** One price if all report the same, otherwise all of them and which one counts. */
function formatPrices(row: OperationRow): string {
  const prices = String(row['prices'])
    .split(' ')
    .map((price) => readableAmount(price).replace(/\.00$/, ''));
  if (new Set(prices).size === 1) return `${prices[0]} USD`;
  return `${prices.join(', ')} USD. The one in the middle counts`;
}

function sumOf(row: OperationRow): string {
  return row['asset'] === 'USD'
    ? inUsd(readUsd(row, 'amount'))
    : `${readableAmount(String(row['amount']))} ${row['asset']}`;
}

function readUsd(row: OperationRow, field: string): bigint {
  return usdUnits(String(row[field])) ?? 0n;
}

/** "The account has enough." or "Refused: not enough margin." Empty if there is nothing to add. */
export function resultWords({ row, refused }: ExecutedCommand, accounts: readonly Trader[]): string {
  const trader = accounts.find(({ account }) => account === row?.['account']);
  if (refused !== null) return `Refused: ${refusalWords(refused, row, trader)}.`;
  if (row?.kind !== 'check' || trader === undefined) return '';
  switch (trader.status) {
    case 'normal':
      return 'The account has enough.';
    case 'restricted':
      return 'The account passes, but it may not take more risk.';
    case 'called':
      return `The account must add money before command ${trader.deadline}.`;
    case 'liquidated':
      return 'The account has far too little, so it is closed out.';
  }
}

function refusalWords(
  { code, reason, missing }: CommandRefusal,
  row: ExecutedCommand['row'],
  trader?: Trader,
): string {
  const kind = row?.kind;
  const isHouseTrade = kind === 'trade' && [row?.['buyer'], row?.['seller']].includes(gatewayAccount);
  const name = trader && traderName(trader.account);
  if (kind === 'settle' && code === 'E_NOT_HOLDER') return `${name} has nothing left to settle`;
  if (kind === 'fund' && code === 'E_RESTRICTED')
    return (
      'money stays in the fund while its owner has options, while an auction is open, ' +
      'or while the house owes more than it has'
    );
  if (kind === 'terminate' && code === 'E_MARGIN')
    return 'the house owes more than it has, so its options stay until they are settled';
  if (code === 'E_RESERVE')
    return 'it asks for more than the reserve price, which limits what a bidder can gain from a default';
  if (code === 'E_PLEDGED') return 'this money must stay, because it may have to pay for others';
  if (code === 'E_RESTRICTED' && trader?.status === 'liquidated')
    return `all that ${name} has belongs to its estate until the auction ends`;
  if (code === 'E_RESTRICTED' && isHouseTrade)
    return 'the house trades only to get rid of options that it took over';
  if (code === 'E_RESTRICTED') return `${name ?? 'one side'} has too little margin to promise more`;
  if (missing === undefined) return reason;
  // A payment changes no option, so the account needs the same margin before and after it.
  if (code === 'E_MARGIN' && kind !== 'trade' && trader !== undefined)
    return (
      `${name} would have ${inUsd(trader.initial - missing)} left, and needs ${inUsd(trader.initial)} ` +
      `as margin and reserve. ${inUsd(missing)} are missing`
    );
  return `${reason}, ${inUsd(missing)} are missing`;
}
