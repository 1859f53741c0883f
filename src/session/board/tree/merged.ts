/** Lays the block trees of the replicas over each other. A fork shows only in this comparison. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import type { TreeNode, TreeView } from '../../../core/kernel/present.ts';
import type { BoardSource } from '../source.ts';

export interface HeldTree {
  readonly replica: ReplicaId;
  readonly lies: boolean;
  readonly tree: TreeView;
}

export interface Merged {
  /** As the replica has it at which it came furthest. Honest ones come before liars. */
  readonly node: TreeNode;
  readonly parent: Digest | null;
  /** Only liars have it. */
  readonly isOfLiars: boolean;
  /** The cursor at which it was first sent; null if it has not been, and in a local view. */
  readonly sent: number | null;
}

/** The trees of the honest replicas, then those of the liars. */
export function treesOf({ run, frame, holders }: BoardSource): readonly HeldTree[] {
  const trees = holders.flatMap(({ id, held, ctx }): readonly HeldTree[] => {
    const tree = held && run.assembly.manifest.describe(held.protocol, ctx).tree;
    return tree ? [{ replica: id, lies: frame.replicas[id]?.behaviour !== 'honest', tree }] : [];
  });
  return trees.sort((a, b) => Number(a.lies) - Number(b.lies));
}

/** Parents before their children. Of two siblings, the one that was sent first comes first. */
export function mergedOf(trees: readonly HeldTree[], { run, frame }: BoardSource): readonly Merged[] {
  const found = new Map<Digest, { node: TreeNode; parent: Digest | null; isOfLiars: boolean }>();
  for (const { tree, lies } of trees) {
    for (const node of tree.nodes) {
      const known = found.get(node.id);
      if (known === undefined) found.set(node.id, { node, parent: node.parent, isOfLiars: lies });
      else {
        known.parent ??= node.parent;
        if (lies === known.isOfLiars && isFurther(node, known.node)) known.node = node;
      }
    }
  }
  const merged = [...found.values()].map(({ node, parent, isOfLiars }): Merged => {
    const sent = frame.viewer === undefined ? run.recording.log.values.sentAt(node.place, node.id) : null;
    // A liar can name a later block as the parent.
    const isAfter = parent !== null && (found.get(parent)?.node.place ?? node.place) < node.place;
    return {
      node,
      parent: isAfter ? parent : null,
      isOfLiars,
      sent: sent !== null && sent <= frame.cursor ? sent : null,
    };
  });
  const last = frame.cursor + 1;
  return merged.sort((a, b) => a.node.place - b.node.place || (a.sent ?? last) - (b.sent ?? last));
}

function isFurther(node: TreeNode, other: TreeNode): boolean {
  return (node.level - other.level || (node.votes?.has ?? 0) - (other.votes?.has ?? 0)) > 0;
}
