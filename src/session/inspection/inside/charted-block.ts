/** In a chain, several blocks may compete for a slot, so a chart of slots follows one block. */
import type { Digest, Slot } from '../../../core/kernel/ids.ts';
import type { TreeNode } from '../../../core/kernel/present.ts';
import type { BoardSource } from '../../board/source.ts';
import type { TreeBoard } from '../../frames/board.ts';
import type { ReplicaFrame } from '../../frames/frame.ts';

export interface ChartedBlock {
  readonly id: Digest;
  /** "epoch 4" */
  readonly place: string;
  /** Undefined unless it is the block that the replica holds in a slot. */
  readonly slot: Slot | undefined;
  /** Undefined if the replica has not heard of it. */
  readonly node: TreeNode | undefined;
}

/** Undefined if blocks have no chart, the board lacks this one, or the replica is down. */
export function findChartedBlock(
  { run, holders }: BoardSource,
  board: TreeBoard,
  own: ReplicaFrame,
  digest: Digest | null | undefined,
): ChartedBlock | undefined {
  const { manifest } = run.assembly;
  if (own.glyph === null || !manifest.charts?.some(({ of }) => of === 'slot')) return undefined;
  const block = board.blocks.find(({ id }) => id === digest);
  const holder = holders.find(({ id }) => id === own.id);
  if (block === undefined || !holder?.held) return undefined;
  return {
    id: block.id,
    place: `${board.axis} ${block.place}`,
    slot: own.glyph.slots.find((held) => held.digest === digest)?.slot,
    node: manifest.describe(holder.held.protocol, holder.ctx).tree?.nodes.find(({ id }) => id === digest),
  };
}
