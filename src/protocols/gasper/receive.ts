/** Blocks and votes enter the store. A validator that lacks a block asks the sender for its chain. */
import {
  blockAt,
  blocksOf,
  chainAbove,
  type Digest,
  type Done,
  keepWaiting,
  persist,
  quotaOf,
  type ReplicaId,
  send,
  twoThirds,
} from '../kit/index.ts';
import { adoptStore } from './chain.ts';
import { findInLineage, findLastBlock } from './lineage.ts';
import { type Attest, blockDigest, type ChainMessage, type Fetch, type SignedBlock } from './messages.ts';
import { blocksPerAnswer, leftOfThird } from './options.ts';
import { cite } from './rules.ts';
import { keepVote, slashIfConflicting } from './slashing.ts';
import { readSetup, type Turn, votersOf } from './state.ts';
import { type BlockFault, onBlock, onVote } from './store.ts';

/**
 * The blocks that are kept for one slot. Only a liar signs several. A validator that is not slashed may hand
 * over one more for each slot since genesis. Blocks of later slots are not kept.
 */
export const maxRivals = 16;

/** Even a block that is refused can hold evidence. Returns why it is refused, or null. */
export function takeBlock(
  turn: Turn,
  block: SignedBlock,
  limit: number = quotaOf(turn.ctx.options, maxRivals),
): BlockFault | 'too-many-blocks' | null {
  const { ctx } = turn;
  const { slot, replica: leader, votes, payload } = block;
  const digest = blockDigest(block);
  if (blockAt(turn.state.tree, slot, digest) !== null) return null;
  const rivals = blocksOf(turn.state.tree, slot);
  if (rivals[0]?.proposal) slashIfConflicting(turn, rivals[0].proposal, block);
  for (const vote of votes) if (vote.slot <= turn.state.slot) keepVote(turn, vote);
  if (rivals.length >= limit) return 'too-many-blocks';
  const next = onBlock(turn.state, [digest, block], leftOfThird(ctx) > 0, readSetup(ctx));
  if (typeof next === 'string') return next;
  persist(turn, `block/${digest}`, block);
  cite(turn, 'block', { digest, view: slot, leader, votes: votes.length, requests: payload.length });
  if (next.boosted === digest && readSetup(ctx).boost > 0) cite(turn, 'boost', { digest, view: slot });
  adoptStore(turn, next);
  for (const request of payload) keepWaiting(turn, request, slot);
  return null;
}

export function takeVote(turn: Turn, vote: Attest): Done {
  if (!keepVote(turn, vote)) return;
  const { replica: signer, target: epoch, targetBlock: block } = vote;
  const count = votersOf(turn.state, epoch, block).length;
  cite(turn, 'heard', { signer, epoch, block, count, needed: twoThirds(turn.ctx.replicas) });
  turn.state = { ...turn.state, queued: [...turn.state.queued, vote] };
  if (vote.slot < turn.state.slot) applyVotes(turn);
}

/** Counts the queued votes whose slot is over. The others stay, and so do those whose head is missing. */
export function applyVotes(turn: Turn): Done {
  if (turn.state.queued.length === 0) return;
  let next = turn.state;
  const queued: Attest[] = [];
  for (const vote of next.queued) {
    const after = onVote(next, vote);
    if (typeof after !== 'string') next = after;
    else if (after !== 'useless') queued.push(vote);
  }
  if (queued.length < next.queued.length) adoptStore(turn, { ...next, queued });
}

export function fetchChain(turn: Turn, wanted: Digest, from: ReplicaId, after = turn.state.final.view): Done {
  if (from === turn.ctx.self) return;
  cite(turn, 'fetch', { self: turn.ctx.self, wanted, from });
  send<Fetch>(turn, from, { type: 'FETCH', wanted, known: turn.state.tip.digest, after });
}

/** Sends the oldest blocks that the other one lacks, so that it can add each at once. */
export function onFetch(turn: Turn, fetch: Fetch, from: ReplicaId): Done {
  const { wanted } = fetch;
  const blocks = findLacked(turn, fetch);
  cite(turn, 'send-chain', { from, blocks: blocks.length });
  if (blocks.length > 0) send<ChainMessage>(turn, from, { type: 'CHAIN', wanted, blocks });
}

function findLacked({ state, ctx }: Turn, { wanted, known, after }: Fetch): readonly SignedBlock[] {
  const { tree, lineage } = state;
  const top = findInLineage(lineage, wanted);
  if (top === null) return [];
  const theirs = findInLineage(lineage, known) ?? tree.genesis;
  const ours = findLastBlock(lineage, top, ({ length }) => length <= theirs.length);
  const knownSlot = ours.digest === known ? Math.max(after, ours.view) : after;
  const start = findLastBlock(lineage, top, ({ view }) => view <= knownSlot).length;
  const end = start + blocksPerAnswer(ctx);
  const last = findLastBlock(lineage, top, ({ length }) => length <= end);
  return chainAbove(tree, last, start).flatMap(({ proposal }) => proposal ?? []);
}

export function onChain(turn: Turn, { wanted, blocks }: ChainMessage, from: ReplicaId): Done {
  const { tip } = turn.state;
  const faults = blocks.map((block) => takeFetched(turn, block, from));
  const last = blocks[blocksPerAnswer(turn.ctx) - 1];
  if (last === undefined || faults.at(-1) !== null) return;
  // Each new block causes a FETCH too. Of several equal answers, only the first leads to the next one.
  if (blockDigest(last) !== tip.digest) fetchChain(turn, wanted, from, last.slot);
}

/**
 * Others may have built on a block that was one too many here. So a sender that is not slashed may exceed
 * `maxRivals`, by one block for each slot since genesis. No chain has more, and the allowance keeps growing.
 */
function takeFetched(turn: Turn, block: SignedBlock, from: ReplicaId): ReturnType<typeof takeBlock> {
  const fault = takeBlock(turn, block);
  const { slashed, extraBlocks, slot } = turn.state;
  const used = extraBlocks[from] ?? 0;
  if (fault !== 'too-many-blocks' || slashed.includes(from) || used >= slot) return fault;
  const otherFault = takeBlock(turn, block, Number.POSITIVE_INFINITY);
  if (otherFault === null) turn.state = { ...turn.state, extraBlocks: extraBlocks.with(from, used + 1) };
  return otherFault;
}
