/**
 * The tree of blocks that a replica of a chained protocol knows. Each block names its parent, and belongs to
 * a view (an epoch, a round, a height) that is later than that of its parent.
 */
import { numberOfHex } from '../../../core/kernel/crypto/hex.ts';
import type { Digest, ReplicaId, View } from '../../../core/kernel/ids.ts';
import type { Request } from '../../../core/kernel/message.ts';
import {
  at,
  type Chunked,
  emptyList,
  listOf,
  membersOf,
  padList,
  withMember,
} from '../collections/chunked.ts';

/** A block as one replica knows it. Protocols add what they count for it. */
export interface ChainBlock {
  readonly digest: Digest;
  readonly view: View;
  /** Null while the replica knows only the digest. */
  readonly proposal: BlockProposal | null;
  /** −1 while the parent is missing. */
  readonly parentView: View;
  /** The number of blocks after genesis, including this one; 0 while an ancestor is missing. */
  readonly length: number;
}

export interface BlockProposal {
  readonly parent: Digest;
  readonly payload: readonly Request[];
  readonly replica: ReplicaId;
}

export interface BlockTree<B extends ChainBlock> {
  /** The parent of the first block, of view 0. */
  readonly genesis: B;
  /** The blocks by view: index 0 is view 1. Nearly every view has at most one. */
  readonly views: Chunked<readonly B[]>;
  /** The blocks of views that `views` has not reached, in the order of their views. */
  readonly distant?: readonly B[];
  /** For `findBlock()`: the possible views of a digest, by its first digits. Short trees lack it. */
  readonly index?: Chunked<readonly View[]>;
}

/**
 * Storing a block lengthens `views` by at most this much, whatever view it claims. A block of a later view is
 * kept in `distant`.
 */
export const viewsPerBlock = 1_024;

/** A tree gets an index when it has more views than this. */
const viewsWithoutIndex = 64;
const emptyIndex: Chunked<readonly View[]> = listOf(new Array(1_024).fill([]));

/** The position of a block. */
export interface Place {
  readonly view: View;
  readonly digest: Digest;
  readonly length: number;
}

/** A block with a missing ancestor. */
export interface Orphan {
  readonly view: View;
  readonly digest: Digest;
  readonly parent: Digest;
  readonly leader: ReplicaId;
  /** True once its parent had to be asked for again. */
  readonly isOverdue?: true;
}

/** A tree that has only genesis. */
export function emptyTree<B extends ChainBlock>(genesis: B): BlockTree<B> {
  return { genesis, views: emptyList };
}

/** The position of a block. */
export function placeOf({ view, digest, length }: ChainBlock): Place {
  return { view, digest, length };
}

/** The known blocks of one view. */
export function blocksOf<B extends ChainBlock>({ views, distant }: BlockTree<B>, view: View): readonly B[] {
  return at(views, view - 1) ?? distant?.filter((block) => block.view === view) ?? [];
}

/** The block with this view and digest; null if it is unknown. */
export function blockAt<B extends ChainBlock>(tree: BlockTree<B>, view: View, digest: Digest): B | null {
  if (view === 0) return digest === tree.genesis.digest ? tree.genesis : null;
  for (const block of blocksOf(tree, view)) if (block.digest === digest) return block;
  return null;
}

/**
 * Finds a block without knowing its view, latest first. Blocks without a proposal do not count: a liar's vote
 * may combine the digest of a block in the chain with a wrong view.
 */
export function findBlock<B extends ChainBlock>(tree: BlockTree<B>, digest: Digest): B | null {
  const { views, index } = tree;
  const possible = index && (at(index, bucketOf(digest)) ?? []);
  for (let i = (possible ?? views).length; i > 0; i--) {
    const view = possible?.[i - 1] ?? i;
    const block = blockAt(tree, view, digest);
    if (block?.proposal != null) return block;
  }
  return blockAt(tree, 0, digest);
}

/** The block at a place; genesis if the tree lacks it. */
export function atPlace<B extends ChainBlock>(tree: BlockTree<B>, { view, digest }: Place): B {
  return blockAt(tree, view, digest) ?? tree.genesis;
}

/** The tree with one block replaced or added. The cost is bounded, whatever view the block claims. */
export function withBlock<B extends ChainBlock>(tree: BlockTree<B>, block: B): BlockTree<B> {
  const known = blocksOf(tree, block.view);
  const place = known.findIndex((other) => other.digest === block.digest);
  const next = withView(tree, block.view, place < 0 ? known.concat(block) : known.with(place, block));
  if (next.views.length <= viewsWithoutIndex) return next;
  if (next.index === undefined)
    return { ...next, index: blocksAfter(next, 0).reduce(withIndexed, emptyIndex) };
  return place < 0 ? { ...next, index: withIndexed(next.index, block) } : next;
}

/**
 * Replaces the blocks of one view. The list of views grows towards it, and takes in the blocks it reaches.
 */
function withView<B extends ChainBlock>(tree: BlockTree<B>, view: View, blocks: readonly B[]): BlockTree<B> {
  const { length } = tree.views;
  if (view <= length || (view === length + 1 && !tree.distant?.length))
    return { ...tree, views: withMember(tree.views, view - 1, blocks) };
  let views = padList(tree.views, Math.min(view, length + viewsPerBlock), []);
  const others = tree.distant?.filter((block) => block.view !== view) ?? [];
  const distant: B[] = [];
  for (const block of [...others, ...blocks]) {
    const rivals = at(views, block.view - 1);
    if (rivals === undefined) distant.push(block);
    else views = withMember(views, block.view - 1, rivals.concat(block));
  }
  if (distant.length === 0 && tree.distant === undefined) return { ...tree, views };
  return { ...tree, views, distant: distant.sort((a, b) => a.view - b.view) };
}

function withIndexed(
  index: Chunked<readonly View[]>,
  { view, digest }: ChainBlock,
): Chunked<readonly View[]> {
  const bucket = bucketOf(digest);
  const views = (at(index, bucket) ?? []).concat(view);
  views.sort((a, b) => a - b);
  return withMember(index, bucket, views);
}

function bucketOf(digest: Digest): number {
  return numberOfHex(digest.slice(0, 3)) & (emptyIndex.length - 1);
}

/** The parent of a block. Null for genesis, and while the parent is missing. */
export function parentOf<B extends ChainBlock>(tree: BlockTree<B>, block: B): B | null {
  if (block.proposal === null || block.parentView < 0) return null;
  return blockAt(tree, block.parentView, block.proposal.parent);
}

/** The known blocks with this parent. Their views are later. */
export function childrenOf<B extends ChainBlock>(
  tree: BlockTree<B>,
  { view, digest }: ChainBlock,
): readonly B[] {
  return blocksAfter(tree, view).filter(
    ({ proposal, parentView }) => proposal?.parent === digest && parentView === view,
  );
}

/** The chain that ends in `top`, oldest block first, without its first `length` blocks. */
export function chainAbove<B extends ChainBlock>(tree: BlockTree<B>, top: B, length: number): readonly B[] {
  const blocks: B[] = [];
  for (let block: B | null = top; block !== null && block.length > length; block = parentOf(tree, block)) {
    blocks.push(block);
  }
  return blocks.reverse();
}

/** All known blocks of later views, in their order. */
export function blocksAfter<B extends ChainBlock>(
  { views, distant = [] }: BlockTree<B>,
  view: View,
): readonly B[] {
  if (view === 0) return membersOf(views).flat().concat(distant);
  const later: B[] = [];
  for (let next = view; next < views.length; next++) later.push(...(at(views, next) ?? []));
  for (const block of distant) if (block.view > view) later.push(block);
  return later;
}
