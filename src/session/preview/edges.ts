/** Lists the moments of the open run's faults that can be dragged. */
import type { TimeUs } from '../../core/kernel/ids.ts';
import { listFaults } from '../branches/without/faults.ts';
import { readSentence, selectOffered } from '../faults/sentences/read.ts';
import type { FaultEdge } from '../frames/gesture.ts';
import type { OpenSession } from '../open/open-session.ts';

const MOVABLE: readonly string[] = ['crash', 'lose-disk', 'partition', 'delay-all'];

export async function listEdges(session: OpenSession): Promise<readonly FaultEdge[]> {
  const faults = listFaults(session.run);
  const { own, prepared } = selectOffered(session.run, faults);
  const offered = faults.filter((fault) => own.includes(fault) || prepared.includes(fault));
  const found: FaultEdge[] = [];
  for (const fault of offered) {
    if (typeof fault.source === 'string' || !MOVABLE.includes(fault.source.causes[0].do)) continue;
    const { tool, edges = [] } = await readSentence(session, 0, fault);
    if (tool === null) continue;
    found.push(
      ...edges.map(({ moveTo: _moveTo, ...edge }, index) => ({ ...edge, id: fault.id, index, tool })),
    );
  }
  return found.map((edge) => keepApart(edge, found));
}

/**
 * Healing ends every cut, so partitions must not overlap. Neither can two crashes of one replica. The faults
 * are in order of time.
 */
function keepApart(edge: FaultEdge, all: readonly FaultEdge[]): FaultEdge {
  const isRival = (other: FaultEdge): boolean =>
    other.id !== edge.id &&
    other.tool === edge.tool &&
    (edge.tool === 'partition' || other.replicas.some((replica) => edge.replicas.includes(replica)));
  const position = all.indexOf(edge);
  const timesOf = (edges: readonly FaultEdge[]): TimeUs[] =>
    edges.filter(isRival).flatMap(({ at }) => at ?? []);
  const min = Math.max(edge.min, ...timesOf(all.slice(0, position)).map((at) => at + 1));
  const max = Math.min(edge.max ?? Infinity, ...timesOf(all.slice(position)).map((at) => at - 1));
  return { ...edge, min, max: Number.isFinite(max) ? max : null };
}
