/** Blocks and votes enter the store. A validator that lacks a block asks the sender for its chain. */
import {
  blockAt,
  blocksOf,
  type Digest,
  type Done,
  keepWaiting,
  parentOf,
  persist,
  type ReplicaId,
  send,
  twoThirds,
} from '../kit/index.ts';
import { adopt } from './chain.ts';
import { find } from './lineage.ts';
import {
  type Attest,
  blockDigest,
  type ChainMessage,
  type Fetch,
  maxChain,
  type SignedBlock,
} from './messages.ts';
import { leftOfThird } from './options.ts';
import { cite } from './rules.ts';
import { compare, keepVote } from './slashing.ts';
import { setupOf, type Turn, votersOf } from './state.ts';
import { type BlockFault, onBlock, onVote } from './store.ts';

/** Only a liar signs several blocks for one slot. */
const maxRivals = 16;

/** Even a block that is refused can hold evidence. Returns why it is refused, or null. */
export function takeBlock(turn: Turn, block: SignedBlock): BlockFault | 'too-many-blocks' | null {
  const { ctx } = turn;
  const { slot, replica: leader, votes, payload } = block;
  const digest = blockDigest(block);
  if (blockAt(turn.state.tree, slot, digest) !== null) return null;
  const rivals = blocksOf(turn.state.tree, slot);
  if (rivals[0]?.proposal) compare(turn, rivals[0].proposal, block);
  for (const vote of votes) keepVote(turn, vote);
  if (rivals.length >= maxRivals) return 'too-many-blocks';
  const next = onBlock(turn.state, [digest, block], leftOfThird(ctx) > 0, setupOf(ctx));
  if (typeof next === 'string') return next;
  persist(turn, `block/${digest}`, block);
  cite(turn, 'block', { digest, view: slot, leader, votes: votes.length, requests: payload.length });
  if (next.boosted === digest && setupOf(ctx).boost > 0) cite(turn, 'boost', { digest, view: slot });
  adopt(turn, next);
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
  if (queued.length < next.queued.length) adopt(turn, { ...next, queued });
}

export function fetchChain(turn: Turn, wanted: Digest, from: ReplicaId, after = turn.state.final.view): Done {
  if (from === turn.ctx.self) return;
  cite(turn, 'fetch', { self: turn.ctx.self, wanted, from });
  send<Fetch>(turn, from, { type: 'FETCH', wanted, known: turn.state.tip.digest, after });
}

/** Sends the oldest blocks that the other one lacks, so that it can add each at once. */
export function onFetch(turn: Turn, { wanted, known, after }: Fetch, from: ReplicaId): Done {
  const { tree, lineage } = turn.state;
  const lacked: SignedBlock[] = [];
  let block = find(lineage, wanted);
  for (; block?.proposal && block.digest !== known && block.view > after; block = parentOf(tree, block))
    lacked.push(block.proposal);
  const blocks = lacked.slice(-maxChain).reverse();
  cite(turn, 'send-chain', { from, blocks: blocks.length });
  if (blocks.length > 0) send<ChainMessage>(turn, from, { type: 'CHAIN', wanted, blocks });
}

export function onChain(turn: Turn, { wanted, blocks }: ChainMessage, from: ReplicaId): Done {
  const faults = blocks.map((block) => takeBlock(turn, block));
  const last = blocks[maxChain - 1];
  if (last !== undefined && faults.at(-1) === null) fetchChain(turn, wanted, from, last.slot);
}
