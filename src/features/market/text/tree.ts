/** The words in the tree of a proof of collateral. */
import type { Digest } from '../../../core/kernel/ids.ts';
import { formatCount, plural, shortDigest } from '../../../core/text/names.ts';
import type { Proof } from '../model/picture.ts';
import type { AccountCheck } from '../model/proofs/account-check.ts';

export const treeWords = {
  title: 'The tree of all balances, with their sums and hashes',
  root: 'Total, USD',
  rootHash: 'root',
  hash: 'hash',
  subtotal: (names: readonly string[]): string => `Subtotal with ${names.join(', ')}:`,
  invented: 'Fake account',
  others: 'Others',
  missing: 'left out',
  really: 'really',
  listedAs: ', but listed as',
  signers: 'sign the true books',
  accomplices: 'sign as accomplices',
  refuse: (count: number): string => plural(count, 'refuses', 'refuse'),
  traced: (name: string, root: Digest | null): string =>
    `${name} gets these boxes as its proof${root ? `, and computes the root ${shortDigest(root)}` : ''}.`,
  folded: (count: number): string => `We fold away ${formatCount(count, 'empty leaf', 'empty leaves')}.`,
} as const;

const failures: Readonly<Record<AccountCheck['name'], string>> = {
  issuer: 'The signers are strangers',
  signatures: 'Too few have signed',
  age: 'The books are too old',
  account: 'My account is missing',
  records: 'A record is missing',
  margin: 'My sums are wrong',
  line: 'I get another root',
  custody: 'Debts and custody differ',
  sides: 'A call lacks a buyer or seller',
  shortfall: 'The fund is too small',
};

/** What a trader says after its check. A hidden account has no proof. */
export function describeVerdict(proof: Proof | undefined): string {
  if (proof === undefined) return 'I get no proof';
  const failed = proof.failed.includes('line') ? 'line' : proof.failed[0];
  if (failed === undefined) return 'My proof fits';
  return proof.hash === null ? 'I see a negative sum' : failures[failed];
}
