/**
 * Orphans are blocks with a missing ancestor. The replica keeps them, asks for their parents, and connects
 * them to the tree when all ancestors are known. It never votes for an orphan.
 */
import { type Digest, type Endpoint, isClient, type View } from '../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { Explain } from '../../../core/kernel/shown/reason.ts';
import type { MessageOf } from '../messages/definition.ts';
import { unsigned } from '../messages/definition.ts';
import { digest } from '../messages/fields.ts';
import { broadcast, type Done, type HasEffects, recheck, send, type TurnOf } from '../steps/turn.ts';
import type { Chain, ChainState } from './chain.ts';
import { blockAt, blocksAfter, type ChainBlock, findBlock, type Orphan, withBlock } from './tree.ts';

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
  const block = { view, digest: name };
  if (!joinParent(chain, turn, block)) return false;
  if (turn.state.orphans.length === 0 || placedParent(turn.state, name) === null) return true;
  const descendants = takeDescendants(turn, block);
  for (const orphan of descendants) joinParent(chain, turn, orphan);
  for (const orphan of descendants.toReversed())
    chain.rules.cite(turn, 'connected', { [chain.viewWord]: orphan.view, digest: orphan.digest });
  return true;
}

function joinParent<B extends ChainBlock, S extends ChainState<B>, R>(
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
  return true;
}

/** The parent, if all its ancestors are known too. */
export function placedParent<B extends ChainBlock>({ tree }: ChainState<B>, parent: Digest): B | null {
  const block = findBlock(tree, parent);
  return block !== null && (block.view === 0 || block.length > 0) ? block : null;
}

/** Removes the orphans that waited only for this block, and returns them, each after its parent. */
export function takeDescendants<S extends ChainState<ChainBlock>>(
  turn: TurnOf<S, unknown>,
  block: Pick<ChainBlock, 'view' | 'digest'>,
): readonly Orphan[] {
  const { orphans } = turn.state;
  if (!orphans.some(({ parent }) => parent === block.digest)) return [];
  const children = groupByParent(orphans.toReversed());
  const taken = new Set<Orphan>();
  const stack: { orphan: Orphan; parentView: View }[] = [];
  const visit = ({ view, digest: name }: typeof block): void => {
    for (const orphan of children.get(name) ?? []) stack.push({ orphan, parentView: view });
  };
  visit(block);
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    taken.add(next.orphan);
    // A block that is not later than its parent never gets a place, and neither do its children.
    if (next.orphan.view > next.parentView) visit(next.orphan);
  }
  turn.state = { ...turn.state, orphans: orphans.filter((orphan) => !taken.has(orphan)) };
  // Each block sets off a few rules.
  turn.extraRounds = (turn.extraRounds ?? 0) + 4 * taken.size;
  return [...taken];
}

export function groupByParent(orphans: readonly Orphan[]): ReadonlyMap<Digest, readonly Orphan[]> {
  const children = new Map<Digest, Orphan[]>();
  for (const orphan of orphans) getOrInsert(children, orphan.parent, () => []).push(orphan);
  return children;
}

/** Keeps an orphan, and asks for its parent: the sender, or all replicas if one source is not enough. */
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
  const message: FetchBlock = { type: 'FETCH-BLOCK', digest: parent };
  if (chain.isStalled?.(turn.state) || needsAllSources(turn.state)) broadcast(turn, message);
  else send(turn, from, message);
}

/**
 * A replica relies on one source for a gap of this many views, and until this many answers have not come.
 * After that, it asks every replica for each missing block.
 */
export const oneSource = { views: 24, overdue: 4 } as const;

/** Otherwise a liar could be the first to answer each question to all, and ignore the next one to itself. */
function needsAllSources({ orphans, tip }: ChainState<ChainBlock>): boolean {
  if (orphans.some(({ view }) => view > tip.view + oneSource.views)) return true;
  return orphans.filter(({ isOverdue }) => isOverdue).length >= oneSource.overdue;
}

/**
 * Asks all replicas again for missing parents of orphans before this view.
 * @param max limits the questions to those for the latest orphans, where a liar can invent parents
 * @param isProved true for a block whose ancestors must exist. They are asked for even beyond `max`.
 */
export function askAgain<B extends ChainBlock, S extends ChainState<B>, R>(
  turn: TurnOf<S, R>,
  view: View,
  max: number = Number.POSITIVE_INFINITY,
  isProved: (block: B) => boolean = () => false,
): Done {
  const { state } = turn;
  const waiting = state.orphans.filter((orphan) => orphan.view < view && !isHere(state, orphan));
  if (waiting.length === 0) return;
  const missing = [...new Set(waiting.map(({ parent }) => parent))];
  const real = missing.length > max ? findAncestors(state, isProved) : new Set();
  const certain = missing.filter((parent) => real.has(parent));
  const doubtful = missing.filter((parent) => !real.has(parent));
  const asked = new Set([...doubtful, ...certain].slice(-Math.max(max, certain.length)));
  for (const parent of asked) askAllFor(turn, parent);
  const orphans = state.orphans.map(
    (orphan): Orphan =>
      !orphan.isOverdue && asked.has(orphan.parent) ? { ...orphan, isOverdue: true } : orphan,
  );
  turn.state = { ...state, orphans };
}

/**
 * Asks all replicas for the ancestors of proved blocks that are here without their own proof.
 * @param most the blocks in an answer to a STATUS. That many above the final one come without a question.
 */
export function askForProofs<B extends ChainBlock, S extends ChainState<B>, R>(
  turn: TurnOf<S, R>,
  most: number,
  isProved: (block: B) => boolean,
): Done {
  const { tree, final } = turn.state;
  const unproved = blocksAfter(tree, final.view + most).filter(
    (block) => block.length > final.length + most && !isProved(block),
  );
  if (unproved.length === 0) return;
  const needed = findAncestors(turn.state, isProved);
  for (const block of unproved) if (needed.has(block.digest)) askAllFor(turn, block.digest);
}

/** Repeats the question for a block, to all replicas. */
export function askAllFor({ effects }: HasEffects, name: Digest): Done {
  const message: FetchBlock = { type: 'FETCH-BLOCK', digest: name };
  effects.push({ kind: 'broadcast', message, resend: true });
}

/** The ancestors of all proved blocks, down to the final block or to a missing one. */
function findAncestors<B extends ChainBlock>(
  { tree, final }: ChainState<B>,
  isProved: (block: B) => boolean,
): ReadonlySet<Digest> {
  const ancestors = new Set<Digest>();
  for (const block of blocksAfter(tree, final.view).toReversed()) {
    if (block.proposal === null) continue;
    if (isProved(block) || ancestors.has(block.digest)) ancestors.add(block.proposal.parent);
  }
  return ancestors;
}

/** True if the parent is known, and one of its own ancestors is missing. */
function isHere<B extends ChainBlock>({ tree }: ChainState<B>, { parent }: Orphan): boolean {
  return findBlock(tree, parent) !== null;
}
