/** A block is found by its digest in a few steps, however long the chain is. */
import { expect, it } from 'vitest';
import { digestText } from '../../../src/core/kernel/crypto/hash.ts';
import {
  type BlockTree,
  blocksAfter,
  type ChainBlock,
  emptyTree,
  findBlock,
  viewsPerBlock,
  withBlock,
} from '../../../src/protocols/kit/chain/tree.ts';
import { callsOf } from '../../support/runs/work.ts';

const proposal = { parent: '', payload: [], replica: 0 };
const block = (view: number, name = view): ChainBlock => ({
  digest: digestText(`${name}`),
  view,
  proposal,
  parentView: -1,
  length: 0,
});

function treeOf(views: number): BlockTree<ChainBlock> {
  let tree = emptyTree({ ...block(0), proposal: null });
  for (let view = 1; view <= views; view++) tree = withBlock(tree, block(view));
  return tree;
}

it.each([20, 64, 65, 2_000])(
  'finds every block of %i views, and the latest of two with one digest',
  (views) => {
    const tree = treeOf(views);
    for (let view = 0; view <= views; view++) expect(findBlock(tree, block(view).digest)?.view).toBe(view);
    expect(findBlock(tree, block(views + 1).digest)).toBeNull();
    expect(findBlock(tree, 'no digest')).toBeNull();
    expect(findBlock(withBlock(tree, block(3, 9)), block(9).digest)?.view).toBe(9);
    expect(findBlock(withBlock(tree, block(12, 9)), block(9).digest)?.view).toBe(12);
  },
);

it('finds a block only once its proposal has come', () => {
  const late = block(7, -1);
  const voted = withBlock(treeOf(100), { ...late, proposal: null });
  expect(findBlock(voted, late.digest)).toBeNull();
  expect(findBlock(withBlock(voted, late), late.digest)).toBe(late);
});

it('takes few steps to see that a block is missing', async () => {
  const [tree, { digest }] = [treeOf(2_000), block(-1)];
  expect(await callsOf(() => findBlock(tree, digest))).toBeLessThan(100);
});

it.each([viewsPerBlock, viewsPerBlock + 1, 900_000_000])(
  'a block %i views ahead takes bounded room',
  (ahead) => {
    const far = block(3 + ahead);
    const tree = withBlock(treeOf(3), far);
    expect(tree.views.length).toBe(3 + viewsPerBlock);
    expect(findBlock(tree, far.digest)).toBe(far);
    const next = block(4 + ahead);
    expect(blocksAfter(withBlock(withBlock(tree, next), far), 2)).toEqual([block(3), far, next]);
  },
);
