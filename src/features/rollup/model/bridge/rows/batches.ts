/** Rows that start a rollup, keep its time, post its batches and end them. */
import { gatewayAccount } from '../../../../../core/ledger/keys.ts';
import { encode } from '../../../../../core/ledger/operation.ts';

export const batch = {
  name: 'batch',
  kind: 'count',
  min: 1,
  max: 1_000_000_000,
  says: 'The number of the batch: they are counted from 1 on.',
} as const;

export const sender = { name: 'account', kind: 'account', says: 'The account that sends this.' } as const;

export const starting = encode({
  name: 'rollup',
  says: 'The operator starts a rollup: a second ledger that posts only its results here.',
  sentence:
    'account {sequencer} becomes the sequencer of a rollup of type {type}, judged by the {judge} program',
  short: 'new {type}',
  signedBy: [gatewayAccount],
  fields: [
    { name: 'sequencer', kind: 'account', says: 'The account that posts batches.' },
    {
      name: 'type',
      kind: 'choice',
      choices: { rollup: 0, validium: 1, 'simulated-validity': 2 },
      says:
        'A rollup posts all its transactions. A validium posts only their root. With simulated-validity, ' +
        'provers sign each batch, and nobody challenges it.',
    },
    {
      name: 'judge',
      kind: 'choice',
      choices: { current: 0, outdated: 1 },
      says: 'The program that decides disputes. The outdated one does not check signatures.',
    },
  ],
  tag: 32,
  bytes: ['sequencer', 'type', 'judge'],
});

export const ticking = encode({
  name: 'tick',
  says: 'The operator lets one tick of the rollup pass. After that, no other row does.',
  sentence: 'one tick of the rollup passes',
  signedBy: [gatewayAccount],
  fields: [],
  tag: 47,
  bytes: [],
});

export const posting = encode({
  name: 'batch',
  says: 'The sequencer posts what its ledger did, with a bond.',
  sentence: 'account {account} posts a batch of {transactions} transactions and {messages} messages',
  short: 'batch of {transactions} transactions and {messages} messages',
  signedBy: ['account'],
  fields: [
    sender,
    {
      name: 'messages',
      kind: 'count',
      min: 0,
      max: 1_024,
      says: 'How many waiting messages it executes first.',
    },
    {
      name: 'transactions',
      kind: 'count',
      min: 0,
      max: 1_024,
      says: 'How many transactions it executes after them.',
    },
    { name: 'root', kind: 'bytes', says: 'The state root after all of them.' },
    { name: 'data', kind: 'bytes', says: 'The transactions. In a validium, only their root.' },
    {
      name: 'trace',
      kind: 'bytes',
      label: 'all roots',
      says: 'The state root after each step. Then a single row can refute the batch. Default: none.',
      optional: true,
    },
  ],
  tag: 33,
  bytes: ['messages', 'transactions', 'root', 'data', 'trace'],
});

export const finalising = encode({
  name: 'finalise',
  says: 'A batch that nobody refuted becomes final, and its bond is returned.',
  sentence: 'account {account} asks for the end of batch {batch}',
  short: 'end of batch {batch}',
  signedBy: ['account'],
  fields: [sender, batch],
  tag: 34,
  bytes: ['batch'],
});

export const attesting = encode({
  name: 'attest',
  says: 'A simulated validity proof makes a batch final: a receipt that two of three provers signed.',
  sentence: 'account {account} shows a simulated proof of batch {batch}',
  short: 'simulated proof of batch {batch}',
  signedBy: ['account'],
  fields: [sender, batch, { name: 'proof', kind: 'bytes', says: 'The signatures of the provers.' }],
  tag: 46,
  bytes: ['batch', 'proof'],
});
