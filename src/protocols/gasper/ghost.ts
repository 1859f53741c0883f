/** LMD-GHOST (Buterin et al. 2020, §3.2): at each fork, follow the branch with the most stake behind it. */
import type { Digest, ReplicaId } from '../kit/index.ts';
import { chainContains, findFork, findInLineage, type Kin, type Lineage } from './lineage.ts';

/** By validator: the head of its latest vote. */
export type Latest = readonly ({ readonly epoch: number; readonly head: Digest } | null)[];

/** By block: the stake whose latest vote is for this very block. No entry is 0. */
export type Support = ReadonlyMap<Digest, number>;

/** Only a vote of a later epoch replaces a validator's latest one. */
export function withLatest(latest: Latest, by: ReplicaId, epoch: number, head: Digest): Latest {
  return epoch > (latest[by]?.epoch ?? -1) ? latest.with(by, { epoch, head }) : latest;
}

/** @param boost weight that one block has without a vote */
export function computeSupport(
  latest: Latest,
  stakes: readonly number[],
  boost?: readonly [Digest, number],
): Support {
  const support = new Map<Digest, number>();
  const add = (digest: Digest, stake = 0) =>
    stake > 0 && support.set(digest, (support.get(digest) ?? 0) + stake);
  for (const [id, vote] of latest.entries()) if (vote !== null) add(vote.head, stakes[id]);
  if (boost) add(...boost);
  return support;
}

/** The stake whose latest vote is for this block or for a descendant. */
export function weighBlock<B extends Kin>(lineage: Lineage<B>, support: Support, block: B): number {
  let weight = 0;
  for (const [digest, stake] of support) {
    const target = findInLineage(lineage, digest);
    if (target !== null && chainContains(lineage, target, block)) weight += stake;
  }
  return weight;
}

/**
 * The paper steps from `start` to the heaviest child that leads to a viable leaf. Only forks decide that. So
 * we compare whole chains at their fork, and visit no block in between. The higher digest wins a tie.
 */
export function ghost<B extends Kin>(
  lineage: Lineage<B>,
  start: B,
  support: Support,
  isViable: (leaf: B) => boolean,
): B {
  const voted = [...support.keys()].flatMap((digest) => findInLineage(lineage, digest) ?? []);
  const better = (first: B, second: B): B => {
    const [a, b] = findFork(lineage, first, second) ?? [];
    if (a === undefined || b === undefined) return first.length > second.length ? first : second;
    const lead = weighBlock(lineage, support, a) - weighBlock(lineage, support, b);
    return lead > 0 || (lead === 0 && a.digest > b.digest) ? first : second;
  };
  const bestAfter = (block: B, among: readonly B[], counts = (_: B) => true): B | null => {
    const later = among.filter(
      (other) => other.length >= block.length && chainContains(lineage, other, block),
    );
    return later
      .filter(counts)
      .reduce<B | null>((best, candidate) => (best ? better(best, candidate) : candidate), null);
  };
  if (lineage.leaves.length === 1) return bestAfter(start, lineage.leaves, isViable) ?? start;
  // The votes lead to one block. Older leaves matter only if no viable one comes after it.
  const favourite = bestAfter(start, voted) ?? start;
  return (
    bestAfter(favourite, lineage.leaves, isViable) ?? bestAfter(start, lineage.leaves, isViable) ?? start
  );
}
