/** Judges whether the replicas could serve a further request, with the faults that they have now. */
import type { Assembly } from '../../assembly/assemble.ts';
import { coversLink } from '../../core/kernel/commands/standing-rules.ts';
import type { Endpoint, ReplicaId } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import { weightOf } from '../../core/kernel/members.ts';
import { summariseFaults } from '../../core/kernel/verdicts/tolerance.ts';
import { hasChangedRules } from '../../core/run/changed-thresholds.ts';
import { everyone, isJoined, linkedGroups } from '../../core/sim/world/connected.ts';
import { membersNow } from '../../core/sim/world/membership.ts';
import type { TraceWorld } from '../../core/sim/world/trace-world.ts';
import type { NextRequest } from '../frames/outcome.ts';
import { findQuorum, needsQuorum } from '../verdicts/obstacle.ts';

export function judgeNextRequest(assembly: Assembly): NextRequest {
  const { engine, manifest } = assembly;
  const { world } = engine.state.monitor;
  if (manifest.spec?.values) return { kind: 'ready' };
  if (lacksQuorum(assembly) || !everyone(world).some(world.isUp)) return { kind: 'no-quorum' };
  const members = membersNow(world.membership);
  const { broken } = summariseFaults(manifest, members, world.faultsNow()).liveness;
  if (broken.some(({ kind }) => kind === 'count')) return { kind: 'unsure' };
  if (!needsQuorum(world)) return { kind: 'ready' };

  const areLinked = (a: Endpoint, b: ReplicaId): boolean =>
    isJoined(world, a, b) && !isBlocked(assembly, a, b) && !isBlocked(assembly, b, a);
  const ready = everyone(world).filter((id) => world.isCorrect(id) && world.isUp(id));
  const groups = linkedGroups(ready, areLinked);
  const [best = []] = groups.sort((a, b) => weightOf(members, b) - weightOf(members, a));
  if (weightOf(members, best) < members.quorum) return { kind: 'unsure' };
  const leader = findTrustedLeader(assembly, best);
  if (leader === undefined) return { kind: 'ready' };
  const followers = best.filter((id) => id === leader || areLinked(id, leader));
  const canLead = world.isUp(leader) && weightOf(members, followers) >= members.quorum;
  return canLead ? { kind: 'ready' } : { kind: 'needs-leader', leader };
}

/** Verdicts know a standing rule only by the messages that it has caught, but the next ones count here. */
function isBlocked({ engine, plan }: Assembly, from: Endpoint, to: Endpoint): boolean {
  const { rules, monitor } = engine.state;
  return rules.some(({ pattern, by }) => {
    const isHarmful = by === undefined || monitor.world.isTooSlow(by + plan.network.delay.max);
    return isHarmful && pattern.view === undefined && coversLink(pattern, from, to);
  });
}

/** With a changed rule, a decision may need fewer votes. */
export function lacksQuorum(assembly: Assembly): boolean {
  const { world } = assembly.engine.state.monitor;
  return !hasChangedRules(assembly) && needsQuorum(world) && findQuorum(world) === null;
}

export function isSplit(world: TraceWorld): boolean {
  const running = everyone(world).filter(world.isUp);
  return running.some((one) => running.some((other) => one !== other && !world.isOpenLink(one, other)));
}

/** The replica that most of this group take for their leader. Undefined where leaders take turns anyway. */
function findTrustedLeader({ engine }: Assembly, group: readonly ReplicaId[]): ReplicaId | undefined {
  const { placeOf, glyphOf } = engine.setup;
  if (placeOf === undefined) return undefined;
  const named = group.flatMap((id) => glyphOf?.(id)?.leaders[0] ?? []);
  const camps = [...groupBy(named, (leader) => leader).values()];
  return camps.sort((a, b) => b.length - a.length)[0]?.[0];
}
