/** Rows that bring money and messages into a rollup, and money out of it. */
import { encode } from '../../../../../core/ledger/operation.ts';
import { amount, asset } from '../../../../../core/ledger/payments.ts';
import { sender } from './batches.ts';

const proof = {
  name: 'proof',
  kind: 'bytes',
  says: 'The record of the account in the last final state.',
} as const;

export const entering = encode({
  name: 'enter',
  says: 'An account moves money into the rollup.',
  sentence: 'account {account} moves {amount} into the rollup',
  short: '{amount} into the rollup',
  signedBy: ['account'],
  fields: [sender, asset, amount],
  tag: 40,
  bytes: ['asset', 'amount'],
});

export const forcing = encode({
  name: 'force',
  says: 'An account hands in a transaction of the rollup here, so that the sequencer cannot skip it.',
  sentence: 'account {account} hands in a transaction of the rollup',
  short: 'transaction of the rollup',
  signedBy: ['account'],
  fields: [sender, { name: 'transaction', kind: 'bytes', says: 'A signed transaction of the rollup.' }],
  tag: 41,
  bytes: ['transaction'],
});

export const claiming = encode({
  name: 'claim',
  says: 'An account is paid what it withdrew from the rollup, once that is final.',
  sentence: 'account {account} claims what it withdrew from the rollup',
  short: 'claims what it withdrew from the rollup',
  signedBy: ['account'],
  fields: [sender, proof],
  tag: 42,
  bytes: ['proof'],
});

export const escaping = encode({
  name: 'escape',
  says: 'An account leaves a rollup that takes no more messages. This closes the rollup.',
  sentence: 'account {account} leaves the rollup with all its money',
  short: 'leaves the rollup with all its money',
  signedBy: ['account'],
  fields: [sender, proof],
  tag: 43,
  bytes: ['proof'],
});

export const refunding = encode({
  name: 'refund',
  says: 'Money that a closed rollup never took is returned.',
  sentence: 'account {account} asks for the return of message {message}',
  short: 'return of message {message}',
  signedBy: ['account'],
  fields: [
    sender,
    {
      name: 'message',
      kind: 'count',
      min: 1,
      max: 1_000_000_000,
      says: 'The number of the message that brought the money: they are counted from 1 on.',
    },
  ],
  tag: 44,
  bytes: ['message'],
});
