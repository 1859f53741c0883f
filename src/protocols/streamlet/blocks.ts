/**
 * Stores requests, proposals and votes. The rules are applied later (voting.ts, finality.ts), so the order of
 * arrival does not matter. New messages are echoed. Two different statements of one replica in one epoch are
 * kept as evidence.
 */

import {
  blockAt,
  blocksAfter,
  blocksOf,
  broadcast,
  type Chain,
  connect,
  type Done,
  type Endpoint,
  hasReplica,
  keepEvidence,
  keepOrphan,
  keepReply,
  keepWaiting,
  placedParent,
  quotaOf,
  type Request,
  recheck,
  sendReply,
  voteIn,
} from '../kit/index.ts';
import { watchWork } from './clock.ts';
import { limits, patienceBlocks } from './limits.ts';
import { type Block, blockDigest, echoOf, type Propose, type Vote } from './messages.ts';
import { cite, isPlanted, refuse, rules } from './rules.ts';
import {
  type BlockState,
  newBlock,
  quorumOf,
  type Recheck,
  type StreamletState,
  signalBlock,
  storeBlock,
  type Turn,
  votesOf,
  withVote,
} from './state.ts';

/** What the shared code for chains asks of Streamlet. */
export const chain: Chain<BlockState, StreamletState, Recheck> = {
  viewWord: 'epoch',
  rules,
  recheck: ({ view, digest }) => ({ view, digest }),
  execute: 'execute',
  proofOf: votesOf,
  messageOf: (block): Block => ({
    type: 'BLOCK',
    proposal: block.proposal as Propose,
    votes: votesOf(block),
  }),
  finalised(turn, block) {
    signalBlock(turn, block, 'final');
    turn.state = { ...turn.state, grewAt: turn.state.epoch };
  },
  executed(turn, request, result, epoch, isReplay) {
    keepReply(turn, request, { timestamp: request.timestamp, result, epoch });
    if (!isReplay) sendReply(turn, request.client, { view: epoch, resend: false });
  },
};

/** Adds a waiting request. It replaces an older one of the same client. */
export function addWaiting(turn: Turn, request: Request): Done {
  if (keepWaiting(turn, request, turn.state.epoch)) watchWork(turn);
}

/**
 * How a message arrived: directly or as an echo, inside an answer, inside an answer with a quorum of votes,
 * or from this replica itself.
 */
export type Way = 'heard' | 'answer' | 'notarised' | 'own';

/** Stores a proposal whose form, leader and signatures are valid. Returns true iff it is new here. */
export function addProposal(turn: Turn, proposal: Propose, way: Way, from: Endpoint): boolean {
  const { epoch, replica, payload, parent } = proposal;
  const digest = blockDigest(proposal);
  const known = blockAt(turn.state.tree, epoch, digest);
  if (known?.proposal != null || isRefused(turn, proposal, way)) return false;
  signalBlock(turn, { ...(known ?? newBlock(epoch, digest)), proposal }, 'proposed');
  cite(turn, 'proposal', { epoch, digest, leader: replica, requests: payload.length });
  if (way === 'heard') echo(turn, proposal);
  for (const request of payload) addWaiting(turn, request);
  const block = { view: epoch, digest };
  if (!connect(chain, turn, block)) keepOrphan(chain, turn, { ...block, parent, leader: replica }, from);
  recheck(turn, block, 'vote');
  return true;
}

/** Limits what one leader can make this replica store. A notarised block is never kept out. */
function isRefused(turn: Turn, proposal: Propose, way: Way): boolean {
  const { epoch, replica, parent } = proposal;
  const { state } = turn;
  if (epoch > state.epoch) {
    refuse(turn, 'future-epoch', { epoch, found: state.epoch });
    return true;
  }
  const others = blocksOf(state.tree, epoch).filter((candidate) => candidate.proposal !== null);
  const rival = others[0];
  if (rival?.proposal != null) addEvidence(turn, rival.proposal, proposal);
  if (way === 'notarised') return false;
  const maxBlocks = quotaOf(turn.ctx.options, limits.blocksPerEpoch);
  if (others.length >= maxBlocks) {
    refuse(turn, 'too-many-blocks', { epoch, most: maxBlocks });
    return true;
  }
  const maxOrphans = quotaOf(turn.ctx.options, limits.orphansPerLeader);
  const waiting = state.orphans.filter((orphan) => orphan.leader === replica).length;
  if (placedParent(state, parent) !== null || waiting < maxOrphans) return false;
  refuse(turn, 'too-many-orphans', { leader: replica, most: maxOrphans });
  return true;
}

/** Counts a vote whose form and signature are valid. Votes for old epochs count too. */
export function addVote(turn: Turn, vote: Vote, way: Way): Done {
  const { epoch, digest, replica } = vote;
  if (epoch > turn.state.epoch) return refuse(turn, 'future-epoch', { epoch, found: turn.state.epoch });
  const known = blockAt(turn.state.tree, epoch, digest);
  if (known !== null && hasReplica(known.voters, replica)) return;
  if (known === null && hasTooManyUnseen(turn, vote)) {
    return refuse(turn, 'too-many-votes', { epoch, signer: replica, most: limits.unseenPerSigner });
  }
  checkSecondVote(turn, vote);
  const block = withVote(known ?? newBlock(epoch, digest), vote);
  storeBlock(turn, block);
  const needed = quorumOf(turn.ctx);
  cite(turn, 'vote-counted', { epoch, digest, signer: replica, count: block.count, needed });
  if (way === 'heard') echo(turn, vote);
  if (block.count === needed) recheck(turn, { view: epoch, digest });
}

/** Votes for unseen blocks cost memory, so their number per signer and epoch is limited. */
function hasTooManyUnseen({ state }: Turn, { epoch, replica }: Vote): boolean {
  const unseen = blocksOf(state.tree, epoch).filter(
    ({ proposal, voters }) => proposal === null && hasReplica(voters, replica),
  );
  return unseen.length >= limits.unseenPerSigner;
}

/** A second vote of a replica in one epoch counts for its own block, and the two votes are evidence. */
function checkSecondVote(turn: Turn, vote: Vote): Done {
  for (const { digest, voters, votes } of blocksOf(turn.state.tree, vote.epoch)) {
    if (digest === vote.digest || !hasReplica(voters, vote.replica)) continue;
    const first = voteIn(votes, vote.replica);
    if (first !== null) addEvidence(turn, first, vote);
  }
}

function addEvidence(turn: Turn, first: Propose | Vote, second: Propose | Vote): Done {
  const { replica, type, epoch } = second;
  if (keepEvidence(turn, first, second)) cite(turn, 'evidence', { replica, type, epoch });
}

/** Sends a message that this replica sees for the first time to all others. */
function echo(turn: Turn, message: Propose | Vote): Done {
  if (echoes(turn)) broadcast(turn, echoOf(message));
}

/**
 * Passes on a notarised block with its votes, if the chain keeps forking without becoming final. A liar can
 * hide a notarisation from the echo, because answers are not echoed and a full epoch takes no more proposals.
 */
export function echoNotarised(turn: Turn, block: BlockState): Done {
  if (!echoes(turn) || block.length <= turn.state.final.length + patienceBlocks) return;
  if (hasRecentFork(turn))
    turn.effects.push({ kind: 'broadcast', message: chain.messageOf(block), resend: true });
}

/** True if two blocks of the last two rounds of leaders have the same length. */
function hasRecentFork({ state, ctx }: Turn): boolean {
  const recent = blocksAfter(state.tree, Math.max(0, state.epoch - 2 * ctx.replicas));
  const lengths = recent.map(({ length }) => length).filter((length) => length > 0);
  return new Set(lengths).size < lengths.length;
}

function echoes({ ctx }: Turn): boolean {
  return ctx.options.own?.echo !== false && !isPlanted(ctx, 'no-echo');
}
