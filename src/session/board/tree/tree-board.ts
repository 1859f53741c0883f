/**
 * The board of a chained protocol: the blocks of all replicas as one tree, and the states that they lead to.
 */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import type { TreeBracket } from '../../../core/kernel/present.ts';
import type {
  BlockName,
  BoardBlock,
  BoardEpochs,
  BoardRow,
  TipGroup,
  TreeBoard,
  VoteCount,
} from '../../frames/board.ts';
import { equalRowsJoined } from '../../frames/equal-rows.ts';
import { WEIGHT_NOTE } from '../../frames/text/weight-note.ts';
import { createBlockNamer, DUMMY_BLOCK } from '../../history/block-names.ts';
import { letterOf } from '../key.ts';
import { buildRows } from '../rows.ts';
import type { BoardSource } from '../source.ts';
import { buildEpochs, computeWeights } from './epochs.ts';
import { explainHeads } from './head-reasons.ts';
import { collectTrees, type HeldTree, type Merged, mergeTrees } from './merged.ts';
import { findNotableRequests } from './notable.ts';
import { analysePayments, computeFates, type TreePayments } from './payments.ts';
import { onForks, withBalances } from './tree-rows.ts';
import { buildTurns, chooseProgress, findLeftBehind } from './turns.ts';

const FORMS = ['empty', 'held', 'backed', 'final'] as const;

export function buildTreeBoard(source: BoardSource): TreeBoard {
  const trees = collectTrees(source);
  const merged = mergeTrees(trees, source);
  const fates = computeFates(trees, source);
  const payments = analysePayments(merged, fates, source);
  const epochs = buildEpochs(trees);
  const { longestWins } = source.run.assembly.manifest.board ?? {};
  const secrets = findSecrets(merged, longestWins ? payments.of : null, epochs?.slot);
  const { rows, account, holdings } = buildRows(source);
  const payees = source.beside?.holdings ?? payments.payees;
  const stands = groupTipsByBlock(trees, rows, merged);
  const broken = source.frame.broken === undefined ? [] : findFinalForks(merged);
  const signatures = collectSignatures(trees, broken[0] ?? merged.findLast(({ node }) => node.level === 3));
  const weights = epochs && computeWeights(trees, rows, [...stands.values()].flat());
  const nodes = merged.flatMap(({ node }) => (node.isDummy ? [] : node));
  const nameOf = createBlockNamer(source.run, source.frame, nodes);
  const progress = chooseProgress(trees, merged);
  const turns = buildTurns(trees, progress, source);
  const leftBehind = turns && findLeftBehind(merged, stands);
  const notables = findNotableRequests(merged, fates, leftBehind, source);
  const blocks = merged.map((block): BoardBlock => {
    const { id } = block.node;
    const lockOf = trees.flatMap(({ tree, replica }) => (tree.lock === id ? [replica] : []));
    const tipOf = stands.get(id);
    const notable = notables.get(id);
    const [signed, weight] = [signatures.get(id), weights?.get(id)];
    return {
      ...toBoardBlock(block),
      ...(block.node.isDummy ? DUMMY_BLOCK : nameOf(block.node)),
      ...(payments.of.get(id) ?? twinLetter(id, source)),
      ...(notable && { notable }),
      ...(secrets.blocks.has(id) && { isSecret: true }),
      ...(leftBehind?.has(id) && !secrets.blocks.has(id) && { isLeftBehind: true }),
      ...(fates.get(id)?.undoneBy && { isUndone: true }),
      ...(broken.includes(block) && { isBroken: true }),
      ...(block.node.isDummy && { isDummy: true }),
      ...(signed && { signed }),
      ...(weight && { weight }),
      ...(tipOf && { tipOf }),
      ...(lockOf.length > 0 && { lockOf }),
    };
  });
  const axis = trees[0]?.tree.axis ?? 'number';
  return {
    kind: 'tree',
    title: source.run.assembly.manifest.board?.title ?? `Blocks by ${axis}, and who builds where`,
    axis,
    blocks,
    omitted: trees.length === 0 ? 0 : Math.min(...trees.map(({ tree }) => tree.omitted)),
    brackets: [...secrets.brackets, ...buildBrackets(trees, merged)],
    ...(progress && { progress }),
    ...(turns && { turns }),
    account,
    holdings: payees.length > 0 ? payees : holdings,
    ...withBalances(onForks(rows, trees, merged, source), account, payees, source),
    key: [],
    notes: epochs ? epochsKey(blocks, epochs) : collectNotes(trees, blocks),
    ...(epochs && { epochs, notesWithoutWeights: epochsKey(blocks, epochs, false) }),
  };
}

function collectNotes(trees: readonly HeldTree[], blocks: readonly BoardBlock[]): readonly string[] {
  const keys = trees.flatMap(({ tree }) => tree.key ?? []).sort((a, b) => b.length - a.length);
  const final = blocks.find(({ form, place }) => form === 'final' && place > 0);
  return [
    ...keys.slice(0, 1),
    '▲ shows who builds on a block.',
    ...(blocks.some(({ name }) => name.includes('′')) ? ['A prime (′) marks the rival block.'] : []),
    ...(final ? [`Filled blocks are ${final.state}.`] : []),
  ];
}

function toBoardBlock(merged: Merged): Omit<BoardBlock, keyof BlockName> {
  const { node, parent, isOfLiars, isInFlight, ahead } = merged;
  const { id, place, state, votes, carries, miner } = node;
  // A liar that collects the votes cannot forge them.
  const { seats } = node.level < 2 && ahead !== undefined ? ahead.node : node;
  // What a liar calls final counts for nobody.
  const level = isOfLiars && place > 0 ? Math.min(1, node.level) : node.level;
  return {
    id,
    parent,
    place,
    form: FORMS[level] ?? 'held',
    state: level === node.level ? state : 'known only to liars',
    ...(isInFlight && { isInFlight }),
    ...(carries && { carries }),
    ...(seats && { seats }),
    ...(miner !== undefined && { miner }),
    ...(votes && node.level < 2 && { count: countVotes(votes, ahead) }),
  };
}

/**
 * A liar may be the only one that collects a block's votes, or that holds its certificate. It cannot forge
 * them, so its count is shown then, with its name.
 */
function countVotes(honest: VoteCount, ahead: Merged['ahead']): VoteCount {
  if (ahead === undefined) return honest;
  const { node, at } = ahead;
  if (node.level >= 2) return { ...honest, has: honest.needed, at };
  return honest.has === 0 && node.votes?.has ? { ...node.votes, at } : honest;
}

/** An empty block has a letter only if it is one of a liar's two blocks. */
function twinLetter(id: Digest, source: BoardSource): Pick<BoardBlock, 'letter'> {
  const letter = letterOf(source, id);
  return letter === null ? {} : { letter };
}

/** The first blocks of two chains that are final at honest replicas. */
function findFinalForks(merged: readonly Merged[]): readonly Merged[] {
  const final = merged.filter(({ node, parent, isOfLiars }) => node.level === 3 && parent && !isOfLiars);
  const lasts = new Map(final.map((block) => [block.parent, block]));
  const forks = new Set(
    final.filter((block) => lasts.get(block.parent) !== block).map(({ parent }) => parent),
  );
  return final.filter(({ parent }) => forks.has(parent));
}

/** By the block that they would extend. */
function groupTipsByBlock(
  trees: readonly HeldTree[],
  rows: readonly BoardRow[],
  merged: readonly Merged[],
): ReadonlyMap<Digest, TipGroup[]> {
  const statusOf = (replica: number) => rows.find(({ replicas }) => replicas[0] === replica)?.status ?? 'up';
  const choosing = trees.filter(
    ({ replica, tree, lies }) => tree.epochs && !lies && statusOf(replica) === 'up',
  );
  const reasons = choosing.length > 0 ? explainHeads(choosing, merged) : undefined;
  const tipRows = trees.map(({ replica, tree, lies }) => ({
    replicas: [replica],
    lies,
    status: statusOf(replica),
    ...(reasons?.has(replica) && { why: reasons.get(replica) }),
    tip: tree.nodes.findLast(({ best }) => best)?.id,
  }));
  const stands = new Map<Digest, TipGroup[]>();
  for (const { tip, ...standing } of equalRowsJoined(tipRows))
    if (tip !== undefined) stands.set(tip, [...(stands.get(tip) ?? []), standing]);
  return stands;
}

function buildBrackets(trees: readonly HeldTree[], merged: readonly Merged[]): readonly TreeBracket[] {
  const order = new Map(merged.map(({ node }, index) => [node.id, index]));
  const all = trees.flatMap(({ tree, lies }) => (lies ? [] : (tree.bracket ?? [])));
  const known = all.filter(({ from, to }) => order.has(from) && order.has(to));
  const once = new Map(known.map((bracket) => [bracket.to, bracket]));
  return [...once.values()].sort((a, b) => (order.get(b.to) ?? 0) - (order.get(a.to) ?? 0));
}

/**
 * The key below a tree with epochs. A narrow board drops its end, so what decides this moment comes first.
 */
function epochsKey(
  blocks: readonly BoardBlock[],
  { offence, links }: BoardEpochs,
  hasWeights = true,
): readonly string[] {
  const reasons = blocks.flatMap(({ tipOf = [] }) => tipOf.flatMap(({ why }) => why?.kind ?? []));
  const has = (is: (block: BoardBlock) => unknown): boolean => blocks.some(is);
  const hasRival = ({ id, parent }: BoardBlock): boolean =>
    has((block) => block.parent === parent && block.id !== id);
  const isUnseen = reasons.length > 0 && reasons.every((kind) => kind === 'unseen');
  const isSplit = reasons.includes('final');
  return [
    hasWeights && isSplit && 'A head never leaves its final chain.',
    hasWeights &&
      !isUnseen &&
      has((block) => block.weight?.boost && hasRival(block)) &&
      'A timely new block gets a boost.',
    has(({ isSecret }) => isSecret) && 'Only liars have the dashed blocks.',
    hasWeights && WEIGHT_NOTE,
    // The arcs of an offence take the place of the links.
    !offence && links.length > 0 && 'A solid arc has enough votes.',
    !isSplit && has(({ form }) => form === 'backed') && 'A justified block is halfway to final.',
    'Filled blocks are final.',
  ].filter((note) => note !== false);
}

/**
 * Who has signed what, by block and word, where the protocol says that this binds a replica. A liar's state
 * does not show what it has sent, so liars are left out.
 * @param settled the last final block; older ones than its parent need no note any more
 */
function collectSignatures(
  trees: readonly HeldTree[],
  settled: Merged | undefined,
): ReadonlyMap<Digest, Readonly<Record<string, readonly ReplicaId[]>>> {
  const first = (settled?.node.place ?? 0) - 1;
  const found = new Map<Digest, Readonly<Record<string, readonly ReplicaId[]>>>();
  for (const { replica, tree } of trees.filter(({ lies }) => !lies)) {
    for (const { id, place, signed } of tree.nodes) {
      if (signed === undefined || place < first) continue;
      const known = found.get(id);
      found.set(id, { ...known, [signed]: [...(known?.[signed] ?? []), replica] });
    }
  }
  return found;
}

interface Secrets {
  readonly blocks: ReadonlySet<Digest>;
  readonly brackets: TreeBoard['brackets'];
}

/**
 * The chains that liars hold back. A local view has none, because its replica counts as honest.
 * @param payments null if no chain replaces a final block
 * @param slot that of the clock, if blocks belong to slots
 */
export function findSecrets(
  merged: readonly Merged[],
  payments: TreePayments['of'] | null,
  slot = 0,
): Secrets {
  const lengths = new Map<Digest | null, number>();
  /** By its last block. */
  const chains = new Map<Digest | null, readonly Merged[]>();
  let longest = 0;
  for (const block of merged) {
    const { node, parent, isOfLiars } = block;
    const length = (lengths.get(parent) ?? 0) + 1;
    lengths.set(node.id, length);
    if (!isOfLiars) longest = Math.max(longest, length);
    else if (node.requests !== undefined) {
      chains.set(node.id, [...(chains.get(parent) ?? []), block]);
      chains.delete(parent);
    }
  }
  // A single block that is on its way in time was never held back. Nothing is secret if no replica is honest.
  const isHeld = ({ sent, node }: Merged): boolean => sent === null || node.place < slot;
  const secret = [...chains.values()].filter(
    ([first, second]) => longest > 0 && (second !== undefined || (first && isHeld(first))),
  );
  const brackets = secret.map((chain) => {
    const [from = '', to = ''] = [chain[0]?.node.id, chain.at(-1)?.node.id];
    // Where votes decide, a chain gains nothing by its length.
    if (payments === null) return { from, to, text: 'only liars have it', isSecret: true } as const;
    const name = chain.every(({ sent }) => sent !== null) ? 'secret chain on its way' : 'secret chain';
    const bracket = { from, to, text: name, isSecret: true } as const;
    if ((lengths.get(to) ?? 0) <= longest) return bracket;
    const letter = payments.get(lackedBy(to, merged) ?? '')?.letter;
    const outlook = letter && { outlook: `${name}: longest wins, would undo ${letter}` };
    return { ...bracket, text: `${name}: the longest`, ...outlook };
  });
  return { blocks: new Set(secret.flat().map(({ node }) => node.id)), brackets };
}

/** The first block that is final at an honest replica, with a request that the chain of this tip lacks. */
function lackedBy(tip: Digest, merged: readonly Merged[]): Digest | undefined {
  const chain = new Set<Digest | null>([tip]);
  for (const { node, parent } of merged.toReversed()) if (parent && chain.has(node.id)) chain.add(parent);
  const keysOf = ({ node: { requests = [] } }: Merged) =>
    requests.map(({ client, timestamp }) => `${client} ${timestamp}`);
  const kept = new Set(merged.filter(({ node }) => chain.has(node.id)).flatMap(keysOf));
  // A block that is not known to branch off the chain may be one of its old blocks.
  const joined = new Set(chain);
  for (const { node, parent } of merged) if (joined.has(parent)) joined.add(node.id);
  const isFinal = ({ node, isOfLiars }: Merged) => node.level === 3 && !isOfLiars && joined.has(node.id);
  return merged.find((block) => isFinal(block) && keysOf(block).some((key) => !kept.has(key)))?.node.id;
}
