/**
 * What the clearing house owes, as a Merkle tree in which every node also holds the sums of the lines below
 * it. Each trader can check that the total includes their line. A node's hash covers the sums of both
 * children, and no sum may be below zero; false-operator.ts shows why.
 */
import { invariant } from '../../../../core/kernel/assert.ts';
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { struct } from '../../../../core/ledger/bytes/composites.ts';
import { type Codec, fixedBytes, h32, u32, u64, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { createTaggedHash, hashPair } from '../../../../core/ledger/bytes/hashing.ts';
import { climb } from '../../../../core/ledger/rfc6962.ts';
import { larger } from '../pricing/fixed-point.ts';

/** Amounts in the smallest unit of USD, none below zero: a debt must not lower what others are owed. */
export interface Sums {
  readonly cash: bigint;
  /** The price of the options that were bought, and of those that were sold. */
  readonly long: bigint;
  readonly short: bigint;
  readonly maintenance: bigint;
  /** The equity that is missing to the maintenance margin. */
  readonly shortfall: bigint;
}

const columns = ['cash', 'long', 'short', 'maintenance', 'shortfall'] as const;

export const sumsCodec: Codec<Sums> = struct(columns.map((column) => [column, u128] as const));

/** The line of one account. */
export interface SumLeaf {
  readonly account: number;
  /** 16 bytes that only the trader learns, so that neighbours cannot guess the amounts from the hash. */
  readonly salt: Hex;
  readonly sums: Sums;
}

export interface SumNode {
  readonly hash: Digest;
  readonly sums: Sums;
}

/** The place of a line, and the nodes beside its path from the bottom up. */
export interface SumProof {
  readonly index: number;
  /** The number of lines. */
  readonly size: number;
  readonly siblings: readonly SumNode[];
}

/** The levels from the lines up to the root. An odd last node moves up alone, as in RFC 6962. */
export type SumTree = readonly (readonly SumNode[])[];

/** The node above two others, or null if a sum is out of range. */
export type Join = (left: SumNode, right: SumNode) => SumNode | null;

export const saltCodec: Codec<Hex> = fixedBytes(16);
const lineCodec = struct([
  ['account', u32],
  ['salt', saltCodec],
]);

export const sumNodeCodec: Codec<SumNode> = struct([
  ['hash', h32],
  ['sums', sumsCodec],
]);

export function lineNode(line: SumLeaf): SumNode {
  return { hash: hashPair(0x00, lineCodec.write(line), sumsCodec.write(line.sums)), sums: line.sums };
}

export const joinNodes: Join = (left, right) => {
  const sums = addSums(left.sums, right.sums);
  return [left.sums, right.sums, sums].every(isInRange) ? { hash: nodeHash(left, right), sums } : null;
};

export function nodeHash(left: SumNode, right: SumNode): Digest {
  return hashPair(0x01, sumNodeCodec.write(left), sumNodeCodec.write(right));
}

/** `join` is another function only for a false operator, here and below. */
export function sumTree(lines: readonly SumNode[], join: Join = joinNodes): SumTree {
  const levels = [lines];
  for (let level = lines; level.length > 1; levels.push(level)) level = levelAbove(level, join);
  return levels;
}

export function rootOf(tree: SumTree): SumNode {
  const [root] = tree.at(-1) ?? [];
  invariant(root, 'expected a tree with at least one line');
  return root;
}

export function sumProof(tree: SumTree, index: number): SumProof {
  const siblings = tree.flatMap((level, height) => level[(index >> height) ^ 1] ?? []);
  return { index, size: tree[0]?.length ?? 0, siblings };
}

/** The root that a line leads to. Null if the proof is too short or too long, or a sum is out of range. */
export function climbSums(
  line: SumNode,
  { index, size, siblings }: SumProof,
  join: Join = joinNodes,
): SumNode | null {
  let node = isInRange(line.sums) ? line : null;
  const fits = climb(siblings, index, size - 1, (sibling, isLeft) => {
    node = node && (isLeft ? join(sibling, node) : join(node, sibling));
  });
  return fits && index < size ? node : null;
}

/** The digest that a checkpoint holds: of the number of lines and the root. */
export function sumRoot(size: number, root: SumNode): Digest {
  return rootTag(u64.write(BigInt(size)) + sumNodeCodec.write(root));
}

/** The sums of an account with this cash, whose positions have these prices: below zero for those sold. */
export function sumsOf(cash: bigint, prices: readonly bigint[], maintenance: bigint): Sums {
  const totalOf = (amounts: readonly bigint[]) =>
    amounts.reduce((sum, amount) => sum + larger(amount, 0n), 0n);
  const [long, short] = [totalOf(prices), totalOf(prices.map((price) => -price))];
  return { cash, long, short, maintenance, shortfall: larger(maintenance - (cash + long - short), 0n) };
}

export function addSums(a: Sums, b: Sums): Sums {
  return {
    cash: a.cash + b.cash,
    long: a.long + b.long,
    short: a.short + b.short,
    maintenance: a.maintenance + b.maintenance,
    shortfall: a.shortfall + b.shortfall,
  };
}

export function areSame(a: Sums, b: Sums): boolean {
  return columns.every((column) => a[column] === b[column]);
}

/** A number below zero, read as one without a sign, is above this range. */
function isInRange(sums: Sums): boolean {
  return columns.every((column) => sums[column] >= 0n && sums[column] < sumEnd);
}

function levelAbove(level: readonly SumNode[], join: Join): readonly SumNode[] {
  return level.flatMap((node, index) => {
    if (index % 2 === 1) return [];
    const right = level[index + 1];
    const above = right === undefined ? node : join(node, right);
    invariant(above, 'expected sums within their range');
    return above;
  });
}

const sumEnd = 1n << 127n;
const rootTag = createTaggedHash('clr/sumroot/1');
