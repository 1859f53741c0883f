/** The graph of each replica, and the blocks that the board takes from them. */
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import type { GraphBlock, GraphView } from '../../../core/kernel/shown/graph.ts';
import { readGraph } from '../reading.ts';
import type { BoardSource } from '../source.ts';

export interface HeldGraph {
  readonly replica: ReplicaId;
  readonly lies: boolean;
  readonly isUp: boolean;
  readonly graph: GraphView;
}

/** Those of the honest replicas first. */
export function collectGraphs({ run, frame, holders }: BoardSource): readonly HeldGraph[] {
  const all = holders.flatMap(({ id, held, ctx }): readonly HeldGraph[] => {
    if (held === null) return [];
    const graph = readGraph(run.assembly.manifest, held.protocol, ctx);
    if (graph === undefined) return [];
    const { behaviour, status } = frame.replicas[id] ?? {};
    return [{ replica: id, lies: behaviour !== 'honest', isUp: status !== 'crashed', graph }];
  });
  return all.sort((a, b) => Number(a.lies) - Number(b.lies));
}

export interface HeldBlock extends GraphBlock {
  /** The honest replicas that hold it. */
  readonly holders: ReplicaId[];
}

/** The blocks from this round on, by round and author. A block that a liar has never sent is left out. */
export function blocksFrom(first: number, held: readonly HeldGraph[], source: BoardSource): HeldBlock[] {
  const found = new Map<Digest, HeldBlock>();
  for (const { replica, lies, graph } of held)
    for (const block of graph.blocks) {
      if (block.round < first) continue;
      const known = found.get(block.id) ?? { ...block, holders: [] };
      found.set(block.id, known);
      if (!lies) known.holders.push(replica);
    }
  const { run, frame } = source;
  for (const twin of listTwins(source))
    if (twin.round >= first && !found.has(twin.id)) found.set(twin.id, { ...twin, holders: [] });
  const sentAt = ({ round, id, author }: GraphBlock): number =>
    frame.viewer === undefined ? (run.recording.log.values.sentAt(round, id, author) ?? frame.cursor + 1) : 0;
  return [...found.values()]
    .filter((block) => block.holders.length > 0 || sentAt(block) <= frame.cursor)
    .sort((a, b) => a.round - b.round || a.author - b.author || sentAt(a) - sentAt(b));
}

/**
 * The blocks of which an author has sent two in one round. The caption names them as soon as they are sent.
 * Their references are known only once a replica holds them.
 */
function listTwins({ run, frame }: BoardSource): readonly GraphBlock[] {
  if (frame.viewer !== undefined) return [];
  return frame.contested.flatMap(({ digest, slot, author }) => {
    const requests = run.recording.log.values.names.find(digest, frame.cursor)?.requests ?? [];
    return author === undefined ? [] : { id: digest, author, round: slot, parents: [], requests };
  });
}
