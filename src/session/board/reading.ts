/** Reads the entries of a state, by the protocol's own function or by the defaults. */
import type { BoardEntry } from '../../core/kernel/board.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import type { DescribeContext, SlotGlyph, TreeView } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import type { GraphView } from '../../core/kernel/shown/graph.ts';
import type { RecordedRun } from '../run/on-disk.ts';

const STAGES = ['held', 'held', 'backed', 'final', 'final'] as const;

export function readEntries(manifest: Manifest, state: unknown, ctx: DescribeContext): readonly BoardEntry[] {
  const { board } = manifest;
  if (board?.kind !== 'logs') return [];
  return board.entries?.(state, ctx) ?? slotsHeld(manifest, state, ctx).map(toBoardEntry);
}

/** By run and replica. From one frame to the next, most replicas keep their state. */
const lastTrees = new WeakMap<object, { readonly state: unknown; readonly tree: TreeView | undefined }[]>();

export function readTree(run: RecordedRun, state: unknown, ctx: DescribeContext): TreeView | undefined {
  const last = getOrInsert(lastTrees, run, () => []);
  if (last[ctx.self]?.state !== state)
    last[ctx.self] = { state, tree: run.assembly.manifest.describe(state, ctx).tree };
  return last[ctx.self]?.tree;
}

/** By state. From one frame to the next, most replicas keep theirs. */
const graphs = new WeakMap<object, GraphView | undefined>();

export function readGraph({ board }: Manifest, state: unknown, ctx: DescribeContext): GraphView | undefined {
  const record = state as object; // A graph is read from a record.
  return board?.graph && getOrInsert(graphs, record, () => board.graph?.(state, ctx));
}

export function slotsHeld(manifest: Manifest, state: unknown, ctx: DescribeContext): readonly SlotGlyph[] {
  return manifest.glyph(state, ctx).slots.filter(({ level }) => level > 0);
}

export function toBoardEntry({ slot, digest, phase, level, rings }: SlotGlyph): BoardEntry {
  const ring = rings.find(({ count, threshold }) => count < threshold) ?? rings.at(-1);
  const entry = { slot, value: digest, phase, stage: STAGES[level] };
  if (ring === undefined) return entry;
  const { label: type, threshold: needed, segments, weights } = ring;
  const from = segments.flatMap((segment, id) => (segment === 'none' || segment === 'other' ? [] : [id]));
  return { ...entry, votes: { type, from, needed, ...(weights && { weights }) } };
}
