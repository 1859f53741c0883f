/** Rows that guard against traders who cannot pay: margin checks, auctions and the guarantee fund. */
import { gatewayAccount } from '../../../../../core/ledger/keys.ts';
import { encode } from '../../../../../core/ledger/operation.ts';
import { series } from './prices.ts';

const estate = {
  name: 'estate',
  kind: 'account',
  label: 'estate of account',
  says: 'The account whose positions are sold.',
} as const;

export const checking = encode({
  name: 'check',
  says: 'The operator compares what an account is worth with the margin that it needs.',
  sentence: 'margin check of account {account}',
  signedBy: [gatewayAccount],
  fields: [{ name: 'account', kind: 'account', says: 'The account that is checked.' }],
  tag: 12,
  bytes: ['account'],
});

export const bidding = encode({
  name: 'bid',
  says: 'An account offers to take over the positions of a trader who could not pay.',
  sentence: 'account {account} takes the positions of account {estate} if it is paid {demand}',
  short: 'takes the positions of account {estate} for {demand}',
  signedBy: ['account'],
  fields: [
    { name: 'account', kind: 'account', says: 'The account that bids.' },
    estate,
    {
      name: 'demand',
      kind: 'amount',
      of: 'USD',
      signed: true,
      says: 'What it wants to be paid. Below zero, it pays. The lowest demand wins.',
    },
  ],
  tag: 9,
  bytes: ['estate', 'demand'],
});

export const closing = encode({
  name: 'close',
  says: 'The operator ends an auction. If money is missing, others pay in a fixed order.',
  sentence: 'end of the auction for the positions of account {estate}',
  signedBy: [gatewayAccount],
  fields: [estate],
  tag: 13,
  bytes: ['estate'],
});

export const terminating = encode({
  name: 'terminate',
  says: 'The operator ends options that nobody bid for, and their other side, at their price.',
  sentence: 'early end of {series} between the house and account {account}',
  signedBy: [gatewayAccount],
  fields: [series, { name: 'account', kind: 'account', says: 'Who has the other side.' }],
  tag: 17,
  bytes: ['series', 'account'],
});

export const funding = encode({
  name: 'fund',
  says: 'An account adds money to the guarantee fund, or takes its contribution back.',
  sentence: 'account {account} adds {amount} to the guarantee fund',
  short: '{amount} to the guarantee fund',
  signedBy: ['account'],
  fields: [
    { name: 'account', kind: 'account', says: 'The account that contributes.' },
    { name: 'amount', kind: 'amount', of: 'USD', signed: true, says: 'Below zero, it takes money back.' },
  ],
  tag: 10,
  bytes: ['amount'],
});
