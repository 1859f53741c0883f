/** Lays the block trees of the replicas over each other. A fork shows only in this comparison. */
import { isDigest } from '../../../core/kernel/form.ts';
import type { Digest, Endpoint, ReplicaId } from '../../../core/kernel/ids.ts';
import type { TreeNode, TreeView } from '../../../core/kernel/present.ts';
import { requestsFor } from '../../history/carried-values.ts';
import { readTree } from '../reading.ts';
import type { BoardSource } from '../source.ts';

export interface HeldTree {
  readonly replica: ReplicaId;
  readonly lies: boolean;
  readonly tree: TreeView;
}

export interface Merged {
  /** As the replica has it at which it came furthest. Honest ones come before liars. */
  readonly node: TreeNode;
  /** That replica. */
  readonly at: ReplicaId;
  readonly parent: Digest | null;
  /** Only liars have it. */
  readonly isOfLiars: boolean;
  /** A liar has sent it, and no replica has it yet. */
  readonly isInFlight?: true;
  /** The liar at which it came furthest, if that is further than at every honest replica. */
  readonly ahead?: Pick<Merged, 'node' | 'at'>;
  /** The cursor at which it was first sent; null if it has not been, and in a local view. */
  readonly sent: number | null;
}

/** The trees of the honest replicas, then those of the liars. */
export function collectTrees({ run, frame, holders }: BoardSource): readonly HeldTree[] {
  const trees = holders.flatMap(({ id, held, ctx }): readonly HeldTree[] => {
    if (held === null) return [];
    const tree = readTree(run, held.protocol, ctx);
    return tree ? [{ replica: id, lies: frame.replicas[id]?.behaviour !== 'honest', tree }] : [];
  });
  return trees.sort((a, b) => Number(a.lies) - Number(b.lies));
}

/** Parents before their children. Of two siblings, the one that was sent first comes first. */
export function mergeTrees(trees: readonly HeldTree[], source: BoardSource): readonly Merged[] {
  const { run, frame } = source;
  const found = new Map<Digest, Omit<Merged, 'sent'>>();
  for (const { replica: at, tree, lies } of trees) {
    for (const node of tree.nodes) {
      const known = found.get(node.id);
      const parent = known?.parent ?? node.parent;
      if (known === undefined || (lies === known.isOfLiars && isFurther(node, known.node)))
        found.set(node.id, { node, at, parent, isOfLiars: lies });
      else if (isFurther(node, (known.ahead ?? known).node))
        found.set(node.id, { ...known, parent, ahead: { node, at } });
      else if (parent !== known.parent) found.set(node.id, { ...known, parent });
    }
  }
  for (const rival of findRivals(source)) if (!found.has(rival.node.id)) found.set(rival.node.id, rival);
  for (const tree of trees) addCollectedVotes(found, tree);
  const merged = [...found.values()].map((entry): Merged => {
    const { id, place } = entry.node;
    const sent = frame.viewer === undefined ? run.recording.log.values.sentAt(place, id) : null;
    // A liar can name a later block as the parent.
    const isAfter = (found.get(entry.parent ?? id)?.node.place ?? place) < place;
    return {
      ...entry,
      parent: isAfter ? entry.parent : null,
      sent: sent && sent <= frame.cursor ? sent : null,
    };
  });
  const last = frame.cursor + 1;
  const isShown = ({ isOfLiars, sent, node }: Merged): boolean =>
    !run.assembly.manifest.board?.onlySent || !isOfLiars || sent !== null || node.level > 1;
  return merged
    .filter(isShown)
    .sort((a, b) => a.node.place - b.node.place || (a.sent ?? last) - (b.sent ?? last));
}

/** The replica with the most votes for a block need not be one that holds the block. */
function addCollectedVotes(
  found: Map<Digest, Omit<Merged, 'sent'>>,
  { replica, tree, lies }: HeldTree,
): void {
  const unseen = tree.nodes.filter(({ level }) => level === 0);
  const counts = unseen.map(({ id, votes }) => [id, votes?.has ?? 0] as const);
  for (const [id, count] of [...counts, ...Object.entries(tree.collected ?? {})]) {
    const known = found.get(id);
    const votes = known?.node.votes;
    if (known === undefined || votes === undefined || count <= votes.has) continue;
    const node = { ...known.node, votes: { ...votes, has: Math.min(count, votes.needed) } };
    if (!lies || known.isOfLiars) found.set(id, { ...known, node });
    else if (known.ahead === undefined) found.set(id, { ...known, ahead: { node, at: replica } });
  }
}

/** The blocks that liars have on their way. A liar's own tree has the honest block in place of such a one. */
function findRivals({ run, frame }: BoardSource): readonly Omit<Merged, 'sent'>[] {
  const isLiar = (end: Endpoint) => typeof end === 'number' && frame.replicas[end]?.behaviour !== 'honest';
  if (frame.viewer !== undefined || !frame.replicas.some(({ id }) => isLiar(id))) return [];
  return [...run.recording.pictureAt(frame.cursor).flights.values()].flatMap(({ from, message }) => {
    if (!isLiar(from) || !('parent' in message) || !isDigest(message.parent)) return [];
    const { digest: id, view: place } = run.assembly.manifest.summary(message);
    if (id === null || place === null) return [];
    const { parent } = message;
    const words = { label: id.slice(0, 4), state: 'on its way', text: `R${from} has sent this block.` };
    const requests = requestsFor(id, message);
    const node = { id, parent, place, ...words, level: 1, best: false, holders: [], requests } as const;
    return [{ node, at: Number(from), parent, isOfLiars: true, isInFlight: true }];
  });
}

function isFurther(node: TreeNode, other: TreeNode): boolean {
  return (node.level - other.level || (node.votes?.has ?? 0) - (other.votes?.has ?? 0)) > 0;
}
