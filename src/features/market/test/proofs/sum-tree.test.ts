/** The sum tree: every number of test/vectors/commitments.json, and proofs that were changed. */
import { describe, expect, it } from 'vitest';
import { commitments } from '../../../../../test/support/vectors.ts';
import {
  climbSums,
  lineNode,
  rootOf,
  type SumNode,
  type Sums,
  sumProof,
  sumRoot,
  sumTree,
} from '../../model/proofs/sum-tree.ts';

const vectors = commitments().merkle_sum;

function sumsOf([
  cash = '',
  long = '',
  short = '',
  maintenance = '',
  shortfall = '',
]: readonly string[]): Sums {
  return {
    cash: BigInt(cash),
    long: BigInt(long),
    short: BigInt(short),
    maintenance: BigInt(maintenance),
    shortfall: BigInt(shortfall),
  };
}

const lines = vectors.leaves.map(({ sums, ...line }) => lineNode({ ...line, sums: sumsOf(sums) }));
const tree = sumTree(lines);
const root = rootOf(tree);

describe('the published sum tree', () => {
  it('has the hashes of the lines, the root and its digest', () => {
    expect(vectors.columns).toEqual([
      'cash',
      'longOptionValue',
      'shortOptionValue',
      'maintenanceMargin',
      'shortfall',
    ]);
    expect(lines.map(({ hash }) => hash)).toEqual(vectors.leaves.map(({ leaf_hash }) => leaf_hash));
    expect(root).toEqual({ hash: vectors.root_hash, sums: sumsOf(vectors.root_sums) });
    expect(sumRoot(lines.length, root)).toBe(vectors.sum_root);
  });

  it.each(vectors.proofs)(
    'has the proof of account $account',
    ({ account, siblings_bottom_up, ...place }) => {
      const siblings = siblings_bottom_up.map(({ hash, sums }) => ({ hash, sums: sumsOf(sums) }));
      expect(vectors.leaves[place.index]?.account).toBe(account);
      expect(sumProof(tree, place.index)).toEqual({ ...place, siblings });
      // The proof does not say on which side a sibling is: that follows from the place.
      const sides: string[] = [];
      climbSums(lineAt(place.index), { ...place, siblings }, (left, right) => {
        sides.push(siblings.includes(left) ? 'L' : 'R');
        return { ...left, hash: right.hash };
      });
      expect(sides).toEqual(siblings_bottom_up.map(({ side }) => side));
    },
  );
});

function lineAt(index: number): SumNode {
  const line = lines[index];
  if (line === undefined) throw new Error(`expected a line at ${index}`);
  return line;
}

describe('a proof', () => {
  const sizes = [1, 2, 3, 4, 5, 7, 8, 9, 13];
  const many = Array.from({ length: 13 }, (_, account) =>
    lineNode({ account, salt: '5a'.repeat(16), sums: { ...sumsOf(['0', '1', '2', '3', '0']), cash: 7n } }),
  );

  it.each(sizes)('leads from each of %i lines to the root, and from no other place', (size) => {
    const some = many.slice(0, size);
    const all = sumTree(some);
    for (const [index, line] of some.entries()) {
      const proof = sumProof(all, index);
      expect(climbSums(line, proof)).toEqual(rootOf(all));
      for (let other = 0; other <= size; other++) {
        if (other !== index) expect(climbSums(line, { ...proof, index: other })).not.toEqual(rootOf(all));
      }
    }
  });

  it('must have a sibling for each level', () => {
    const proof = sumProof(tree, 3);
    expect(climbSums(lineAt(3), { ...proof, siblings: proof.siblings.slice(1) })).toBeNull();
    expect(climbSums(lineAt(3), { ...proof, siblings: [...proof.siblings, root] })).toBeNull();
  });

  it('with a sum out of range leads nowhere', () => {
    const proof = sumProof(tree, 3);
    const line = lineAt(3);
    const withCash = (node: SumNode, cash: bigint) => ({ ...node, sums: { ...node.sums, cash } });
    const [first = root, ...others] = proof.siblings;
    const beside = (cash: bigint) =>
      climbSums(line, { ...proof, siblings: [withCash(first, cash), ...others] });
    const room = (1n << 127n) - root.sums.cash + first.sums.cash;
    expect(beside(room - 1n)?.sums.cash).toBe((1n << 127n) - 1n);
    expect(beside(room)).toBeNull();
    expect(beside(-1n)).toBeNull();
    expect(climbSums(withCash(line, 1n << 127n), { index: 0, size: 1, siblings: [] })).toBeNull();
  });
});
