/** Rows of a dispute: two roots disagree, the stretch between them is halved, and one step decides. */
import { encode } from '../../../../../core/ledger/operation.ts';
import { batch, sender } from './batches.ts';

const challenger = {
  name: 'challenger',
  kind: 'account',
  says: 'The account that challenged the batch.',
} as const;

export const challenging = encode({
  name: 'challenge',
  says: 'An account doubts a batch, with a bond.',
  sentence: 'account {account} doubts the {about} of batch {batch}',
  short: 'doubts the {about} of batch {batch}',
  signedBy: ['account'],
  fields: [
    sender,
    batch,
    {
      name: 'about',
      kind: 'choice',
      choices: { root: 0, data: 1 },
      says: 'That the root is right, or that the data exist.',
    },
  ],
  tag: 35,
  bytes: ['batch', 'about'],
});

export const halving = encode({
  name: 'halve',
  says: 'The sequencer names the root in the middle of the disputed steps.',
  sentence: 'account {account} names the root in the middle of its dispute with account {challenger}',
  short: 'root in the middle of batch {batch}',
  signedBy: ['account'],
  fields: [sender, batch, challenger, { name: 'root', kind: 'bytes', says: 'The state root in the middle.' }],
  tag: 36,
  bytes: ['batch', 'challenger', 'root'],
});

export const answering = encode({
  name: 'answer',
  says: 'The challenger says whether the root in the middle is right.',
  sentence: 'account {account} says of the root in the middle: {answer}',
  short: 'says of the root in the middle: {answer}',
  signedBy: ['account'],
  fields: [
    sender,
    batch,
    {
      name: 'answer',
      kind: 'choice',
      choices: { right: 0, wrong: 1 },
      says: 'If it is right, the mistake is after it.',
    },
  ],
  tag: 37,
  bytes: ['batch', 'answer'],
});

export const proving = encode({
  name: 'prove',
  says: 'The ledger executes the last disputed step, or sees the missing data.',
  sentence: 'account {account} proves who is right about batch {batch}',
  short: 'proof about batch {batch}',
  signedBy: ['account'],
  fields: [
    sender,
    batch,
    challenger,
    {
      name: 'proof',
      kind: 'bytes',
      says: 'The step and all records that it reads, or the data of the batch.',
    },
  ],
  tag: 38,
  bytes: ['batch', 'challenger', 'proof'],
});

export const refuting = encode({
  name: 'refute',
  says: 'An account shows a wrong step of a batch that was posted with all its roots.',
  sentence: 'account {account} shows a wrong step of batch {batch}',
  short: 'wrong step of batch {batch}',
  signedBy: ['account'],
  fields: [
    sender,
    batch,
    { name: 'proof', kind: 'bytes', says: 'The step, the roots around it, and all records that it reads.' },
  ],
  tag: 45,
  bytes: ['batch', 'proof'],
});

export const resolving = encode({
  name: 'resolve',
  says: 'A dispute ends because one side used up its time, or because the batch is gone.',
  sentence: 'account {account} asks for the end of the dispute of account {challenger}',
  short: 'end of the dispute of account {challenger}',
  signedBy: ['account'],
  fields: [sender, batch, challenger],
  tag: 39,
  bytes: ['batch', 'challenger'],
});
