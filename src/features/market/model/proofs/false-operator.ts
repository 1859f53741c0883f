/**
 * Two ways to publish a total that is smaller than what is owed, and what each trader's check says of it. One
 * shows every trader other neighbours (Hu, Zhang and Guo, "Breaking the Binding: Attacks on the Merkle
 * Approach to Prove Liabilities and its Applications", 2018). The other invents an account that owes money.
 */

import { digestHex } from '../../../../core/kernel/crypto/hash.ts';
import { u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { larger } from '../pricing/fixed-point.ts';
import {
  addSums,
  climbSums,
  type Join,
  joinNodes,
  lineNode,
  nodeHash,
  rootOf,
  type SumLeaf,
  type SumNode,
  type SumProof,
  type Sums,
  type SumTree,
  sumProof,
  sumTree,
} from './sum-tree.ts';

/** How nodes are made, by the operator and by the traders who check them. */
export interface TreeRule {
  line(line: SumLeaf): SumNode;
  readonly join: Join;
}

export interface Fraud {
  /** What is owed in truth. */
  readonly owed: bigint;
  /** The root that is published. Its cash is the total that traders read. */
  readonly root: SumNode;
  readonly tree: SumTree;
  readonly traders: readonly Deceived[];
}

/** What one trader is shown. */
export interface Deceived {
  readonly balance: bigint;
  readonly proof: SumProof;
  /** The check of the own line finds nothing wrong. */
  readonly accepts: boolean;
}

/** The ledger's own rule. */
export const soundRule: TreeRule = { line: lineNode, join: joinNodes };

/** The hash of a node covers the total of its children, and not what each of them has. */
export const totalRule: TreeRule = {
  line: ({ account, sums }) => ({ hash: digestHex(u32.write(account) + u128.write(sums.cash)), sums }),
  join(left, right) {
    const sums = addSums(left.sums, right.sums);
    return { hash: digestHex(u128.write(sums.cash) + left.hash + right.hash), sums };
  },
};

/** Sums may be below zero. The bytes are the same, because 16 bytes hold numbers with or without a sign. */
export const signedRule: TreeRule = {
  line: lineNode,
  join(left, right) {
    const sums = addSums(left.sums, right.sums);
    return { hash: nodeHash(left, right), sums: { ...sums, cash: cashOnly(sums.cash).cash } };
  },
};

/**
 * Publishes the largest balance as the total. Each trader sees neighbours who have just enough to make up the
 * difference.
 */
export function showLargest(balances: readonly bigint[], rule: TreeRule): Fraud {
  const tree = treeOf(balances, rule, (left, right) =>
    left.sums.cash >= right.sums.cash
      ? rule.join(left, { ...right, sums: cashOnly(0n) })
      : rule.join({ ...left, sums: cashOnly(0n) }, right),
  );
  return fraudOf(balances, tree, rule, ({ siblings, ...place }, balance) => {
    let own = balance;
    const claimed = siblings.map(({ hash, sums }) => {
      const rest = larger(sums.cash - own, 0n);
      own += rest;
      return { hash, sums: cashOnly(rest) };
    });
    return { ...place, siblings: claimed };
  });
}

/** Adds an account that owes `debt` to the clearing house, behind all others. */
export function inventDebt(balances: readonly bigint[], debt: bigint, rule: TreeRule): Fraud {
  const tree = treeOf([...balances, -debt], rule, signedRule.join);
  return fraudOf(balances, tree, rule, (proof) => proof);
}

function fraudOf(
  balances: readonly bigint[],
  tree: SumTree,
  rule: TreeRule,
  shown: (proof: SumProof, balance: bigint) => SumProof,
): Fraud {
  const root = rootOf(tree);
  const traders = balances.map((balance, index) => {
    const proof = shown(sumProof(tree, index), balance);
    const found = climbSums(lineOf(balance, index, rule), proof, rule.join);
    return { balance, proof, accepts: found?.hash === root.hash && found.sums.cash === root.sums.cash };
  });
  return { owed: balances.reduce((sum, balance) => sum + balance, 0n), root, tree, traders };
}

function treeOf(balances: readonly bigint[], rule: TreeRule, join: Join): SumTree {
  const lines = balances.map((balance, account) => lineOf(balance, account, rule));
  return sumTree(lines, join);
}

function lineOf(cash: bigint, account: number, rule: TreeRule): SumNode {
  return rule.line({ account, salt, sums: cashOnly(cash) });
}

/** A number below zero becomes what its bytes say to somebody who expects none. */
function cashOnly(cash: bigint): Sums {
  return { cash: BigInt.asUintN(128, cash), long: 0n, short: 0n, maintenance: 0n, shortfall: 0n };
}

const salt = '0'.repeat(32);
