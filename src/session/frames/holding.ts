/**
 * A message is held by giving it the longest delay that a file allows, and released by delivering it. A
 * partition that holds messages is a pair of such rules, one for each direction.
 */
import { HOLD_TIME, type StandingRule } from '../../core/kernel/commands/standing-rules.ts';
import type { Endpoint, ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { Picture } from './picture.ts';

export const HOLD_MS: number = HOLD_TIME / 1000;

/** True if the message is still so far from its arrival that it can only be a held one. */
export function isHeldBack({ dueAt }: { readonly dueAt: TimeUs }, now: TimeUs): boolean {
  return dueAt - now > HOLD_TIME / 2;
}

type Groups = readonly [readonly ReplicaId[], readonly ReplicaId[]];

/** The two sides of the partition that these rules make. Null if they make none. */
export function findHoldingPartition(rules: readonly StandingRule[], replicas: number): Groups | null {
  const holding = rules.flatMap(({ pattern: { type, view, from, to }, by }) =>
    by === HOLD_TIME && (type ?? view) === undefined && areReplicas(from) && areReplicas(to)
      ? { from, to }
      : [],
  );
  const rule = holding.find(
    ({ from, to }) =>
      new Set([...from, ...to]).size === replicas &&
      from.length + to.length === replicas &&
      holding.some((back) => back.from.join() === to.join() && back.to.join() === from.join()),
  );
  return rule === undefined ? null : [rule.from, rule.to];
}

function areReplicas(ends: readonly Endpoint[] | undefined): ends is readonly ReplicaId[] {
  return ends?.every((end) => typeof end === 'number') === true;
}

/** The patterns of the two rules of such a partition. */
export function listDirections([one, other]: Groups): readonly Record<'from' | 'to', readonly ReplicaId[]>[] {
  return [
    { from: one, to: other },
    { from: other, to: one },
  ];
}

/** Such a partition is drawn and healed like any other. */
export function withHoldingPartition(picture: Picture): Picture {
  if (picture.rules === undefined || picture.groups.length > 0) return picture;
  const groups = findHoldingPartition(picture.rules, picture.replicas.length);
  return groups === null ? picture : { ...picture, groups };
}
