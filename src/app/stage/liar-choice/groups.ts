/**
 * Sorts the receivers of a choice into groups that hear the same. Two groups stay apart when they come to
 * hear the same, because the user may only be passing that option on the way to another one.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { LiarChoice, OptionId } from '../../../session/frames/liar-choice.ts';

export interface Group {
  readonly replicas: readonly ReplicaId[];
  readonly hears: OptionId;
}

type Receivers = LiarChoice['receivers'];

/** The place below the ring has room for this many pickers. */
const MAX_GROUPS = 3;

/**
 * False if each receiver can have a picker of its own there. A block is mostly published to all or to none.
 * @param fitting the number of pickers that fit side by side
 */
export function needsGroups({ kind, receivers }: LiarChoice, fitting: number): boolean {
  return kind === 'block' || receivers.length > Math.min(fitting, MAX_GROUPS);
}

/**
 * A replica that no longer hears what most of its group hears joins another group, or begins a new one.
 * @param fitting the number of pickers that fit side by side
 */
export function regroup(
  before: readonly Group[],
  receivers: Receivers,
  fitting = MAX_GROUPS,
): readonly Group[] {
  const kept = before.flatMap(({ replicas }) => {
    const members = receivers.filter(({ replica }) => replicas.includes(replica));
    return groupByOption(members)
      .toSorted((one, other) => other.replicas.length - one.replicas.length)
      .slice(0, 1);
  });
  const moved = receivers.filter(({ replica }) => !kept.some(({ replicas }) => replicas.includes(replica)));
  const groups = [...kept];
  for (const { replicas, hears } of groupByOption(moved)) {
    const index = groups.findIndex((group) => group.hears === hears);
    const joined = groups[index];
    if (joined === undefined) groups.push({ replicas, hears });
    else groups[index] = { replicas: [...joined.replicas, ...replicas], hears };
  }
  return groups.length > Math.min(fitting, MAX_GROUPS) ? groupByOption(receivers) : groups;
}

/** The groups to begin with. If all hear the same, they are two halves, so that one click can divide them. */
export function firstGroups({ kind, receivers }: Pick<LiarChoice, 'kind' | 'receivers'>): readonly Group[] {
  const groups = groupByOption(receivers);
  if (groups.length > 1 || kind === 'block') return groups;
  const half = Math.ceil(receivers.length / 2);
  return [receivers.slice(0, half), receivers.slice(half)].flatMap(groupByOption);
}

function groupByOption(receivers: Receivers): Group[] {
  return [...groupBy(receivers, ({ hears }) => hears)].map(([hears, members]) => ({
    replicas: members.map(({ replica }) => replica),
    hears,
  }));
}
