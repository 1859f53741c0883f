/**
 * The board of a chained protocol: the blocks of all replicas as one tree, and the states that they lead to.
 */
import type { Digest } from '../../../core/kernel/ids.ts';
import type { TreeBracket } from '../../../core/kernel/present.ts';
import type { BoardBlock, BoardRow, Standing, TreeBoard } from '../../frames/board.ts';
import { letterOf } from '../key.ts';
import { rowsOf } from '../rows.ts';
import type { BoardSource } from '../source.ts';
import { epochsOf, weightsOf } from './epochs.ts';
import { epochsKey } from './epochs-key.ts';
import { fatesOf } from './fates.ts';
import { headReasonsOf } from './head-reasons.ts';
import { type HeldTree, type Merged, mergedOf, treesOf } from './merged.ts';
import { paymentsOf } from './payments.ts';
import { secretsOf } from './secrets.ts';
import { signaturesOf } from './signatures.ts';
import { grouped, onForks, withBalances } from './tree-rows.ts';

const FORMS = ['empty', 'held', 'backed', 'final'] as const;

export function treeBoardOf(source: BoardSource): TreeBoard {
  const trees = treesOf(source);
  const merged = mergedOf(trees, source);
  const fates = fatesOf(trees, source);
  const payments = paymentsOf(merged, fates, source);
  const epochs = epochsOf(trees);
  const { longestWins } = source.run.assembly.manifest.board ?? {};
  const secrets = secretsOf(merged, longestWins ? payments.of : null, epochs?.slot);
  const { rows, account } = rowsOf(source);
  const stands = standingsOf(trees, rows, merged);
  const broken = source.frame.broken === undefined ? [] : finalForksIn(merged);
  const signatures = signaturesOf(trees, broken[0] ?? merged.findLast(({ node }) => node.level === 3));
  const weights = epochs && weightsOf(trees, rows);
  const blocks = merged.map((one, index): BoardBlock => {
    const { id } = one.node;
    const lockOf = trees.flatMap(({ tree, replica }) => (tree.lock === id ? [replica] : []));
    const tipOf = stands.get(id);
    const [signed, weight] = [signatures.get(id), weights?.get(id)];
    return {
      ...blockOf(one),
      ...(payments.of.get(id) ?? emptyRival(one, [merged[index - 1], merged[index + 1]], source)),
      ...(secrets.blocks.has(id) && { isSecret: true }),
      ...(fates.get(id)?.undoneBy && { isUndone: true }),
      ...(broken.includes(one) && { isBroken: true }),
      ...(one.node.isDummy && { isDummy: true }),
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
    brackets: [...secrets.brackets, ...bracketsOf(trees, merged)],
    account,
    ...withBalances(onForks(rows, trees, merged, source), account, payments.payees, source),
    key: [],
    notes: epochs ? epochsKey(blocks, epochs) : notesOf(trees, blocks),
    ...(epochs && { epochs }),
  };
}

function notesOf(trees: readonly HeldTree[], blocks: readonly BoardBlock[]): readonly string[] {
  const keys = trees.flatMap(({ tree }) => tree.key ?? []).sort((a, b) => b.length - a.length);
  const final = blocks.find(({ form, place }) => form === 'final' && place > 0);
  return [...keys.slice(0, 1), '▲ builds on this block.', ...(final ? [`Filled: ${final.state}.`] : [])];
}

function blockOf({ node, parent, isOfLiars }: Merged): BoardBlock {
  const { id, place, state, votes, carries } = node;
  // What a liar calls final counts for nobody.
  const level = isOfLiars && place > 0 ? Math.min(1, node.level) : node.level;
  return {
    id,
    parent,
    place,
    form: FORMS[level] ?? 'held',
    state: level === node.level ? state : 'known only to liars',
    ...(carries && { carries }),
    ...(votes && node.level < 2 && { count: votes }),
  };
}

/** An empty block needs its letter only where votes for it and for another block must be told apart. */
function emptyRival(
  { node }: Merged,
  neighbours: readonly (Merged | undefined)[],
  source: BoardSource,
): Pick<BoardBlock, 'letter'> {
  const isRival = node.votes && node.requests && neighbours.some((one) => one?.node.place === node.place);
  const letter = isRival ? letterOf(source, node.id) : null;
  return letter === null ? {} : { letter };
}

/** The first blocks of two chains that are final at honest replicas. */
function finalForksIn(merged: readonly Merged[]): readonly Merged[] {
  const final = merged.filter(({ node, parent, isOfLiars }) => node.level === 3 && parent && !isOfLiars);
  const lasts = new Map(final.map((one) => [one.parent, one]));
  const forks = new Set(final.filter((one) => lasts.get(one.parent) !== one).map(({ parent }) => parent));
  return final.filter(({ parent }) => forks.has(parent));
}

/** By the block that they would extend. */
function standingsOf(
  trees: readonly HeldTree[],
  rows: readonly BoardRow[],
  merged: readonly Merged[],
): ReadonlyMap<Digest, Standing[]> {
  const statusOf = (replica: number) => rows.find(({ replicas }) => replicas[0] === replica)?.status ?? 'up';
  const choosing = trees.filter(
    ({ replica, tree, lies }) => tree.epochs && !lies && statusOf(replica) === 'up',
  );
  const reasons = choosing.length > 0 ? headReasonsOf(choosing, merged) : undefined;
  const each = trees.map(({ replica, tree, lies }) => ({
    replicas: [replica],
    lies,
    status: statusOf(replica),
    ...(reasons?.has(replica) && { why: reasons.get(replica) }),
    tip: tree.nodes.findLast(({ best }) => best)?.id,
  }));
  const stands = new Map<Digest, Standing[]>();
  for (const { tip, ...standing } of grouped(each))
    if (tip !== undefined) stands.set(tip, [...(stands.get(tip) ?? []), standing]);
  return stands;
}

function bracketsOf(trees: readonly HeldTree[], merged: readonly Merged[]): readonly TreeBracket[] {
  const order = new Map(merged.map(({ node }, index) => [node.id, index]));
  const all = trees.flatMap(({ tree, lies }) => (lies ? [] : (tree.bracket ?? [])));
  const known = all.filter(({ from, to }) => order.has(from) && order.has(to));
  const once = new Map(known.map((bracket) => [bracket.to, bracket]));
  return [...once.values()].sort((a, b) => (order.get(b.to) ?? 0) - (order.get(a.to) ?? 0));
}
