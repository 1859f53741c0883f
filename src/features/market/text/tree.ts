/** The words in the tree of a proof of collateral. */
import type { Digest } from '../../../core/kernel/ids.ts';
import { formatCount, plural, shortDigest } from '../../../core/text/names.ts';
import type { Proof } from '../model/picture.ts';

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

/** What a trader says after its check. A hidden account has no proof. */
export function describeVerdict(proof: Proof | undefined): string {
  if (proof === undefined) return 'I get no proof';
  if (proof.accepts) return 'My proof fits';
  if (proof.hash === null) return 'I see a negative sum';
  return proof.failed.includes('line') ? 'I get another root' : 'The totals do not fit';
}
