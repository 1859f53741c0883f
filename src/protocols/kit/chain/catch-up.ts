/**
 * Catching up. A replica reports how far it is (STATUS). A replica that knows more answers with blocks and
 * their proofs, lowest first. The receiver judges them by the protocol's rules, like any other message.
 */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import { at } from '../collections/chunked.ts';
import { type Done, send, type TurnOf } from '../steps/turn.ts';
import type { Chain, ChainState } from './chain.ts';
import { isOnChain } from './forks.ts';
import { atPlace, blocksOf, type ChainBlock, chainAbove, findBlock } from './tree.ts';

/** What the sender of a STATUS has. */
export interface Report {
  /** The length of the final chain. */
  readonly final: number;
  /** The last block of the chain that it would extend, and the length of that chain. */
  readonly tip: Digest;
  readonly length: number;
}

/**
 * Sends the blocks that `from` lacks on the chain that this replica would extend, and those that prove the
 * final one.
 *
 * @param isProved true for blocks that the protocol accepts as part of a chain
 */
export function answerStatus<B extends ChainBlock, S extends ChainState<B>, R>(
  chain: Chain<B, S, R>,
  turn: TurnOf<S, R>,
  report: Report,
  from: ReplicaId,
  { most, isProved }: { readonly most: number; isProved(block: B): boolean },
): Done {
  const { final, length } = report;
  const blocks = chooseAnswer(turn.state, report, most, isProved);
  chain.rules.cite(turn, 'status', { from, final, length, answers: blocks.length });
  for (const block of blocks) {
    send(turn, from, chain.messageOf(block), true);
  }
}

function chooseAnswer<B extends ChainBlock>(
  state: ChainState<B>,
  report: Report,
  most: number,
  isProved: (block: B) => boolean,
): readonly B[] {
  const { tree, tip, final } = state;
  const atLength = indexChain(state);
  const theirs = findBlock(tree, report.tip);
  const isShared = theirs !== null && isProved(theirs) && atLength(theirs.length).digest === theirs.digest;
  const known = isShared ? theirs.length : report.final;
  const last = Math.min(known + most, tip.length);
  const blocks: B[] = [];
  for (let length = known + 1; length <= last; length++) blocks.push(atLength(length));
  const hasLonger = report.length < tip.length;
  // On another fork, the lowest blocks alone never make a longer chain, and the same ones would be sent for
  // ever. So the first block that does is always among them. The receiver asks for those in between.
  if (hasLonger && report.length >= last) blocks.push(atLength(report.length + 1));
  if (report.final >= final.length || (hasLonger && blocks.length >= most)) return blocks;
  // The block that made the final one final may not be on the longest chain.
  const proof = blocksOf(tree, final.view + 1).filter(
    (child) => child.proposal?.parent === final.digest && isProved(child) && !blocks.includes(child),
  );
  return [...blocks, ...proof];
}

/** Finds the blocks of the tip's chain by their length, without a walk through the final ones. */
function indexChain<B extends ChainBlock>({ tree, tip, final, chain }: ChainState<B>): (length: number) => B {
  const top = atPlace(tree, tip);
  const settled = isOnChain(tree, final, top) ? final.length : 0;
  const open = chainAbove(tree, top, settled);
  return (length) => {
    const place = length > settled ? open[length - settled - 1] : at(chain, length - 1);
    return place === undefined ? tree.genesis : atPlace(tree, place);
  };
}

/** Answers a FETCH-BLOCK with the block and its proof. */
export function answerFetch<B extends ChainBlock, S extends ChainState<B>, R>(
  chain: Chain<B, S, R>,
  turn: TurnOf<S, R>,
  digest: Digest,
  from: ReplicaId,
): Done {
  const block = findBlock(turn.state.tree, digest);
  if (block?.proposal == null) return chain.rules.refuse(turn, 'unknown-block', { digest, from });
  chain.rules.cite(turn, 'send-block', { to: from, [chain.viewWord]: block.view, digest });
  send(turn, from, chain.messageOf(block));
}
