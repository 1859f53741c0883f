/**
 * The board of a chained protocol: the blocks of all replicas as one tree, and the states that they lead to.
 */
import { isRefusal } from '../../../assembly/assemble.ts';
import type { Digest } from '../../../core/kernel/ids.ts';
import type { TreeBracket } from '../../../core/kernel/present.ts';
import type { BoardBlock, BoardRow, Standing, TreeBoard, TreeRow } from '../../frames/board.ts';
import { letterOf } from '../key.ts';
import { rowsOf } from '../rows.ts';
import type { BoardSource } from '../source.ts';
import { type Fate, fatesOf } from './fates.ts';
import { type HeldTree, type Merged, mergedOf, treesOf } from './merged.ts';
import { type Payments, paymentsOf } from './payments.ts';
import { secretsOf } from './secrets.ts';

const FORMS = ['empty', 'held', 'backed', 'final'] as const;

export function treeBoardOf(source: BoardSource): TreeBoard {
  const trees = treesOf(source);
  const merged = mergedOf(trees, source);
  const fates = fatesOf(trees, source);
  const payments = paymentsOf(merged, fates, source);
  const { rows, account } = rowsOf(source);
  const broken = brokenIn(merged, source);
  const secrets = secretsOf(merged);
  const stands = standingsOf(trees, rows);
  const blocks = merged.map((one): BoardBlock => {
    const { id } = one.node;
    const lockOf = trees.flatMap(({ tree, replica }) => (tree.lock === id ? [replica] : []));
    const tipOf = stands.get(id);
    return {
      ...blockOf(one),
      ...(secrets.blocks.has(id) && { isSecret: true }),
      ...paymentIn(id, payments, fates.get(id), source),
      ...(broken.has(id) && { isBroken: true }),
      ...(tipOf && { tipOf }),
      ...(lockOf.length > 0 && { lockOf }),
    };
  });
  const axis = trees[0]?.tree.axis ?? 'number';
  const final = blocks.find(({ form, place }) => form === 'final' && place > 0);
  return {
    kind: 'tree',
    title: source.run.assembly.manifest.board?.title ?? `Blocks by ${axis}, and who builds where`,
    axis,
    blocks,
    omitted: trees.length === 0 ? 0 : Math.min(...trees.map(({ tree }) => tree.omitted)),
    brackets: [...secrets.brackets, ...bracketsOf(trees, merged)],
    account,
    ...balancesOf(rows, account, payments, source),
    key: [],
    note: final === undefined ? '' : `Filled: ${final.state}.`,
  };
}

function blockOf({ node, parent, isOfLiars }: Merged): BoardBlock {
  const { id, place, state, votes } = node;
  // What a liar calls final counts for nobody.
  const level = isOfLiars && place > 0 ? Math.min(1, node.level) : node.level;
  return {
    id,
    parent,
    place,
    form: FORMS[level] ?? 'held',
    state: level === node.level ? state : 'known only to liars',
    ...(votes && node.level < 2 && { count: votes }),
  };
}

function paymentIn(id: Digest, { words, contested }: Payments, fate: Fate | undefined, source: BoardSource) {
  const [payment, receipts] = [words.get(id), fate?.executed.receipts ?? []];
  const letter = payment === undefined ? null : letterOf(source, id);
  const isRefused =
    receipts.length > 0 && receipts.every((one) => isRefusal(source.run.assembly.application, one));
  return {
    ...(payment !== undefined && { payment }),
    ...(letter !== null && { letter }),
    ...(contested.has(id) && { isContested: true }),
    ...(isRefused && { isRefused }),
    ...(fate?.undoneBy && { isUndone: true }),
  } satisfies Partial<BoardBlock>;
}

/** The first blocks of two final chains. */
function brokenIn(merged: readonly Merged[], { frame }: BoardSource): ReadonlySet<Digest> {
  if (frame.broken === undefined) return new Set();
  const final = merged.filter(({ node, parent, isOfLiars }) => node.level === 3 && parent && !isOfLiars);
  const forks = groupsOf(final, ({ parent }) => parent).filter((siblings) => siblings.length > 1);
  return new Set(forks.flat().map(({ node }) => node.id));
}

/** By the block that they would extend. */
function standingsOf(trees: readonly HeldTree[], rows: readonly BoardRow[]): ReadonlyMap<Digest, Standing[]> {
  const tips = new Map(
    trees.map(({ replica, tree }) => [replica, tree.nodes.findLast(({ best }) => best)?.id]),
  );
  const each = rows.map(({ replicas, lies, status }) => ({
    replicas,
    lies,
    status,
    tip: tips.get(replicas[0] ?? -1),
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

/** The balances of the payees that compete for one payment; without such, the one that every board shows. */
function balancesOf(
  rows: readonly BoardRow[],
  account: string | null,
  { payees }: Payments,
  { run, holders }: BoardSource,
): Pick<TreeBoard, 'rows' | 'accounts'> {
  const each = rows.map(({ end, ...row }, index): TreeRow => {
    const state = holders[index]?.held?.application;
    const own = payees.flatMap((payee) => (state ? run.assembly.application.balance(state, payee) : []));
    const balances = payees.length > 0 ? own : [end?.balance ?? []].flat();
    return { ...row, end: end && { ...end, balance: null }, balances };
  });
  const accounts = payees.length > 0 ? payees.map((payee) => `account ${payee.account}`) : [account ?? []];
  return { rows: grouped(each), accounts: accounts.flat() };
}

/** Those that are equal but for their replicas become one. */
function grouped<One extends Pick<BoardRow, 'replicas'>>(all: readonly One[]): readonly One[] {
  const groups = groupsOf(all, (one) => JSON.stringify({ ...one, replicas: null }));
  return groups.map((group) => ({ ...group[0], replicas: group.flatMap(({ replicas }) => replicas) }));
}

function groupsOf<One>(all: readonly One[], keyOf: (one: One) => unknown): readonly [One, ...One[]][] {
  const groups = new Map<unknown, [One, ...One[]]>();
  for (const one of all) {
    const key = keyOf(one);
    if (groups.get(key)?.push(one) === undefined) groups.set(key, [one]);
  }
  return [...groups.values()];
}
