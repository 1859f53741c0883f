/** Blocks and chains as a reason shows them. An empty block has no letter, so each gets its number too. */
import type { Comparison, Operand, Reason, ShownEntry } from '../../../core/kernel/shown/reason.ts';
import { type BlockTree, type ChainBlock, chainAbove, type Place } from './tree.ts';

type Numbered = Pick<Place, 'view' | 'digest'>;

/** A reason shows at most this many blocks of a chain. */
const blocksShown = 3;

/**
 * One block as a side of a comparison, with its number below it.
 * @param word the protocol's word for a view, such as "epoch"
 */
export function showBlock(label: string, { view, digest }: Numbered, word: string): Operand {
  return view === 0 ? { label, text: 'genesis' } : { label, value: digest, note: `${word} ${view}` };
}

/** The newest of these blocks, as entries of a log. */
export function showBlocks(blocks: readonly Numbered[]): readonly ShownEntry[] {
  return blocks
    .slice(-blocksShown)
    .map(({ view, digest }) => ({ value: view === 0 ? null : digest, note: `${view}` }));
}

/** The last blocks of the chain that ends in `top`, with the length of the whole chain below them. */
export function showChain<B extends ChainBlock>(label: string, tree: BlockTree<B>, top: B): Operand {
  if (top.length === 0) return { label, text: 'genesis', note: 'length 0' };
  const blocks = chainAbove(tree, top, Math.max(0, top.length - blocksShown));
  return { label, log: showBlocks(blocks), note: `length ${top.length}` };
}

/** A block inside a sentence. The page shows its name, such as "block 3". */
export function nameBlock({ view, digest }: ChainBlock): string {
  return view === 0 ? 'genesis' : digest;
}

/** The test whether these blocks, each the parent of the next, are as many in a row as a rule needs. */
export function compareRow(label: string, blocks: readonly Numbered[], needed: number): Comparison {
  const span = (blocks.at(-1)?.view ?? 0) - (blocks[0]?.view ?? 0);
  const isRow = blocks.length === needed && span === needed - 1;
  return {
    form: 'comparison',
    left: { label, log: showBlocks(blocks) },
    relation: isRow ? '=' : '≠',
    right: { label: 'The rule', text: `${needed} in a row` },
  };
}

/** The last of these blocks whose views follow each other without a gap, and end with the view `last`. */
export function rowEndingIn<B extends Numbered>(blocks: readonly B[], last: number): readonly B[] {
  const gap = blocks.findLastIndex(({ view }, index) => view !== last - (blocks.length - 1 - index));
  return blocks.slice(gap + 1);
}

/**
 * A row of blocks that is still too short.
 * @param phase what the blocks must be: "certified"
 * @param goal what a full row would let the replica do: "commit A"
 */
export function explainShortRow(
  row: readonly Numbered[],
  needed: number,
  phase: string,
  goal: string,
): Reason {
  const missing = needed - row.length;
  const held = row.length === 0 ? { text: 'none' } : { log: showBlocks(row) };
  const left = { label: `Known to be ${phase}`, ...held };
  const right = { label: 'The rule', text: `${needed} in a row` };
  const blocks = `${row.length === 0 ? '' : 'more '}${phase} ${missing === 1 ? 'block' : 'blocks'}`;
  return {
    parts: [{ form: 'comparison', left, relation: '<', right }],
    outcome: `needs ${missing} ${blocks} to ${goal}`,
  };
}

/** Adds to the reason for a new block that it passes over another one. Without one, it changes nothing. */
export function withLeftBehind(
  reason: Reason,
  block: Numbered,
  left: ChainBlock | undefined,
  word: string,
): Reason {
  if (left === undefined) return reason;
  const passedOver: Comparison = {
    form: 'comparison',
    left: showBlock('The new block', block, word),
    relation: 'does not extend',
    right: showBlock('Left behind', left, word),
  };
  return { ...reason, parts: [...reason.parts, passedOver] };
}
