/**
 * Draws short random scenarios in which members and weights change amid crashes, partitions, losses and lies.
 * Where replicas may lie, the faulty ones have at most f votes before and after every change. Colluders
 * have more than f, and less than a quorum.
 */
import { type ClusterRules, createElectorate } from '../../../core/kernel/cluster.ts';
import {
  applyMemberChange,
  areEqual,
  type Members,
  membersWith,
  type WeightChange,
  weightOf,
} from '../../../core/kernel/members.ts';
import { resolveScenario } from '../../../core/scenario/resolve.ts';
import type { KnownProtocol, Scenario, ScenarioCommand } from '../../../core/scenario/types.ts';
import { type DrawOptions, drawOptions, drawWorkload } from './draw.ts';
import { drawOutage, drawPartition, endOfLoss, payment } from './draw-faults.ts';
import { drawCollusion, drawLie } from './draw-lies.ts';
import { createRng, type Rng } from './rng.ts';

export interface MembersSetting {
  readonly rng: Rng;
  readonly cluster: ClusterRules;
  readonly replicas: number;
  readonly faulty: readonly number[];
  readonly colluders: boolean;
}

interface Setting extends MembersSetting {
  readonly clients: number;
}

/** Every disturbance ends by this time, in ms. */
const calmMs = 1200;

/** The same seed always gives the same scenario. The protocol must be one whose members can change. */
export function drawMembersScenario(seed: number, options: DrawOptions, known: KnownProtocol): Scenario {
  const { protocol, liars, colluders = false } = options;
  const rng = createRng(seed);
  const replicas = rng.whole('size', 4, 6);
  const clients = rng.whole('clients', 2, 3);
  const faulty = rng.shuffled('faulty', replicas).slice(0, rng.whole('faults', 1, replicas >> 1));
  const setting = { rng, cluster: known.cluster, replicas, clients, faulty, colluders };
  const first = drawFirst(setting);
  const min = rng.whole('delay', 1, 20);
  const lossRate = rng.chance('lossy', 0.25) ? rng.whole('loss', 1, 20) / 100 : 0;
  const duplicateRate = rng.chance('duplicating', 0.2) ? rng.whole('duplicates', 1, 20) / 100 : 0;
  const commands = [
    ...drawFaults(setting, liars, known),
    ...(rng.chance('partitioned', 0.4) ? drawPartition(rng, replicas, calmMs) : []),
    ...(lossRate > 0 ? endOfLoss(rng, replicas, clients, calmMs) : []),
    ...drawChanges(setting, first),
  ].sort((a, b) => a.atMs - b.atMs);
  const scenario = resolveScenario({
    version: 1,
    id: `swarm-${protocol}-${seed}-members${colluders ? '-colluders' : liars ? '-liars' : ''}`,
    title: `Drawn from seed ${seed}`,
    story: [],
    seed,
    protocol: {
      id: protocol,
      replicas,
      ...(!areEqual(first) && { weights: [...first.weights] }),
      bugs: [],
      options: drawOptions(rng),
    },
    network: { delayMs: { min, max: min + rng.whole('jitter', 0, 40) }, lossRate, duplicateRate, links: [] },
    workload: { ...drawWorkload(rng, clients), count: rng.whole('few-requests', 2, 4) },
    commands: [],
    until: { quiet: true, ms: 60_000, ...(colluders && { violated: 'agreement' }) },
    expect: { verdicts: {} },
  });
  return { ...scenario, commands };
}

function drawFaults(setting: Setting, liars: boolean, known: KnownProtocol): readonly ScenarioCommand[] {
  const { rng, replicas, clients, faulty, colluders } = setting;
  if (colluders) return drawCollusion(rng, faulty, { replicas, known, calmMs });
  const lying = liars ? rng.whole('liars', 1, faulty.length) : 0;
  return faulty.flatMap((replica, i) => {
    const lie = i < lying ? drawLie(rng, { replica, replicas, clients, known, calmMs: calmMs / 4 }) : null;
    return lie ?? drawOutage(rng, replica, known, calmMs);
  });
}

export function isAllowed({ cluster, faulty, colluders }: MembersSetting, members: Members): boolean {
  // Crashed replicas recover, so any number of them may be members.
  if (members.total === 0 || cluster.model === 'crash') return members.total > 0;
  const { faults, quorum } = createElectorate(cluster, members);
  const votes = weightOf(members, faulty);
  return colluders ? votes > faults && votes < quorum : votes <= faults;
}

function drawWeight({ rng, cluster }: MembersSetting): number {
  return rng.chance('outside', 0.25) ? 0 : rng.whole('weight', 1, cluster.members?.weighted ? 6 : 1);
}

/** Draws until the result is allowed. */
function drawUntil<T>(draw: () => T, isGood: (drawn: T) => boolean): T {
  for (let attempt = 0; attempt < 10_000; attempt++) {
    const drawn = draw();
    if (isGood(drawn)) return drawn;
  }
  throw new Error('expected allowed weights within 10,000 draws, found none');
}

/** The first faulty replica begins as a member. Some runs begin without weights. */
export function drawFirst(setting: MembersSetting): Members {
  const equal = membersWith(new Array<number>(setting.replicas).fill(1));
  if (setting.rng.chance('equal', 0.3) && isAllowed(setting, equal)) return equal;
  return drawUntil(
    () => membersWith(Array.from({ length: setting.replicas }, () => drawWeight(setting))),
    (members) => isAllowed(setting, members) && weightOf(members, setting.faulty.slice(0, 1)) > 0,
  );
}

export function drawChange(setting: MembersSetting, members: Members): WeightChange {
  const { rng, cluster, replicas } = setting;
  const some = () =>
    rng
      .shuffled('changed', replicas)
      .slice(0, rng.whole('change-size', 1, cluster.members?.weighted ? 3 : 1));
  return drawUntil(
    () => some().map((replica) => ({ replica, weight: drawWeight(setting) })),
    (change) =>
      change.every(({ replica, weight }) => weight !== members.weights[replica]) &&
      isAllowed(setting, applyMemberChange(members, change)),
  );
}

/**
 * Where replicas may lie, one client asks for all changes: in another order they could give the liars more
 * than f. Payments follow the last change, so that its members decide a slot and a liar has two values.
 */
function drawChanges(setting: Setting, first: Members): readonly ScenarioCommand[] {
  const { rng, cluster, clients } = setting;
  const commands: ScenarioCommand[] = [];
  const onlyCrashes = cluster.model === 'crash';
  let [members, atMs] = [first, 0];
  for (let left = rng.whole('changes', 1, onlyCrashes ? 5 : 3); left > 0; left--) {
    const set = drawChange(setting, members);
    members = applyMemberChange(members, set);
    atMs += rng.whole('change', 0, calmMs / 4);
    commands.push({
      atMs,
      do: 'members',
      set,
      client: onlyCrashes ? rng.whole('asker', 0, clients - 1) : 0,
    });
  }
  return [
    ...commands,
    ...[0, 1, 0, 1].map((client) => ({ atMs, do: 'submit', row: payment, client }) as const),
  ];
}
