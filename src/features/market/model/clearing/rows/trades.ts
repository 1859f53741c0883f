/** Rows that open, exercise and settle positions in options. */
import { gatewayAccount } from '../../../../../core/ledger/keys.ts';
import { encode } from '../../../../../core/ledger/operation.ts';
import { series } from './prices.ts';

export const quantity = {
  name: 'quantity',
  kind: 'count',
  min: 1,
  max: 1_000_000,
  label: 'contracts',
  says: 'How many contracts on one bitcoin each.',
} as const;

export const trading = encode({
  name: 'trade',
  says: 'One account buys options from another. Selling back closes a position.',
  sentence: 'account {buyer} buys {quantity} {series} from account {seller} for {premium} each',
  short: 'buys {quantity} {series} from account {seller} for {premium} each',
  signedBy: ['buyer', 'seller'],
  fields: [
    { name: 'buyer', kind: 'account', says: 'The account that pays.', columns: ['account'] },
    { name: 'seller', kind: 'account', says: 'The account that is paid.', columns: ['to'] },
    series,
    quantity,
    { name: 'premium', kind: 'amount', of: 'USD', says: 'The price of one contract.' },
    {
      name: 'buyerNonce',
      kind: 'nonce',
      of: 'buyer',
      label: 'nonce of the buyer',
      says: 'Default: the next of the account.',
      optional: true,
    },
    {
      name: 'sellerNonce',
      kind: 'nonce',
      of: 'seller',
      label: 'nonce of the seller',
      says: 'Default: the next of the account.',
      optional: true,
    },
  ],
  tag: 4,
  bytes: ['buyer', 'seller', 'buyerNonce', 'sellerNonce', 'series', 'quantity', 'premium'],
});

export const exercising = encode({
  name: 'exercise',
  says: 'The holder of American options is paid what they are worth now.',
  sentence: 'account {account} exercises {quantity} {series}',
  short: 'exercises {quantity} {series}',
  signedBy: ['account'],
  fields: [
    { name: 'account', kind: 'account', says: 'The account that holds the options.' },
    series,
    quantity,
  ],
  tag: 5,
  bytes: ['series', 'quantity'],
});

export const settling = encode({
  name: 'settle',
  says: 'An account pays or is paid for its options that expired together.',
  sentence: 'settlement of {series} with account {account}',
  signedBy: [gatewayAccount],
  fields: [series, { name: 'account', kind: 'account', says: 'Whose options.' }],
  tag: 8,
  bytes: ['series', 'account'],
});

export const collecting = encode({
  name: 'collect',
  says: 'An account is paid a claim for which the clearing house lacked the cash.',
  sentence: 'account {account} collects its claim',
  short: 'collects its claim',
  signedBy: ['account'],
  fields: [{ name: 'account', kind: 'account', says: 'The account with the claim.' }],
  tag: 18,
  bytes: [],
});
