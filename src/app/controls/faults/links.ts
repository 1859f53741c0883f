/**
 * Cuts and groups of replicas as commands. A `partition` command replaces the whole partition, so moving one
 * replica means sending all groups again.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { endpointName, endpointNames, othersThan } from '../../format/names.ts';

export type PartitionGroups = readonly (readonly ReplicaId[])[];

/** Replicas whose link with `id` is cut in at least one direction, and replicas still connected both ways. */
export function splitNeighbours(frame: Frame, id: ReplicaId): { lost: ReplicaId[]; kept: ReplicaId[] } {
  const lost: ReplicaId[] = [];
  const kept: ReplicaId[] = [];
  for (const other of othersThan(id, frame.replicas.length)) {
    const cut = frame.cuts.some(([a, b]) => (a === id && b === other) || (a === other && b === id));
    (cut ? lost : kept).push(other);
  }
  return { lost, kept };
}

/** A partition that isolates `id` and leaves the other groups unchanged. */
export function isolateCommand(frame: Frame, id: ReplicaId): Intervention {
  const groups = currentGroups(frame)
    .map((group) => group.filter((member) => member !== id))
    .filter((group) => group.length > 0);
  return { do: 'partition', groups: sortGroups([...groups, [id]]) };
}

/**
 * Commands that reconnect `id` with all others: it joins the largest group, and its single cuts are mended.
 * `heal` mends every link, so it is used only if nothing else is cut.
 */
export function rejoinCommands(frame: Frame, id: ReplicaId): readonly Intervention[] {
  const all = currentGroups(frame);
  const others = all
    .map((group) => group.filter((member) => member !== id))
    .filter((group) => group.length > 0)
    .sort((a, b) => b.length - a.length);
  const foreign = frame.cuts.some(([from, to]) => from !== id && to !== id);
  if (!foreign && others.length === 1) return [{ do: 'heal' }];
  const runs: Intervention[] = [];
  if (frame.groups.length > 0) {
    const [largest = [], ...rest] = others;
    runs.push({ do: 'partition', groups: sortGroups([[...largest, id], ...rest]) });
  }
  for (const [from, to] of frame.cuts) {
    if (from !== id && to !== id) continue;
    if (sameGroup(all, from, to)) runs.push({ do: 'mend', from, to });
  }
  return runs;
}

/** The current groups. Without a partition all replicas are in one; a replica in no group forms its own. */
export function currentGroups(frame: Frame): PartitionGroups {
  const everyone = frame.replicas.map((replica) => replica.id);
  if (frame.groups.length === 0) return [everyone];
  const named = new Set(frame.groups.flat());
  return [...frame.groups, ...everyone.filter((id) => !named.has(id)).map((id) => [id])];
}

/** The number of each replica's group, from 0. */
export function groupNumbers(groups: PartitionGroups, replicas: number): number[] {
  return Array.from({ length: replicas }, (_, id) =>
    Math.max(
      0,
      groups.findIndex((group) => group.includes(id)),
    ),
  );
}

/** The command for an edited partition; `heal` if all replicas are in one group. */
export function partitionCommand(numbers: readonly number[]): Intervention {
  const groups = groupBy(numbers.keys(), (id) => numbers[id]);
  return groups.size < 2 ? { do: 'heal' } : { do: 'partition', groups: sortGroups([...groups.values()]) };
}

/** Describes the cuts by direction: "R0 is cut from R1; it does not reach R2." */
export function reachText(frame: Frame, id: ReplicaId): string {
  const { lost, kept } = splitNeighbours(frame, id);
  if (lost.length === 0) return `${endpointName(id)} reaches everyone.`;
  const isCut = (from: ReplicaId, to: ReplicaId) => frame.cuts.some(([a, b]) => a === from && b === to);
  const both = lost.filter((other) => isCut(id, other) && isCut(other, id));
  if (kept.length === 0 && both.length === lost.length) return `${endpointName(id)} reaches nobody.`;
  const out = lost.filter((other) => isCut(id, other) && !isCut(other, id));
  const back = lost.filter((other) => !isCut(id, other) && isCut(other, id));
  const parts = [
    both.length === 0 ? '' : `is cut from ${endpointNames(both)}`,
    out.length === 0 ? '' : `does not reach ${endpointNames(out)}`,
    back.length === 0 ? '' : `hears nothing from ${endpointNames(back)}`,
  ];
  return `${endpointName(id)} ${parts.filter((part) => part !== '').join('; it ')}.`;
}

function sameGroup(groups: PartitionGroups, a: unknown, b: unknown): boolean {
  return groups.some((group) => group.some((id) => id === a) && group.some((id) => id === b));
}

function sortGroups(groups: PartitionGroups): ReplicaId[][] {
  const ordered = groups.map((group) => [...group].sort((a, b) => a - b));
  return ordered.sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0));
}
