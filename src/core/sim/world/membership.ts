/**
 * The members as verdicts see them. They follow from the requests that honest replicas executed, not from
 * what any replica believes about them.
 */
import { type ClusterRules, createElectorate, type Electorate } from '../../kernel/cluster.ts';
import type { Commit } from '../../kernel/effect.ts';
import type { ClientId, Hex, ReplicaId, Slot } from '../../kernel/ids.ts';
import {
  applyMemberChange,
  canVote,
  changeIn,
  historyAfter,
  isChange,
  type Members,
  membersAt,
  newest,
} from '../../kernel/members.ts';
import type { Reply } from '../../kernel/message.ts';
import type { ClientEvent } from '../../kernel/trace.ts';

/** Immutable. */
export interface Membership {
  readonly history: readonly Electorate[];
  /** The highest slot that an honest replica has executed. */
  readonly decided: Slot;
  /** The changes that clients were handed, and that are not decided. */
  readonly asked: readonly Hex[];
  /** By client: the members in the last reply that it accepted. Absent: it trusts the first ones. */
  readonly trusted: Readonly<Record<ClientId, Members>>;
}

export function afterCommit(
  before: Membership,
  { slot, execute }: Commit,
  cluster: ClusterRules,
): Membership {
  if (slot <= before.decided || cluster.members === undefined) return before;
  let { history, asked } = before;
  for (const { operation } of execute.filter((request) => isChange(request.operation))) {
    const next = historyAfter(history, operation, slot + cluster.members.delay);
    if (next !== history) history = [...history, createElectorate(cluster, newest(next))];
    if (asked.includes(operation)) asked = asked.toSpliced(asked.indexOf(operation), 1);
  }
  return { ...before, history, asked, decided: slot };
}

export function afterAsking(before: Membership, operation: Hex): Membership {
  return isChange(operation) ? { ...before, asked: [...before.asked, operation] } : before;
}

export function afterReply(before: Membership, { client, action }: ClientEvent): Membership {
  if (action.kind !== 'received' || action.accepted === null) return before;
  const { members } = action.envelope.message as Reply; // a client accepts well-formed replies only
  return members === undefined ? before : { ...before, trusted: { ...before.trusted, [client]: members } };
}

/** Who decides the next slot. */
export function membersNow({ history, decided }: Membership): Electorate {
  return membersAt(history, decided + 1);
}

/** The members by whose weights a client counts replies. */
export function trustedBy(
  { history, trusted }: Membership,
  client: ClientId,
  cluster: ClusterRules,
): Electorate {
  const learnt = trusted[client];
  return learnt === undefined ? membersAt(history, 0) : createElectorate(cluster, learnt);
}

/** What the world knows about the members and about the progress of each replica. */
interface Progress {
  readonly membership: Membership;
  readonly cluster: ClusterRules;
  executedSlot(replica: ReplicaId): Slot;
}

/** The first slot that none of these replicas has executed. */
export function nextSlotOf(group: readonly ReplicaId[], { executedSlot }: Progress): Slot {
  return 1 + Math.max(0, ...group.map(executedSlot));
}

/** All members whose quorum these replicas may need from now on. */
export function membersNeededBy(group: readonly ReplicaId[], world: Progress): readonly Electorate[] {
  const { cluster } = world;
  const { history, asked, decided } = world.membership;
  const slot = nextSlotOf(group, world);
  const early = cluster.members?.delay === 0 ? asked : [];
  const undecided = early.map((operation) =>
    applyMemberChange(newest(history), changeIn(operation), decided + 1),
  );
  return [
    ...history.slice(history.indexOf(membersAt(history, slot))),
    ...undecided.filter(canVote).map((members) => createElectorate(cluster, members)),
  ];
}

/**
 * Where members lead as often as their weights say: in about this many turns, each member of a group's
 * heaviest quorum leads once. It is 0 for other protocols.
 */
export function leaderCycleOf(groups: readonly (readonly ReplicaId[])[], world: Progress): number {
  if (world.cluster.members?.weighted !== true) return 0;
  const cycles = groups.flatMap((group) =>
    membersNeededBy(group, world).map((members) => cycleAmong(members, group)),
  );
  return Math.max(0, ...cycles);
}

function cycleAmong({ weights, total, quorum }: Electorate, group: readonly ReplicaId[]): number {
  const descending = group.map((id) => weights[id] ?? 0).sort((a, b) => b - a);
  let votes = 0;
  for (const weight of descending) {
    votes += weight;
    if (votes >= quorum) return Math.ceil(total / weight);
  }
  return 0;
}
