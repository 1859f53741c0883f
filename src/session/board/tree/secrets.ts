/** The chains that liars hold back. A local view has none, because its replica counts as honest. */
import type { Digest } from '../../../core/kernel/ids.ts';
import type { TreeBoard } from '../../frames/board.ts';
import type { Merged } from './merged.ts';

export interface Secrets {
  readonly blocks: ReadonlySet<Digest>;
  readonly brackets: TreeBoard['brackets'];
}

export function secretsOf(merged: readonly Merged[]): Secrets {
  const lengths = new Map<Digest | null, number>();
  /** By its last block. */
  const chains = new Map<Digest | null, readonly Merged[]>();
  let longest = 0;
  for (const one of merged) {
    const { node, parent, isOfLiars } = one;
    const length = (lengths.get(parent) ?? 0) + 1;
    lengths.set(node.id, length);
    if (!isOfLiars) longest = Math.max(longest, length);
    else if (node.requests !== undefined) {
      chains.set(node.id, [...(chains.get(parent) ?? []), one]);
      chains.delete(parent);
    }
  }
  // A single block that is on its way was never held back. Nor is anything secret if no replica is honest.
  const secret = [...chains.values()].filter(
    ([first, second]) => longest > 0 && (second !== undefined || first?.sent === null),
  );
  const brackets = secret.map((chain) => {
    const [from = '', to = ''] = [chain[0]?.node.id, chain.at(-1)?.node.id];
    const name = chain.every(({ sent }) => sent !== null) ? 'secret chain on its way' : 'secret chain';
    const text = (lengths.get(to) ?? 0) > longest ? `${name}: the longest` : name;
    return { from, to, text, isSecret: true } as const;
  });
  return { blocks: new Set(secret.flat().map(({ node }) => node.id)), brackets };
}
