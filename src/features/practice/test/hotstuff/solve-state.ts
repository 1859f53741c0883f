/** Answers exam questions about a tree of blocks from the sheet, with the rules of the real replica. */

import { safety } from '../../../../protocols/hotstuff/index.ts';
import { chainAbove, emptyTree, parentOf, withBlock } from '../../../../protocols/kit/index.ts';

const ctx = { bugs: new Set() };
const genesis = { digest: 'genesis', view: 0, length: 0, proposal: null };
const newest = (blocks) => blocks.reduce((best, block) => (block?.view > best.view ? block : best), genesis);
const childOf = ({ view, digest, length }) => ({
  view: 99,
  parentView: view,
  proposal: { parent: digest },
  length: length + 1,
});

function withTree(solve) {
  return ([parents], _prompt, names) => {
    const blocks = [];
    for (const [at, digest] of names.entries())
      blocks.push({
        ...childOf(blocks[names.indexOf(parents[at])] ?? genesis),
        digest,
        view: Number(digest.slice(1)),
      });
    const tree = blocks.reduce(withBlock, emptyTree(genesis));
    return solve(
      tree,
      blocks,
      blocks.map((block) => parentOf(tree, block)),
    );
  };
}

function votesForChild(tree, certified, parent) {
  const lock = newest(certified.map((block) => safety.locks(tree, block, ctx)));
  return safety.refusesVote({ tree, voted: 0, timedOut: 0, lock }, childOf(parent), ctx) === null;
}

const views = (blocks) => blocks.map(({ view }) => view);

export const solvers = {
  committed: withTree((tree, blocks) =>
    views(chainAbove(tree, newest(blocks.map((block) => safety.commits(tree, block, ctx))), 0)),
  ),
  parents: withTree((tree, blocks) => views(blocks.filter((block) => votesForChild(tree, blocks, block)))),
  possible: withTree((tree, _, parents) =>
    parents.every((parent, at) => votesForChild(tree, parents.slice(0, at), parent)),
  ),
  safe: withTree((tree, blocks, parents) => {
    const open = [genesis, ...blocks].filter((block) => votesForChild(tree, parents, block));
    return views(blocks.filter((block) => open.every((top) => chainAbove(tree, top, 0).includes(block))));
  }),
};
