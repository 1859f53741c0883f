/**
 * Stores blocks and their certificates. A certificate locks and commits once all ancestors of its block are
 * known, so the order of arrival does not matter. The parent of every block is certified, and so somebody
 * honest has it: a liar cannot make a replica wait for an invented block.
 */

import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { remembered } from '../../../core/kernel/maps/remembered.ts';
import { quotaOf } from '../../../core/kernel/options.ts';
import type { Chain } from '../chain/chain.ts';
import { finalise } from '../chain/execution.ts';
import { type FetchBlock, groupByParent, keepOrphan, takeDescendants } from '../chain/orphans.ts';
import { atPlace, blockAt, blocksOf, parentOf, placeOf, withBlock } from '../chain/tree.ts';
import { keepReply, keepWaiting, sendReply } from '../clients/requests.ts';
import { broadcast, type Done, persist, recheck } from '../steps/turn.ts';
import type { BlockSignal } from './block-chart.ts';
import { citeCertified, citeCommit, citeLock } from './citations.ts';
import { type Block, blockDigest, certifiedBy, type Propose, type QC } from './messages.ts';
import { enterView, inVainAfter, isStalled } from './pacemaker.ts';
import {
  type Attachable,
  afterSignal,
  type CertifiedBlock,
  type CertifiedParts,
  type CertifiedState,
  type CertifiedTurn,
  isCertified,
  isPlaced,
  promise,
  type Recheck,
  unseenBlock,
} from './state.ts';

/**
 * Blocks of one view that are kept without a certificate. An honest leader proposes one. A certified block is
 * always accepted.
 */
export const blocksPerView = 4;

export const chainOf = remembered(
  (parts: CertifiedParts): Chain<CertifiedBlock, CertifiedState, Recheck> => ({
    viewWord: 'view',
    rules: parts.rules,
    recheck: ({ view, digest }) => ({ view, digest, children: new Map() }),
    execute: 'execute',
    proofOf: ({ qc }) => qc ?? [],
    messageOf: blockMessage,
    isStalled,
    finalised: (turn, block) => signalBlock(parts, turn, block, 'committed'),
    executed(turn, request, result, view, isReplay) {
      keepReply(turn, request, { timestamp: request.timestamp, result, view });
      if (!isReplay) sendReply(turn, request.client, { view, resend: false });
    },
  }),
);

const blockMessagesOf = remembered((_: Propose): Block[] => []);

/** Replicas with the same proposal and certificate get the same object, so that it is encoded only once. */
export function blockMessage(block: CertifiedBlock): Block {
  const proposal = block.proposal as Propose; // only whole blocks are sent
  const votes = block.qc ?? noVotes;
  const made = blockMessagesOf(proposal);
  let message = made.find((other) => other.votes === votes);
  if (message === undefined) {
    message = { type: 'BLOCK', proposal, votes };
    made.push(message);
  }
  return message;
}

const noVotes: QC = [];

export function storeBlock(turn: CertifiedTurn, block: CertifiedBlock): CertifiedBlock {
  turn.state = { ...turn.state, tree: withBlock(turn.state.tree, block) };
  return block;
}

export function signalBlock(
  parts: CertifiedParts,
  turn: CertifiedTurn,
  block: CertifiedBlock,
  type: BlockSignal,
): Done {
  const moved = afterSignal(parts, block, type);
  if (moved !== block) storeBlock(turn, moved);
}

/** Takes a valid QC. If it comes `alone`, without its block or a child, all are asked for a missing block. */
export function takeQC(parts: CertifiedParts, turn: CertifiedTurn, qc: QC, alone: boolean): Done {
  const { view, digest } = certifiedBy(qc);
  if (view > certifiedBy(turn.state.highQC).view) promise(turn, { highQC: qc });
  const known = blockAt(turn.state.tree, view, digest) ?? { ...unseenBlock, view, digest };
  if (isCertified(known)) return;
  const block = storeBlock(turn, afterSignal(parts, { ...known, qc }, 'certified'));
  const movesLock = isPlaced(block) && findNewLock(parts, turn, block) !== null;
  citeCertified(parts, turn, block, movesLock);
  if (isPlaced(block)) keepBlock(parts, turn, block);
  else if (block.proposal === null && alone) broadcast<FetchBlock>(turn, { type: 'FETCH-BLOCK', digest });
  enterView(parts, turn, view + 1, []);
}

/** Stores a valid proposal whose certificates have been taken. Returns its block if that is new. */
export function addProposal(
  parts: CertifiedParts,
  turn: CertifiedTurn,
  proposal: Propose,
  from: ReplicaId,
): CertifiedBlock | null {
  const { view, parent, payload, justify, replica: leader } = proposal;
  const { tree, view: now } = turn.state;
  const digest = blockDigest(proposal);
  const known = blockAt(tree, view, digest);
  if (known?.proposal != null) return null;
  if (view > now + 1) return parts.rules.refuse(turn, 'future-view', { view, found: now }) ?? null;
  const most = quotaOf(turn.ctx.options, blocksPerView);
  if (known === null && blocksOf(tree, view).length >= most)
    return parts.rules.refuse(turn, 'too-many-blocks', { view, most }) ?? null;
  const parentView = certifiedBy(justify).view;
  const whole = { ...(known ?? unseenBlock), view, digest, proposal, parentView };
  const block = storeBlock(turn, afterSignal(parts, whole, 'proposed'));
  parts.rules.cite(turn, 'proposal', { view, digest, leader, requests: payload.length, high: parentView });
  for (const request of payload) keepWaiting(turn, request, now);
  if (isPlaced(parentOf(turn.state.tree, block))) {
    const children = groupByParent(takeDescendants(turn, block));
    attachBlock(parts, turn, { view, digest, children });
  } else {
    keepOrphan(chainOf(parts), turn, { view, digest, parent, leader }, from);
  }
  recheck(turn, 'act');
  return blockAt(turn.state.tree, view, digest);
}

/** Gives a block its place after its parent. The children that waited for it follow. */
export function attachBlock(parts: CertifiedParts, turn: CertifiedTurn, at: Attachable): Done {
  const { tree } = turn.state;
  const known = blockAt(tree, at.view, at.digest);
  const parent = known && parentOf(tree, known);
  if (known === null || parent === null || !isPlaced(parent)) return;
  keepBlock(parts, turn, storeBlock(turn, { ...known, length: parent.length + 1 }));
  for (const { view, digest } of at.children.get(at.digest) ?? []) recheck(turn, { ...at, view, digest });
}

/** Writes a block that has its place to the disk, and applies the rules for its certificate. */
function keepBlock(parts: CertifiedParts, turn: CertifiedTurn, block: CertifiedBlock): Done {
  persist(turn, `block/${block.digest}`, blockMessage(block));
  recheck(turn, 'act');
  if (!isCertified(block)) return;
  if (block.view > turn.state.tip.view) turn.state = { ...turn.state, tip: placeOf(block) };
  const oldLock = turn.state.lock;
  moveLock(parts, turn, block);
  tryCommit(parts, turn, block);
  // The old lock is usually committed by this certificate, and then its chart stays there.
  if (turn.state.lock !== oldLock) signalBlock(parts, turn, atPlace(turn.state.tree, oldLock), 'unlocked');
}

function tryCommit(parts: CertifiedParts, turn: CertifiedTurn, block: CertifiedBlock): Done {
  const head = parts.safety.commits(turn.state.tree, block, turn.ctx);
  if (head === null || head.view === 0) return;
  const blocks = finalise(chainOf(parts), turn, head);
  if (blocks === 0) return;
  promise(turn, { proof: placeOf(block) });
  turn.state = { ...turn.state, inVain: inVainAfter(turn.state, block.view), behindSince: null };
  citeCommit(parts, turn, head, block, blocks);
}

/** The block to which the certificate of this one moves the lock; null if the lock stays. */
function findNewLock(
  { safety }: CertifiedParts,
  { state, ctx }: CertifiedTurn,
  block: CertifiedBlock,
): CertifiedBlock | null {
  const lock = safety.locks?.(state.tree, block, ctx) ?? null;
  return lock !== null && lock.view > state.lock.view ? lock : null;
}

function moveLock(parts: CertifiedParts, turn: CertifiedTurn, block: CertifiedBlock): Done {
  const lock = findNewLock(parts, turn, block);
  if (lock === null) return;
  const before = turn.state.lock;
  promise(turn, { lock: placeOf(lock) });
  signalBlock(parts, turn, lock, 'locked');
  citeLock(parts, turn, before, lock, block);
}
