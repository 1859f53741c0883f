/** The faults of one moment, and how those that are to blame for a stall become its causes. */
import type { Endpoint, ReplicaId } from '../../kernel/ids.ts';
import type { BadLinks, Cause, FaultyReplicas } from '../../kernel/verdicts/stall.ts';
import type { Beyond } from '../../kernel/verdicts/tolerance.ts';
import { everyone, hasMissed, type ReplicaGroup } from '../../sim/world/connected.ts';
import { losesOnLink, type RuleHit } from '../../sim/world/rule-hits.ts';
import type { TraceWorld } from '../../sim/world/trace-world.ts';
import type { StallContext } from './context.ts';

export type Link = readonly [from: Endpoint, to: Endpoint];

/** Faulty replicas, bad links and rules that are blamed or cleared together. */
export interface FaultSet {
  readonly replicas?: ReplicaGroup;
  readonly links?: readonly Link[];
  readonly hits?: readonly RuleHit[];
}

export function mergeFaults(sets: readonly FaultSet[]): Required<FaultSet> {
  const links = sets.flatMap((set) => set.links ?? []);
  return {
    replicas: [...new Set(sets.flatMap(({ replicas = [] }) => replicas))].sort((a, b) => a - b),
    links: [...new Map(links.map((link) => [link.join(), link])).values()],
    hits: sets.flatMap(({ hits = [] }) => hits),
  };
}

export function toCauses(sets: readonly FaultSet[], moment: StallContext): readonly Cause[] {
  const { replicas, links, hits } = mergeFaults(sets);
  const rules = [...new Set(hits.map(({ rule }) => rule))].map((rule): Cause => ({ kind: 'rule', ...rule }));
  const relays = new Set(links.flatMap((link) => moment.world.downRelays(...link)));
  const faulty = everyone(moment.world).filter((id) => replicas.includes(id) || relays.has(id));
  return [...rules, ...faultyReplicas(faulty, moment), ...badLinks(links, moment.world)];
}

/** The replicas that are up, and take part as the protocol says. */
export function workingReplicas(world: TraceWorld): ReplicaGroup {
  return everyone(world).filter((id) => world.isUp(id) && !world.hasLied(id) && !hasMissed(world, id));
}

/** Each replica stands under the first kind that fits it. */
function faultyReplicas(replicas: ReplicaGroup, { world }: StallContext): readonly FaultyReplicas[] {
  const {
    down,
    lied,
    restarted = [],
    diskless,
    damaged,
    badDisks = [],
    wrongReplies = [],
  } = world.faultsNow();
  const kinds = [
    ['crashed', down.filter((id) => !world.isPaused(id))],
    ['paused', down],
    ['lied', lied],
    ['restarted', restarted],
    ['lost-disk', diskless],
    ['damaged', damaged],
  ] as const;
  const kindOf = (id: ReplicaId) => kinds.find(([, faulty]) => faulty.includes(id))?.[0];
  return kinds
    .map(([kind]) => ({ kind, replicas: replicas.filter((id) => kindOf(id) === kind) }))
    .filter((cause) => cause.replicas.length > 0)
    .map((cause): FaultyReplicas => {
      if (cause.kind !== 'damaged') return cause;
      if (cause.replicas.every((id) => badDisks.includes(id))) return { ...cause, disk: true };
      return cause.replicas.every((id) => wrongReplies.includes(id)) ? { ...cause, reply: true } : cause;
    });
}

function badLinks(links: readonly Link[], world: TraceWorld): readonly Cause[] {
  const faults = links.map((link) => classifyLink(link, world));
  const those = (kind: BadLinks['kind']) => links.filter((_, at) => faults[at] === kind);
  return (['cut', 'lossy', 'dropped'] as const).flatMap((kind) =>
    groupLinks(those(kind)).map((bundle) => ({
      kind,
      ...bundle,
      ...(kind === 'dropped' && findRelays(bundle, world)),
    })),
  );
}

/** The relays whose outage lost the messages on all these links, if that is how they were lost. */
function findRelays(
  { from, to }: Pick<BadLinks, 'from' | 'to'>,
  world: TraceWorld,
): Pick<BadLinks, 'relays'> {
  const byLink = linksFromTo(from, to).map((link) => findLoss(link, world)?.relays);
  if (byLink.includes(undefined)) return {};
  return { relays: everyone(world).filter((id) => byLink.flat().includes(id)) };
}

/** The first message that this link has lost, where the protocol relies on its links. */
export function findLoss([from, to]: Link, { conduct }: TraceWorld): Beyond | undefined {
  return conduct.lapses.find(
    ({ kind, replicas }) => kind === 'lost-message' && replicas[0] === from && replicas[1] === to,
  );
}

/**
 * What is wrong with a link, apart from rules. `relay`: only replicas that are down could pass a message on.
 */
export function classifyLink([from, to]: Link, world: TraceWorld): BadLinks['kind'] | 'relay' | null {
  if (!world.isOpenLink(from, to)) return world.isCutOff(from, to) ? 'cut' : 'relay';
  if (!world.isLossless(from, to)) return 'lossy';
  const wasLost = findLoss([from, to], world) !== undefined;
  return wasLost && !losesOnLink(world.ruleHits(), from, to) ? 'dropped' : null;
}

/** Senders with the same receivers make one bundle, and so do all links among some ends. */
function groupLinks(links: readonly Link[]): readonly Pick<BadLinks, 'from' | 'to'>[] {
  const receivers = new Map<Endpoint, Endpoint[]>();
  for (const [from, to] of links) receivers.set(from, [...(receivers.get(from) ?? []), to]);
  const ends = [...new Set([...receivers.keys(), ...links.map(([, to]) => to)])];
  if (ends.length > 2 && links.length === ends.length * (ends.length - 1)) return [{ from: ends, to: ends }];
  const bundles = new Map<string, Pick<BadLinks, 'from' | 'to'>>();
  for (const [from, to] of receivers)
    bundles.set(to.join(), { from: [...(bundles.get(to.join())?.from ?? []), from], to });
  return [...bundles.values()];
}

export function linksFromTo(senders: readonly Endpoint[], receivers: readonly Endpoint[]): readonly Link[] {
  return senders.flatMap((from) => receivers.filter((to) => to !== from).map((to): Link => [from, to]));
}

/** In both directions, those towards `some` first. */
export function linksBetween(some: readonly Endpoint[], all: readonly Endpoint[]): readonly Link[] {
  const others = all.filter((end) => !some.includes(end));
  return [...linksFromTo(others, some), ...linksFromTo(some, others)];
}
