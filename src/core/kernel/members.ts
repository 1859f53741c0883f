/**
 * Members and their voting weights. A run has n replicas, and those with a weight above 0 are its members.
 * The others follow the decisions without a vote. A change of weights is a request that the replicas order
 * like any other, so they agree on the members of every slot.
 */
import { hasOnly, isCount, isRecord } from './form.ts';
import type { Hex, ReplicaId, Slot } from './ids.ts';
import { limits } from './limits.ts';
import type { ProtocolOptions } from './options.ts';

/** Who votes, and with which weight. */
export interface Members {
  /** The first slot that they decide; 0 for the members with which the run begins. */
  readonly from: Slot;
  /** By replica. */
  readonly weights: readonly number[];
  /** The sum of the weights. It takes the place of n in every threshold. */
  readonly total: number;
}

/** Something whose votes may have weights. */
export interface Weighed {
  /** By replica. Absent: 1 for each. */
  readonly weights?: readonly number[];
}

/** Members that follow each other, oldest first. Never empty. */
export type MemberHistory = readonly Members[];

/** New weights of some replicas. Weight 0 removes a member. */
export type WeightChange = readonly { readonly replica: ReplicaId; readonly weight: number }[];

export function membersWith(weights: readonly number[], from: Slot = 0): Members {
  return { from, weights, total: weights.reduce((sum, weight) => sum + weight, 0) };
}

/** Unless the run names weights, every replica has one vote. */
export function firstMembers(run: {
  readonly replicas: number;
  readonly options: Pick<ProtocolOptions, 'weights'>;
}): Members {
  return membersWith(run.options.weights ?? new Array<number>(run.replicas).fill(1));
}

/** The members that decide a slot. */
export function membersAt<M extends Members>(history: readonly M[], slot: Slot): M {
  let at = history.length - 1;
  while (at > 0 && (history[at] as M).from > slot) at--;
  return history[at] as M; // a history is never empty
}

/** The last members of a history, even if their first slot has not begun. */
export function newest<M extends Members>(history: readonly M[]): M {
  return history.at(-1) as M; // a history is never empty
}

/** The weight of these distinct replicas together. Without weights, each has one vote. */
export function weightOf({ weights }: Weighed, replicas: readonly ReplicaId[]): number {
  if (weights === undefined) return replicas.length;
  return replicas.reduce((sum, replica) => sum + (weights[replica] ?? 0), 0);
}

/** Splits replicas into two sides. With an odd number, the first side is larger. */
export function splitInHalves(replicas: readonly ReplicaId[]): Record<'a' | 'b', ReplicaId[]> {
  const half = Math.ceil(replicas.length / 2);
  return { a: replicas.slice(0, half), b: replicas.slice(half) };
}

/** True if the replica has a vote. */
export function isMember({ weights }: Members, replica: ReplicaId): boolean {
  return (weights[replica] ?? 0) > 0;
}

/** True if every replica has one vote, so that weights need no mention. */
export function areEqual({ weights }: Pick<Members, 'weights'>): boolean {
  return weights.every((weight) => weight === 1);
}

/** The weights for the page. They are left out while every replica has always had one vote. */
export function weighed(members: Members): Weighed {
  return members.from === 0 && areEqual(members) ? {} : { weights: members.weights };
}

export function applyMemberChange({ weights }: Members, change: WeightChange, from?: Slot): Members {
  const next = weights.map((old, id) => change.find(({ replica }) => replica === id)?.weight ?? old);
  return membersWith(next, from);
}

/** True if somebody votes, and every sum of these weights is exact. */
export function canVote({ total }: Members): boolean {
  return total > 0 && Number.isSafeInteger(total);
}

/** The history after an ordered operation. A change has no effect if its members could not vote. */
export function historyAfter(history: MemberHistory, operation: Hex, from: Slot): MemberHistory {
  if (!isChange(operation)) return history;
  const next = applyMemberChange(newest(history), changeIn(operation), from);
  return canVote(next) ? [...history, next] : history;
}

/** The members once these operations are ordered too. */
export function membersAfter(history: MemberHistory, operations: readonly Hex[]): Members {
  return newest(operations.reduce((all, operation) => historyAfter(all, operation, 0), history));
}

/** "members" in ASCII. A change begins with these bytes, and they are its whole receipt. */
export const changeTag: Hex = '6d656d62657273';

/** True if a request's operation changes the members. */
export function isChange(operation: Hex): boolean {
  return operation.startsWith(changeTag);
}

/** In the byte of a replica, this bit says that its weight takes seven bytes. */
const wide = 0x80;

/** After the tag, each replica takes one byte and its weight three, or seven if it needs more. */
export function changeOperation(change: WeightChange): Hex {
  const hex = (value: number, digits: number) => value.toString(16).padStart(digits, '0');
  const entries = change.map(({ replica, weight }) =>
    weight <= 0xff_ffff ? hex(replica, 2) + hex(weight, 6) : hex(wide + replica, 2) + hex(weight, 14),
  );
  return changeTag + entries.join('');
}

/** The new weights that a change asks for. */
export function changeIn(operation: Hex): WeightChange {
  return (operation.slice(changeTag.length).match(/[0-7].{7}|.{16}/g) ?? []).map((entry) => ({
    replica: Number.parseInt(entry.slice(0, 2), 16) % wide,
    weight: Number.parseInt(entry.slice(2), 16),
  }));
}

/** True if a reply has this many fields, and perhaps well-formed `members` besides. */
export function hasOnlyWithMembers(reply: Readonly<Record<string, unknown>>, fields: number): boolean {
  const { members } = reply;
  if (members === undefined) return hasOnly(reply, fields);
  if (!hasOnly(reply, fields + 1) || !isRecord(members) || !hasOnly(members, 3)) return false;
  const { from, weights, total } = members;
  const isList = Array.isArray(weights) && weights.length <= limits.maxReplicas && weights.every(isCount);
  return isList && isCount(from) && total === membersWith(weights).total && canVote(membersWith(weights));
}

export function isWeighted({ weights = [] }: Weighed): boolean {
  return weights.some((weight) => weight > 1);
}
