/** Rows about contracts that hold money: who opens them, pays in and decides. */
import { gatewayAccount } from '../../../../../core/ledger/keys.ts';
import { encode } from '../../../../../core/ledger/operation.ts';
import { amount, asset } from '../../../../../core/ledger/payments.ts';

const contract = { name: 'contract', kind: 'code', says: 'The code of the contract, such as C1.' } as const;

export const opening = encode({
  name: 'contract',
  says: 'Several accounts agree on a contract, which then holds their deposits.',
  sentence: 'accounts {parties} open contract {contract}',
  short: 'opens contract {contract}',
  signedBy: ['parties'],
  fields: [
    contract,
    {
      name: 'parties',
      kind: 'accounts',
      says: 'One account for each party, in the order of their names. Each signs.',
    },
    { name: 'term', kind: 'bytes', label: 'terms', says: 'What the contract does, encoded.' },
  ],
  tag: 11,
  bytes: ['contract', 'parties', 'term'],
});

export const payingIn = encode({
  name: 'input',
  says: 'A party pays into a contract that waits for it.',
  sentence: 'account {account} pays {amount} into contract {contract}',
  short: '{amount} into contract {contract}',
  signedBy: ['account'],
  fields: [
    { name: 'account', kind: 'account', label: 'from account', says: 'The party that pays.' },
    contract,
    asset,
    amount,
  ],
  tag: 14,
  bytes: ['contract', 'asset', 'amount'],
});

export const deciding = encode({
  name: 'decide',
  says: 'A party decides what a contract asks it.',
  sentence: 'account {account} decides on contract {contract}: {answer}',
  short: 'decides on contract {contract}: {answer}',
  signedBy: ['account'],
  fields: [
    { name: 'account', kind: 'account', says: 'The party that decides.' },
    contract,
    {
      name: 'answer',
      kind: 'choice',
      choices: { accept: 0, dispute: 1, pay: 2, refund: 3 },
      label: 'decision',
      says: 'A buyer accepts or disputes. An arbiter pays the seller or refunds the buyer.',
    },
  ],
  tag: 15,
  bytes: ['contract', 'answer'],
});

export const stepping = encode({
  name: 'step',
  says: 'The operator lets a contract do what is due.',
  sentence: 'contract {contract} does what is due',
  signedBy: [gatewayAccount],
  fields: [contract],
  tag: 16,
  bytes: ['contract'],
});
