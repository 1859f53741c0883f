/**
 * Finds the faults that leave no connected quorum. It starts with all of them, and clears each one without
 * which there would still be no quorum. So a fault that the protocol tolerates is not blamed for another one.
 */

import type { Endpoint, ReplicaId } from '../../kernel/ids.ts';
import { isMember, weightOf } from '../../kernel/members.ts';
import { canAnswer } from '../../sim/properties/liveness-conditions.ts';
import { everyone, linkedGroups, type ReplicaGroup } from '../../sim/world/connected.ts';
import { membersNeededBy } from '../../sim/world/membership.ts';
import { hitsLink } from '../../sim/world/rule-hits.ts';
import type { TraceWorld } from '../../sim/world/trace-world.ts';
import type { StallContext } from './context.ts';
import {
  classifyLink,
  type FaultSet,
  type Link,
  linksBetween,
  linksFromTo,
  mergeFaults,
  workingReplicas,
} from './faults.ts';
import { neededHits } from './rules.ts';

/** Empty if a quorum is connected in spite of all faults. */
export function faultsAgainstQuorum(moment: StallContext): readonly FaultSet[] {
  let blamed = listFaults(moment);
  if (blamed.length === 0 || hasQuorum(blamed, moment)) return [];
  for (const fault of blamed.toReversed()) {
    const others = blamed.filter((other) => other !== fault);
    if (!hasQuorum(others, moment)) blamed = others;
  }
  // The links of a replica that takes no part keep nothing back.
  const absent = everyone(moment.world).filter(
    (id) => !moment.world.isUp(id) || mergeFaults(blamed).replicas.includes(id),
  );
  const isUsed = (link: Link): boolean => !absent.some((id) => link.includes(id));
  return blamed.map((fault) => ({ ...fault, links: fault.links?.filter(isUsed) ?? [] }));
}

/**
 * The damaged replicas and the absent ones, if the rest are no quorum. A damaged replica still votes, so it
 * is blamed only when the wait is too long, or when nobody has a state to give to the others.
 */
export function damageAgainstQuorum({ wait, world }: StallContext): readonly FaultSet[] {
  const { damaged, badDisks = [] } = world.faultsNow();
  const working = workingReplicas(world);
  const sound = working.filter((id) => !damaged.includes(id));
  if (sound.length === working.length || isQuorum(sound, world)) return [];
  const isStuck = wait.limit === 'passed' || working.every((id) => badDisks.includes(id));
  return isStuck ? [{ replicas: everyone(world).filter((id) => !sound.includes(id)) }] : [];
}

/** Those that surely keep messages back come first. A liar may vote, and a lossy link may deliver. */
function listFaults(moment: StallContext): readonly FaultSet[] {
  const { config, wait, world } = moment;
  const [all, working] = [everyone(world), workingReplicas(world)];
  const up = all.filter(world.isUp);
  const sides = [linksFromTo(up, up), linksBetween(wait.client ? [wait.client] : [], up)];
  const linksThatAre = (kind: ReturnType<typeof classifyLink>): readonly FaultSet[] =>
    sides.map((links) => ({ links: links.filter((link) => classifyLink(link, world) === kind) }));
  const longDelay = wait.limit === 'slow' ? world.measuredDelay() / 2 : config.options.requestTimeout;
  const hits = neededHits(moment).filter(({ rule: { by } }) => by === undefined || by > longDelay);
  // A reply that was sent shows that the replicas had all that they needed.
  const ofClient = hits.filter(({ direction }) => direction !== 'between-replicas');
  // Replicas without a vote are blamed only if they are needed as relays, or by a client that trusts them.
  const needed = membersNeededBy(working, world);
  const hasVote = (id: ReplicaId): boolean => needed.some((members) => isMember(members, id));
  const separateNonMembers = (replicas: ReplicaGroup): readonly FaultSet[] => [
    { replicas: replicas.filter(hasVote) },
    { replicas: replicas.filter((id) => !hasVote(id)) },
  ];
  const faults: readonly FaultSet[] = [
    ...separateNonMembers(all.filter((id) => !world.isUp(id))),
    ...linksThatAre('cut'),
    ...[...new Set([...ofClient, ...hits])].map((hit) => ({ hits: [hit] })),
    ...linksThatAre('dropped'),
    ...separateNonMembers(up.filter((id) => !working.includes(id))),
    ...linksThatAre('lossy'),
    ...separateNonMembers(working.filter((id) => !world.isCorrect(id))),
  ];
  return faults.filter((fault) => (fault.replicas ?? fault.links ?? fault.hits)?.length);
}

/** True if enough replicas would be connected, were these the only faults. */
function hasQuorum(faults: readonly FaultSet[], { wait, world }: StallContext): boolean {
  const { replicas, links, hits } = mergeFaults(faults);
  const bad = new Set(links.map((link) => link.join()));
  const isUp = (end: Endpoint): boolean => typeof end !== 'number' || world.isUp(end);
  const isCutOff = (from: Endpoint, to: Endpoint): boolean => {
    if (!world.isOpenLink(from, to) && !world.isCutOff(from, to))
      return world.downRelays(from, to).some((id) => replicas.includes(id));
    if (isUp(from) && isUp(to)) return bad.has(`${from},${to}`);
    return bad.size > 0 && classifyLink([from, to], world) !== null;
  };
  const isGoodLink = (from: Endpoint, to: Endpoint): boolean =>
    !isCutOff(from, to) && !hits.some((hit) => hitsLink(hit, from, to));
  const left = everyone(world).filter((id) => !replicas.includes(id));
  const groups = linkedGroups(left, (a, b) => isGoodLink(a, b) && isGoodLink(b, a), wait.client);
  // Miners need no quorum, but each of them has to hear the blocks of the others.
  if (world.cluster.work !== undefined && linksFromTo(left, left).some((link) => !isGoodLink(...link)))
    return false;
  // Without a client, it is a certain replica that has to decide.
  const waiter = wait.client === undefined ? wait.replicas.find((id) => left.includes(id)) : undefined;
  return groups.some(
    (group) =>
      (waiter === undefined || group.includes(waiter)) &&
      isQuorum(group, world) &&
      canAnswer(world, group, wait.client),
  );
}

function isQuorum(group: ReplicaGroup, world: TraceWorld): boolean {
  return membersNeededBy(group, world).every(
    (members) =>
      weightOf(members, group) >= (world.cluster.enough?.(members.total, members.faults) ?? members.quorum),
  );
}
