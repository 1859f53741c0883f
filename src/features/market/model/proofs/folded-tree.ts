/** The signed sum tree as it is drawn: without its empty leaves, and beside the ledger's true balances. */
import { invariant } from '../../../../core/kernel/assert.ts';
import type { Digest } from '../../../../core/kernel/ids.ts';
import { lineNode, type SumLeaf, type SumNode, type SumTree } from './sum-tree.ts';

/** The tree whose root the replicas sign. */
export interface SignedBooks {
  readonly tree: SumTree;
  /** The owner of each leaf. An invented leaf comes last, and has none. */
  readonly accounts: readonly number[];
}

export interface FoldedTree {
  readonly root: TreeNode;
  /** From left to right. A missing account stands where it would belong. */
  readonly leaves: readonly TreeNode[];
  /** How many leaves are folded away because they hold no money. */
  readonly emptyLeaves: number;
}

export interface TreeNode {
  /** `others` stands for all the leaves of a branch without any of the chosen accounts. */
  readonly kind: 'sum' | 'account' | 'others' | 'invented' | 'missing';
  readonly hash: Digest;
  /** The hash by which others know this node: its own, or that of the parent that adds its empty siblings. */
  readonly outerHash: Digest;
  /** What the signed tree says, and what the ledger holds for the same accounts. */
  readonly cash: bigint;
  readonly trueCash: bigint;
  /** The chosen accounts in this node or below it. */
  readonly accounts: readonly number[];
  readonly children: readonly TreeNode[];
}

/** @param chosen the accounts that get a leaf of their own */
export function foldTree(
  signed: SignedBooks,
  truth: readonly SumLeaf[],
  chosen: readonly number[],
): FoldedTree {
  const balances = new Map(truth.map(({ account, sums }) => [account, sums.cash]));
  const allLeaves = (signed.tree[0] ?? []).map((node, index): TreeNode => {
    const account = signed.accounts[index];
    const leaf = { ...readNode(node), outerHash: node.hash, accounts: [], children: [] };
    if (account === undefined) return { ...leaf, kind: 'invented', trueCash: 0n };
    const trueCash = balances.get(account) ?? 0n;
    return chosen.includes(account)
      ? { ...leaf, kind: 'account', trueCash, accounts: [account] }
      : { ...leaf, kind: 'others', trueCash };
  });
  let level = allLeaves;
  for (const parents of signed.tree.slice(1)) {
    const below = level;
    level = parents.map((parent, index) => joinChildren(parent, below.slice(2 * index, 2 * index + 2)));
  }
  const [top] = level;
  invariant(top, 'expected a tree with at least one line');

  const leaves = listLeaves(top);
  for (const [index, line] of truth.entries()) {
    if (signed.accounts.includes(line.account)) continue;
    const earlier = truth.slice(0, index).map(({ account }) => account);
    const place = leaves.findLastIndex(({ accounts }) => accounts.some((owner) => earlier.includes(owner)));
    leaves.splice(place + 1, 0, createMissingLeaf(line));
  }
  const root = { ...top, trueCash: sumOf([...balances.values()]) };
  return { root, leaves, emptyLeaves: allLeaves.filter(isEmpty).length };
}

export function isFalse({ cash, trueCash }: TreeNode): boolean {
  return cash !== trueCash;
}

function joinChildren(parent: SumNode, all: readonly TreeNode[]): TreeNode {
  const children = all.filter((child) => !isEmpty(child));
  const [first] = children;
  if (first && children.length === 1) return { ...first, outerHash: parent.hash };
  const node = {
    ...readNode(parent),
    outerHash: parent.hash,
    trueCash: sumOf(children.map(({ trueCash }) => trueCash)),
    accounts: children.flatMap(({ accounts }) => accounts),
  };
  return children.every(({ kind }) => kind === 'others')
    ? { ...node, kind: 'others', children: [] }
    : { ...node, kind: 'sum', children };
}

function createMissingLeaf(line: SumLeaf): TreeNode {
  const { hash, sums } = lineNode(line);
  return {
    kind: 'missing',
    hash,
    outerHash: hash,
    cash: 0n,
    trueCash: sums.cash,
    accounts: [line.account],
    children: [],
  };
}

/** The bytes of a false tree may stand for a sum below zero. */
export function readNode({ hash, sums }: SumNode): Pick<TreeNode, 'hash' | 'cash'> {
  return { hash, cash: BigInt.asIntN(128, sums.cash) };
}

function isEmpty({ kind, cash, trueCash }: TreeNode): boolean {
  return kind === 'others' && cash === 0n && trueCash === 0n;
}

function listLeaves(node: TreeNode): TreeNode[] {
  return node.kind === 'sum' ? node.children.flatMap(listLeaves) : [node];
}

function sumOf(amounts: readonly bigint[]): bigint {
  return amounts.reduce((sum, amount) => sum + amount, 0n);
}
