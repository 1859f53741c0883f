/**
 * The longest chain counts (Nakamoto 2008, §5). A replica keeps the state after every block, because a longer
 * chain can replace blocks that it has executed.
 */
import {
  type Applied,
  aboutLeftBehind,
  at,
  atPlace,
  blockAt,
  blocksAfterFork,
  blocksOf,
  blockToName,
  type Chain,
  chainAbove,
  connect,
  type Done,
  type Endpoint,
  executeFinal,
  finalise,
  finish,
  invariant,
  keepOrphan,
  listOf,
  membersOf,
  onApplied,
  persist,
  placeOf,
  type Request,
  recheck,
  takeKept,
  withBlock,
  withMember,
} from '../kit/index.ts';
import { dropExecuted, keepEarlier } from './mempool.ts';
import { type Block, blockDigest } from './messages.ts';
import { mine } from './mining.ts';
import { adopts, confirms, keepsOwnChain, lacksAncestor, undoes } from './reasons.ts';
import { cite, refuse, rules } from './rules.ts';
import { type BlockState, confirmationsOf, type NakamotoState, type Recheck, type Turn } from './state.ts';

export const chain: Chain<BlockState, NakamotoState, Recheck> = {
  viewWord: 'height',
  rules,
  recheck: ({ view, digest }) => ({ view, digest }),
  execute: 'execute',
  proofOf: () => [],
  messageOf: ({ proposal }) => proposal as Block,
  finalised: () => undefined,
  executed: (turn, request, result, view, isReplay) => finish(turn, request, result, isReplay ? null : view),
};

/** Stores a block whose work is proved. */
export function takeBlock(turn: Turn, block: Block, from: Endpoint): Done {
  const { height: view, parent, replica: leader } = block;
  const digest = blockDigest(block);
  const { tree } = turn.state;
  if (blockAt(tree, view, digest) !== null) return;
  turn.state = {
    ...turn.state,
    tree: withBlock(tree, { digest, view, proposal: block, parentView: -1, length: 0 }),
  };
  persist(turn, `block/${digest}`, block);
  const place = { view, digest };
  if (!connect(chain, turn, place))
    return keepOrphan(chain, turn, { ...place, parent, leader }, from, () =>
      lacksAncestor(turn.state, block),
    );
  const length = blockAt(turn.state.tree, view, digest)?.length ?? 0;
  if (length === 0 || length === view || from === turn.ctx.self) return;
  // This is the message that came, so it is refused here and not as a block that was kept.
  turn.agenda.shift();
  refuse(turn, 'wrong-height', { height: view, length });
}

/** Decides whether a block with all its ancestors makes the longest chain. The first one stays at a tie. */
function adoptIfLonger(turn: Turn, { view, digest }: Pick<BlockState, 'view' | 'digest'>): Done {
  const block = blockAt(turn.state.tree, view, digest);
  invariant(block !== null, `expected block ${digest} in the tree`);
  const { length } = block;
  const { self } = turn.ctx;
  if (length !== view)
    return takeKept(turn, chain.messageOf(block), () =>
      refuse(turn, 'wrong-height', { height: view, length }),
    );
  const { state } = turn;
  const { tree, tip } = state;
  const own = atPlace(tree, tip);
  if (length <= tip.length) {
    // If a longer chain has come in the same step, the switch to it is the news.
    const willSwitch = blocksOf(tree, tip.length + 1).some((other) => other.length > tip.length);
    const startsFork = !willSwitch && blocksAfterFork(tree, block, own).length === 1;
    const because = { self, digest, height: view, length: tip.length, ...(startsFork && { case: 'fork' }) };
    return cite(turn, 'beside', because, () => keepsOwnChain(state, block));
  }
  turn.state = { ...state, tip: placeOf(block) };
  const left = blockToName(blocksAfterFork(tree, own, block));
  cite(turn, 'longest', { self, digest, length, ...aboutLeftBehind(left) }, () => adopts(state, block, left));
  // Several blocks can find their place in one step. Only the chain that is longest after all of them counts.
  recheck(turn, 'confirm');
}

/** Makes all blocks of the longest chain final that have enough blocks after them. */
function confirm(turn: Turn): Done {
  const { self } = turn.ctx;
  const needed = confirmationsOf(turn.ctx);
  const { tree, tip } = turn.state;
  const height = tip.length - needed + 1;
  const head = height > 0 ? chainAbove(tree, atPlace(tree, tip), height - 1)[0] : undefined;
  if (head === undefined) return;
  const shared = commonHeight(turn.state, head);
  if (shared < turn.state.final.length) undo(turn, shared);
  cite(turn, 'confirmed', { self, height, length: tip.length, needed }, () =>
    confirms(turn.state, head, needed),
  );
  const { orphans } = turn.state;
  finalise(chain, turn, head);
  // A chain with blocks before this one can still become the longest, so none of them is given up.
  turn.state = { ...turn.state, orphans };
}

/** Up to where the final chain is part of the chain that ends in this block. */
function commonHeight({ tree, chain: own, final }: NakamotoState, head: BlockState): number {
  const atFinal = chainAbove(tree, head, final.length - 1)[0];
  if (final.length === 0 || atFinal?.digest === final.digest) return final.length;
  const other = chainAbove(tree, head, 0);
  return membersOf(own).findIndex(({ digest }, i) => other[i]?.digest !== digest);
}

/** Goes back to an earlier state. Payments of the blocks that no longer count wait for another block. */
function undo(turn: Turn, slot: number): Done {
  const { state } = turn;
  const { tree, chain: own } = state;
  const saved = at(state.saved, slot);
  invariant(saved !== undefined, `expected the state after slot ${slot}`);
  const gone = membersOf(own)
    .slice(slot)
    .map((place) => atPlace(tree, place));
  const last = at(own, slot - 1) ?? placeOf(tree.genesis);
  const added = chainAbove(tree, atPlace(tree, state.tip), slot);
  const lost = findMissingPayment(gone, added);
  const rival = lost && findMissingPayment(added, gone);
  const instead = rival && { rival: rival.digest, miner: (rival.proposal as Block).replica };
  const special = lost && { case: 'payment', left: lost.digest, ...instead };
  cite(turn, 'undone', { self: turn.ctx.self, slot, blocks: gone.length, ...special }, () =>
    undoes(state, gone, lost, rival),
  );
  turn.effects.push({ kind: 'restore', slot, snapshot: saved.snapshot });
  turn.state = {
    ...state,
    final: last,
    chain: listOf(membersOf(own).slice(0, slot)),
    lastExec: slot,
    replayTo: Math.min(slot, state.replayTo),
    pending: { slot, execute: [] },
    replies: saved.replies,
  };
  persist(turn, 'final', { height: last.view, digest: last.digest, length: last.length });
  keepEarlier(turn, gone.flatMap(paymentsOf));
}

/** The first of these blocks with a payment that the other blocks lack. */
function findMissingPayment(
  blocks: readonly BlockState[],
  others: readonly BlockState[],
): BlockState | undefined {
  const nameOf = ({ client, timestamp }: Request): string => `${client} ${timestamp}`;
  const kept = new Set(others.flatMap(paymentsOf).map(nameOf));
  return blocks.find((block) => paymentsOf(block).some((request) => !kept.has(nameOf(request))));
}

function paymentsOf({ proposal }: BlockState): readonly Request[] {
  return proposal?.payload ?? [];
}

/** Also the answer to a `restore`, and to the empty execution that shows the state before the first block. */
export function onAnswer(turn: Turn, answer: Applied): Done {
  const { slot, cause, snapshot } = answer;
  if (cause === 'commit') onApplied(chain, turn, answer);
  else turn.state = { ...turn.state, pending: null };
  const { replies, saved } = turn.state;
  turn.state = { ...turn.state, saved: withMember(saved, slot, { snapshot, replies }) };
  dropExecuted(turn);
  recheck(turn, 'execute');
  mine(turn);
}

export function onRecheck(turn: Turn, what: Recheck): Done {
  if (what === 'execute') return executeFinal(chain, turn);
  if (what !== 'confirm') return adoptIfLonger(turn, what);
  confirm(turn);
  mine(turn);
}
