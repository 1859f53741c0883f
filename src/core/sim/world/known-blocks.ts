/**
 * The blocks that correct replicas have seen, with their heights, for evidence about chains. Like the
 * replicas of a chain, it forgets none.
 */

import type { Digest } from '../../kernel/ids.ts';
import { SharedMap } from '../../kernel/maps/shared-map.ts';
import type { BlockOf, NamedBlock } from '../../kernel/verdicts/evidence.ts';

interface Known extends NamedBlock {
  /** Null while an ancestor is missing. */
  readonly height: number | null;
}

export class KnownBlocks {
  private readonly known: SharedMap<Digest, Known>;
  /** By parent: the blocks that wait for its height. */
  private readonly waiting: SharedMap<Digest, readonly NamedBlock[]>;

  constructor(
    known = new SharedMap<Digest, Known>(),
    waiting = new SharedMap<Digest, readonly NamedBlock[]>(),
  ) {
    this.known = known;
    this.waiting = waiting;
  }

  add(block: NamedBlock): void {
    const { digest, parent } = block;
    if (this.known.has(digest)) return;
    if (parent !== null && this.heightOf(parent) === null) {
      this.known.set(digest, { height: null, ...block });
      this.waiting.set(parent, [...(this.waiting.get(parent) ?? []), block]);
      return;
    }
    const connected = [block];
    for (const next of connected) {
      const below = this.heightOf(next.parent ?? '') ?? 0;
      this.known.set(next.digest, { height: below + 1, ...next });
      for (const child of this.waiting.get(next.digest) ?? []) connected.push(child);
      this.waiting.delete(next.digest);
    }
  }

  readonly blockOf: BlockOf = (block) => this.known.get(block);

  /** The height of a block, from 1. Null if an ancestor is missing. */
  heightOf(block: Digest): number | null {
    return this.known.get(block)?.height ?? null;
  }

  fork(): KnownBlocks {
    return new KnownBlocks(this.known.fork(), this.waiting.fork());
  }
}
