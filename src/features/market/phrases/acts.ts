/** The acts of a market. Each becomes ordinary rows, and the ledger decides whether it carries them out. */
import { usdText, wholeDollar } from '../../../core/kernel/assets.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import type { LabPhrases } from '../../../session/run/lab-phrases.ts';
import type { Problem } from '../../../session/run/problem.ts';
import { limits } from '../model/clearing/limits.ts';
import type { MarketPicture, PriceQuote } from '../model/picture.ts';
import { price } from '../scenarios/one-trade.ts';
import { marketAt } from './readings.ts';

const day = 86_400;
/** The most rounds of the oracles for one move of the price. */
const maxRounds = 10;

export const acts: LabPhrases['acts'] = [
  {
    form: 'the price moves to <number> USD',
    example: 'the price moves to 80000 USD',
    of: ({ number }, run, cursor) => withQuote(marketAt(run, cursor), (quote) => roundsTo(number, quote)),
  },
  ...['one oracle reports', 'two oracles report'].map((words, more): LabPhrases['acts'][number] => ({
    form: `${words} <number> USD`,
    example: `${words} 43000 USD`,
    of: ({ number }, run, cursor) =>
      withQuote(marketAt(run, cursor), (quote) => {
        const prices = [0, 1, 2].map((oracle) => (oracle <= more ? number : usdText(quote.spot)));
        return [{ ...round(number, quote, 1), prices: prices.join(' ') }];
      }),
  })),
  {
    form: 'account <account> sells <number> options to account <payee>',
    example: 'account 1004 sells 10 options to account 1001',
    of({ account: seller, payee: buyer, number: quantity }, run, cursor) {
      const [option] = marketAt(run, cursor)?.series ?? [];
      if (option === undefined || option.price === null)
        return { problem: 'expected an option that has a price, found none' };
      return [
        { kind: 'trade', buyer, seller, series: option.code, quantity, premium: usdText(option.price) },
      ];
    },
  },
  {
    form: 'account <account> withdraws <number> USD',
    example: 'account 1004 withdraws 50000 USD',
    of: ({ account, number }) => [{ kind: 'withdraw', account, asset: 'USD', amount: `${number}` }],
  },
  {
    form: 'account <account> takes <number> USD out of the fund',
    example: 'account 1003 takes 50000 USD out of the fund',
    of: ({ account, number }) => [{ kind: 'fund', account, amount: `${-number}` }],
  },
  {
    form: 'account <account> demands <number> USD for the options of account <payee>',
    example: 'account 1002 demands 160000 USD for the options of account 1004',
    of: ({ account, number, payee: estate }) => [{ kind: 'bid', account, estate, demand: `${number}` }],
  },
  {
    form: 'check account <account>',
    example: 'check account 1004',
    of: ({ account }) => [{ kind: 'check', account }],
  },
  {
    form: 'close out account <account>',
    example: 'close out account 1004',
    of({ account: estate }, run, cursor) {
      // An auction lasts some ticks, and only commands make ticks. So the house checks another account.
      const other = marketAt(run, cursor)?.accounts.find(({ account }) => ![0, estate].includes(account));
      const check = { kind: 'check', account: other?.account ?? estate };
      return [...Array.from({ length: Number(limits.auctionTicks) }, () => check), { kind: 'close', estate }];
    },
  },
];

function withQuote(
  market: MarketPicture | null,
  rows: (quote: PriceQuote) => readonly OperationRow[],
): readonly OperationRow[] | Problem {
  return market?.quote ? rows(market.quote) : { problem: 'expected a price of bitcoin, found none so far' };
}

/** The ledger accepts a change of 40 % in one round, so a larger move takes several. */
function roundsTo(target: number, quote: PriceQuote): readonly OperationRow[] {
  const rows: OperationRow[] = [];
  let usd = Number(quote.spot / wholeDollar);
  do {
    const maxMove = Math.floor((2 * usd) / 5);
    usd = Math.max(usd - maxMove, Math.min(usd + maxMove, target));
    rows.push(round(usd, quote, rows.length + 1));
  } while (usd !== target && rows.length < maxRounds);
  return rows;
}

function round(usd: number, { volatility, time }: PriceQuote, days: number): OperationRow {
  return price(usd, volatility, time + days * day);
}
