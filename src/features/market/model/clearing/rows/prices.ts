/** Rows that open a series of options and report the price of bitcoin. */
import { gatewayAccount } from '../../../../../core/ledger/keys.ts';
import { encode } from '../../../../../core/ledger/operation.ts';

/**
 * The accounts that report prices in a market, 3g + 1 of them: with g = 1, one can lie and another one can be
 * silent.
 */
export const oracles: readonly number[] = [101, 102, 103, 104];

/** The codec of prices, volatilities and rates has 18 decimals. */
const wad = 18;

/** The series of an option, in every row that names one. */
export const series = { name: 'series', kind: 'code', says: 'The code of the option, such as C66.' } as const;

export const listing = encode({
  name: 'series',
  says: 'The operator lists an option on one bitcoin.',
  sentence: 'series {series}: a {style} {type} at {strike} USD that expires {expiry} after the start',
  short: 'new series {series}',
  signedBy: [gatewayAccount],
  fields: [
    series,
    {
      name: 'type',
      kind: 'choice',
      choices: { call: 0, put: 1 },
      says: 'A call pays when bitcoin is above the strike, a put when it is below.',
    },
    {
      name: 'style',
      kind: 'choice',
      choices: { european: 0, american: 1 },
      says: 'An American option can be exercised before it expires.',
    },
    {
      name: 'strike',
      kind: 'amount',
      of: wad,
      unit: 'USD',
      says: 'The price of one bitcoin in USD that the option is about.',
    },
    {
      name: 'expiry',
      kind: 'moment',
      label: 'expires after',
      says: 'When it ends, counted from the start of the ledger, such as 30d.',
    },
  ],
  tag: 7,
  bytes: ['series', 'type', 'style', 'strike', 'expiry'],
});

export const pricing = encode({
  name: 'price',
  says: 'Oracles report the price of bitcoin. The one in the middle counts.',
  sentence: 'oracles {reporters} report {prices} USD at {time}',
  short: 'price {prices} USD',
  signedBy: ['reporters'],
  fields: [
    {
      name: 'reporters',
      kind: 'accounts',
      label: 'oracles',
      says: 'Three or four of the accounts 101 to 104. Each signs.',
    },
    {
      name: 'prices',
      kind: 'amounts',
      of: wad,
      unit: 'USD',
      says: 'What each oracle reports for one bitcoin in USD.',
    },
    {
      name: 'volatility',
      kind: 'amount',
      of: wad,
      unit: '%',
      says: 'How much the price moves in a year: 0.6 is 60 %.',
    },
    {
      name: 'rate',
      kind: 'amount',
      of: wad,
      signed: true,
      unit: '%',
      label: 'interest rate',
      says: 'Of one year: 0.05 is 5 %.',
    },
    {
      name: 'time',
      kind: 'moment',
      says: 'The time of the prices since the start of the ledger, such as 1d 12h.',
    },
  ],
  tag: 6,
  bytes: ['reporters', 'prices', 'volatility', 'rate', 'time'],
});
