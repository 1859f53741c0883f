/** A miner catches up, however long the chain is and whatever a liar's blocks claim. */
import { expect, it } from 'vitest';
import { inventDigest, range } from '../../../../test/support/bounds/bound.ts';
import { broadcasts, LoneReplica } from '../../../../test/support/replicas/lone-replica.ts';
import { nakamoto } from '../index.ts';
import { type Block, blockDigest, genesisDigest } from '../messages.ts';
import { maxAnswers } from '../steps.ts';

/** It checks no work, so that blocks are cheap to make. */
const createMiner = () => new LoneReplica(nakamoto, { bugs: ['work-unchecked'] });

function createBlock(height: number, parent: string): Block {
  return { type: 'BLOCK', height, parent, payload: [], replica: 0, nonce: 0 };
}

it('connects 10,000 blocks that came newest first', () => {
  const chain = [createBlock(1, genesisDigest)];
  while (chain.length < 10_000) chain.push(createBlock(chain.length + 1, blockDigest(chain.at(-1))));
  const miner = createMiner();
  for (const block of chain.toReversed()) miner.hear(0, block);
  expect(miner.state).toMatchObject({ orphans: [], tip: { length: 10_000 }, lastExec: 9_995 });
});

it.each([genesisDigest, inventDigest(0)])(
  'a false height takes little room, with the parent %s',
  (parent) => {
    const miner = createMiner();
    miner.hear(0, createBlock(900_000_153, parent), createBlock(1, genesisDigest));
    expect(miner.state.tip.view).toBe(1);
    expect(miner.state.tree.views.length).toBeLessThan(3_000);
  },
);

it('later orphans do not crowd out the question for a parent', () => {
  const miner = createMiner();
  miner.hear(0, ...range(maxAnswers + 1).map((index) => createBlock(2, inventDigest(index))));
  expect(broadcasts(miner.fire('status'))).toContainEqual({ type: 'FETCH-BLOCK', digest: inventDigest(0) });
});
