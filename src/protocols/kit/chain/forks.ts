/** Finds the blocks that are left behind at a fork, so that a caption can name them. */
import type { Because } from '../../../core/kernel/effect.ts';
import type { View } from '../../../core/kernel/ids.ts';
import { type BlockTree, blocksOf, type ChainBlock, chainAbove, type Place, parentOf } from './tree.ts';

/** True if the block at this place is `top` or one of its ancestors. */
export function isOnChain<B extends ChainBlock>(tree: BlockTree<B>, place: Place, top: B): boolean {
  return place.length === 0 || chainAbove(tree, top, place.length - 1)[0]?.digest === place.digest;
}

/** The blocks of the chain that ends in `top` which the chain that ends in `other` lacks, oldest first. */
export function blocksAfterFork<B extends ChainBlock>(tree: BlockTree<B>, top: B, other: B): readonly B[] {
  const blocks: B[] = [];
  let ours = top;
  let theirs = other;
  while (ours.digest !== theirs.digest) {
    if (ours.length > theirs.length) {
      blocks.push(ours);
      ours = parentOf(tree, ours) ?? tree.genesis;
    } else {
      theirs = parentOf(tree, theirs) ?? tree.genesis;
    }
  }
  return blocks.reverse();
}

/** The block that a caption names for all of these: the first with a payment, if any has one. */
export function blockToName<B extends ChainBlock>(blocks: readonly B[]): B | undefined {
  return blocks.find(({ proposal }) => proposal?.payload.length) ?? blocks[0];
}

/** A known block that a new block of `view` passes over, because its parent is of an even earlier view. */
export function findPassedOver<B extends ChainBlock>(
  tree: BlockTree<B>,
  parentView: View,
  view: View,
): B | undefined {
  for (let between = Math.min(view - 1, tree.views.length); between > parentView; between--) {
    const newest = blocksOf(tree, between).find(({ length }) => length > 0);
    if (newest === undefined) continue;
    const branch: B[] = [];
    for (let block: B | null = newest; block && block.view > parentView; block = parentOf(tree, block))
      branch.push(block);
    return blockToName(branch.reverse());
  }
  return undefined;
}

/**
 * The blanks of a rule's case `abandons`: the block `left`, of `leftView`. Without a block there are none.
 */
export function aboutLeftBehind(left: ChainBlock | undefined): Because | undefined {
  return left && { case: 'abandons', left: left.digest, leftView: left.view };
}
