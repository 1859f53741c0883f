/** The drawn tree is the signed one, without its empty leaves. */
import { expect, it } from 'vitest';
import { foldTree } from '../../model/proofs/folded-tree.ts';
import { lineNode, sumProof, sumsOf, sumTree } from '../../model/proofs/sum-tree.ts';
import { placeBranches } from '../../ui/tree/layout.ts';

const lines = [0n, 5n, 7n, 0n, 0n, 0n, 2n, 3n].map((cash, account) => ({
  account,
  salt: '0'.repeat(32),
  sums: sumsOf(cash, [], 0n),
}));

function sign(listed) {
  return { tree: sumTree(listed.map(lineNode)), accounts: listed.map(({ account }) => account) };
}

const shapeOf = (node) => (node.kind === 'sum' ? node.children.map(shapeOf) : `${node.kind} ${node.cash}`);

it('folds empty leaves away, and joins the accounts that were not chosen', () => {
  const { root, emptyLeaves } = foldTree(sign(lines), lines, [1, 2]);
  expect(shapeOf(root)).toEqual([['account 5', 'account 7'], 'others 5']);
  expect(emptyLeaves).toBe(4);
});

it('draws every sibling with money under the hash that a trader is shown', () => {
  const signed = sign(lines);
  const drawn = placeBranches(foldTree(signed, lines, [1, 2, 6, 7])).map(({ node }) => node.outerHash);
  const siblings = sumProof(signed.tree, 1).siblings.filter(({ sums }) => sums.cash > 0n);
  expect(siblings.map(({ hash }) => drawn.includes(hash))).toEqual([true, true]);
});

it('keeps the place of a missing account, to which no branch leads', () => {
  const tree = foldTree(sign(lines.toSpliced(2, 1)), lines, [1, 2, 6, 7]);
  expect(tree.leaves.map(shapeOf)).toEqual(['account 5', 'missing 0', 'account 2', 'account 3']);
  expect(tree.root).toMatchObject({ cash: 10n, trueCash: 17n });
  expect(placeBranches(tree).map(({ node }) => node.kind)).not.toContain('missing');
});
