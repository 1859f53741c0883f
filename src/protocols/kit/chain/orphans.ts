/**
 * Orphans are blocks with a missing ancestor. The replica keeps them, asks for their parents, and connects
 * them to the tree when all ancestors are known. It never votes for an orphan.
 */
import { type Digest, type Endpoint, isClient, type View } from '../../../core/kernel/ids.ts';
import type { Explain } from '../../../core/kernel/shown/reason.ts';
import type { MessageOf } from '../messages/definition.ts';
import { unsigned } from '../messages/definition.ts';
import { digest } from '../messages/fields.ts';
import { type Done, recheck, send, type TurnOf } from '../steps/turn.ts';
import type { Chain, ChainState } from './chain.ts';
import { blockAt, type ChainBlock, findBlock, type Orphan, withBlock } from './tree.ts';

/** The message FETCH-BLOCK, for the table of messages. */
export const fetchBlock = unsigned(
  'FETCH-BLOCK',
  { digest: digest('block') },
  {
    shape: 'bar',
    hue: 'neutral',
    hollow: true,
    says: 'The sender lacks this block.',
    text: 'FETCH-BLOCK: {value}',
  },
);

export type FetchBlock = MessageOf<typeof fetchBlock>;

/** Connects a block to its parent, and its children to it. Returns false while an ancestor is missing. */
export function connect<B extends ChainBlock, S extends ChainState<B>, R>(
  chain: Chain<B, S, R>,
  turn: TurnOf<S, R>,
  { view, digest: name }: Pick<ChainBlock, 'view' | 'digest'>,
): boolean {
  const block = blockAt(turn.state.tree, view, name);
  if (block?.proposal == null) return false;
  if (block.length > 0) return true;
  const parent = placedParent(turn.state, block.proposal.parent);
  if (parent === null) return false;
  if (parent.view >= view) {
    // A block must have a later view than its parent. This one never counts, whatever votes it gets.
    chain.rules.refuse(turn, 'not-after-parent', { [chain.viewWord]: view, parent: parent.view });
    return true;
  }
  const joined = { ...block, parentView: parent.view, length: parent.length + 1 };
  turn.state = { ...turn.state, tree: withBlock(turn.state.tree, joined) };
  recheck(turn, chain.recheck(joined));
  connectChildren(chain, turn, name);
  return true;
}

/** The parent, if all its ancestors are known too. */
export function placedParent<B extends ChainBlock>({ tree }: ChainState<B>, parent: Digest): B | null {
  const block = findBlock(tree, parent);
  return block !== null && (block.view === 0 || block.length > 0) ? block : null;
}

function connectChildren<B extends ChainBlock, S extends ChainState<B>, R>(
  chain: Chain<B, S, R>,
  turn: TurnOf<S, R>,
  parent: Digest,
): Done {
  const children = turn.state.orphans.filter((orphan) => orphan.parent === parent);
  if (children.length === 0) return;
  const orphans = turn.state.orphans.filter((orphan) => orphan.parent !== parent);
  turn.state = { ...turn.state, orphans };
  for (const child of children) {
    if (!connect(chain, turn, child)) continue;
    chain.rules.cite(turn, 'connected', { [chain.viewWord]: child.view, digest: child.digest });
  }
}

/** Keeps an orphan, and asks the sender for its parent. */
export function keepOrphan<B extends ChainBlock, S extends ChainState<B>, R>(
  chain: Chain<B, S, R>,
  turn: TurnOf<S, R>,
  orphan: Orphan,
  from: Endpoint,
  explain?: Explain,
): Done {
  const { view, digest: name, parent } = orphan;
  turn.state = { ...turn.state, orphans: [...turn.state.orphans, orphan] };
  chain.rules.cite(turn, 'orphan', { [chain.viewWord]: view, digest: name, parent }, explain);
  if (isClient(from) || from === turn.ctx.self || isHere(turn.state, orphan)) return;
  send<FetchBlock>(turn, from, { type: 'FETCH-BLOCK', digest: parent });
}

/**
 * Asks all replicas again for missing parents of orphans before this view. Only the parents of the latest
 * orphans are asked for, because a liar can name an invented one in each view that it leads.
 */
export function askAgain<B extends ChainBlock, S extends ChainState<B>, R>(
  turn: TurnOf<S, R>,
  view: View,
  max: number,
): Done {
  const { state } = turn;
  const missing = state.orphans
    .filter((orphan) => orphan.view < view && !isHere(state, orphan))
    .map((orphan) => orphan.parent);
  for (const parent of [...new Set(missing)].slice(-max)) {
    const message: FetchBlock = { type: 'FETCH-BLOCK', digest: parent };
    turn.effects.push({ kind: 'broadcast', message, resend: true });
  }
}

/** True if the parent is known, and one of its own ancestors is missing. */
function isHere<B extends ChainBlock>({ tree }: ChainState<B>, { parent }: Orphan): boolean {
  return findBlock(tree, parent) !== null;
}
