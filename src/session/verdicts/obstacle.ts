/**
 * Tells a wait that will end by itself from one that is stuck, or that may be. A pending verdict does not
 * make this difference, but the page's indicator of liveness does.
 */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { weightOf } from '../../core/kernel/members.ts';
import { isLockStep } from '../../core/kernel/spec.ts';
import type { Verdict } from '../../core/kernel/verdicts/property.ts';
import type { Stall } from '../../core/kernel/verdicts/stall.ts';
import type { OpenWait } from '../../core/sim/properties/reason.ts';
import { everyone, type ReplicaGroup } from '../../core/sim/world/connected.ts';
import { membersNow } from '../../core/sim/world/membership.ts';
import type { TraceWorld } from '../../core/sim/world/trace-world.ts';

/** With the last two, the run may still make progress. */
export type Obstacle = 'no-quorum' | 'leader-cut-off' | 'rotation' | 'no-honest-quorum' | 'no-guarantee';

export interface PageVerdict extends Verdict {
  /** Only a pending verdict has one, and only if its wait is no ordinary one. */
  readonly obstacle?: Obstacle;
  /** Says that this violation is probably a mistake in Quorumscope. At most one verdict has it. */
  readonly mistake?: string;
}

/** @param hasAllRules false if a rule was changed, so that a decision may need fewer votes or leaders */
export function findObstacle(
  wait: OpenWait,
  { causes }: Stall,
  world: TraceWorld,
  hasAllRules: boolean,
): Obstacle | null {
  if (wait.goal === 'catch-up') return null;
  if (hasAllRules && needsQuorum(world)) {
    if (findQuorum(world) === null) return 'no-quorum';
    if (findQuorum(world, (id) => !world.hasLied(id)) === null) return 'no-honest-quorum';
  }
  if (causes.some(({ kind }) => kind === 'heartbeats')) return 'leader-cut-off';
  const isGuaranteed = wait.limit === 'ahead' || wait.unmet?.kind === 'one-replica';
  const hasLapsed = causes.some(({ kind }) =>
    ['full-queue', 'equal-timeouts', 'locks', 'threshold'].includes(kind),
  );
  if (!isGuaranteed || !world.isStable || hasLapsed) return 'no-guarantee';
  if (!causes.some(({ kind }) => kind === 'rotation')) return null;
  return hasAllRules ? 'rotation' : 'no-guarantee';
}

/** Miners and rounds in lock-step go on without a quorum, and an inactivity leak makes a smaller one. */
export function needsQuorum(world: TraceWorld): boolean {
  return world.cluster.work === undefined && !isLockStep(world.spec) && !world.faultsNow().hasLeaked;
}

/**
 * A connected group of running replicas that has a quorum. Any chain of links in either direction counts,
 * because replicas may pass votes on.
 */
export function findQuorum(world: TraceWorld, counts = (_: ReplicaId) => true): ReplicaGroup | null {
  const members = membersNow(world.membership);
  const left = new Set(everyone(world).filter((id) => world.isUp(id) && counts(id)));
  for (const first of left) {
    const group = [first];
    left.delete(first);
    // The loop also visits the replicas that it adds.
    for (const member of group)
      for (const other of left) {
        if (!world.isOpenLink(member, other) && !world.isOpenLink(other, member)) continue;
        left.delete(other);
        group.push(other);
      }
    if (weightOf(members, group) >= members.quorum) return group;
  }
  return null;
}
