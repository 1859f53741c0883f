/**
 * Draws random scenarios for the swarm. Sizes, delays, losses, crashes, partitions and lies differ from seed
 * to seed. Unless colluders or every fault are asked for, the protocol tolerates what is drawn, so safety
 * must hold. Every disturbance of the network ends, so every request must be answered.
 */

import { hasReliableLinks, plainSpec } from '../../../core/kernel/spec.ts';
import { resolveScenario } from '../../../core/scenario/resolve.ts';
import type { DelayMs, KnownProtocol, Scenario, ScenarioCommand } from '../../../core/scenario/types.ts';
import { withSpec } from './draw-assumed.ts';
import {
  drawCombined,
  drawEveryFault,
  drawOutage,
  drawPartition,
  endOfLoss,
  type FaultSetting,
  payment,
} from './draw-faults.ts';
import { drawCollusion, drawLie } from './draw-lies.ts';
import { createRng, type Rng } from './rng.ts';

export interface DrawOptions {
  readonly protocol: string;
  /** Whether some of the faulty replicas lie, or one in a protocol for crashes. Otherwise they only crash. */
  readonly liars: boolean;
  /** f + 1 replicas lie together, one more than the protocol tolerates. */
  readonly colluders?: boolean;
  /** Faults of every kind, also those that the protocol does not tolerate. It replaces the two above. */
  readonly everyFault?: boolean;
  /** Most runs have few replicas, few requests and early faults. Not together with `everyFault`. */
  readonly small?: boolean;
  /** Messages are very slow until a GST, which comes after the last loss and the last cut. */
  readonly gst?: boolean;
  /** Adds standing rules, a slow group of links, and further lies for each liar. */
  readonly combined?: boolean;
}

/** Every disturbance of a large run ends by this time, in ms. */
const calmMs = 4000;

/** One run in this many keeps its full size among the small ones, because a mistake may need it. */
const largeEvery = 50;
const smallCalmMs = 2500;

/** The same seed always gives the same scenario, and it is always valid. */
export function drawScenario(seed: number, options: DrawOptions, known: KnownProtocol): Scenario {
  const { protocol, liars, colluders = false, everyFault = false } = options;
  const rng = createRng(seed);
  const isSmall = options.small === true && !rng.chance('large', 1 / largeEvery);
  const { least, isFixed } = known.cluster;
  const replicas = isFixed
    ? least
    : rng.whole('size', least, isSmall ? least + rng.pick('more', [0, 0, 3]) : 10);
  const clients = rng.whole('clients', 1, 3);
  const min = rng.whole('delay', 1, 20);
  const isTimely = known.cluster.timely === true;
  const mayLose = everyFault || !isTimely;
  const isLossy = everyFault || (mayLose && !hasReliableLinks(known.spec ?? plainSpec));
  const lossRate = isLossy && rng.chance('lossy', 0.5) ? rng.whole('loss', 1, 20) / 100 : 0;
  const duplicateRate = rng.chance('duplicating', 0.4) ? rng.whole('duplicates', 1, 20) / 100 : 0;
  // A protocol that counts on a timely network decides slowly, so only a long disturbance reaches a decision.
  const usualMs = isSmall ? smallCalmMs : calmMs;
  const setting = { replicas, clients, known, calmMs: everyFault && isTimely ? 10 * usualMs : usualMs };
  const faults = [
    ...(everyFault ? drawEveryFault(rng, setting) : drawFaults(rng, options, setting)),
    ...(mayLose && rng.chance('partitioned', isSmall ? 0.8 : 0.4)
      ? drawPartition(rng, replicas, setting.calmMs)
      : []),
    ...(lossRate > 0 ? endOfLoss(rng, replicas, clients, setting.calmMs) : []),
  ];
  const kind = everyFault ? '-every-fault' : colluders ? '-colluders' : liars ? '-liars' : '';
  // These runs go on after other verdicts are violated.
  const violated = everyFault ? 'progress' : colluders ? 'agreement' : null;
  const delayMs = { min, max: min + rng.whole('jitter', 0, 40) };
  const delays = options.gst ? drawGst(rng, delayMs, setting.calmMs) : { delayMs };
  const added = options.combined ? drawCombined(rng, faults, setting, delays.delayMs) : [];
  const commands = [...faults, ...added].sort((a, b) => a.atMs - b.atMs);
  const shape = `${options.gst ? '-gst' : ''}${options.combined ? '-combined' : ''}`;
  const isSlow = known.cluster.slow === true;
  const scenario = resolveScenario({
    version: 1,
    id: `swarm-${protocol}-${seed}${kind}${isSmall ? '-small' : ''}${shape}`,
    title: `Drawn from seed ${seed}`,
    story: [],
    seed,
    protocol: { id: protocol, replicas, bugs: [], options: drawOptions(rng) },
    network: { ...delays, lossRate, duplicateRate, links: [] },
    workload: isSmall
      ? drawFewRequests(rng, clients)
      : {
          ...drawWorkload(rng, clients),
          ...((everyFault || isSlow) && spreadOver(rng, setting.calmMs, isSlow)),
        },
    commands: [],
    until: { quiet: true, ms: lastMsOf(known), ...(violated !== null && { violated }) },
    expect: { verdicts: {} },
  });
  return withSpec(rng, { ...scenario, commands }, known, !everyFault && !colluders);
}

/** The usual longest delay becomes Δ. Before GST, a message can take several timeouts. */
function drawGst(rng: Rng, { min, max }: DelayMs, earliestMs: number) {
  const gst = { atMs: rng.whole('gst', earliestMs, earliestMs + 1000), deltaMs: max };
  return { delayMs: { min, max: rng.whole('delay-before-gst', max, 2000) }, gst };
}

/** At most f replicas crash or lie, or f + 1 collude. */
function drawFaults(
  rng: Rng,
  { liars, colluders = false }: DrawOptions,
  setting: FaultSetting,
): readonly ScenarioCommand[] {
  const { replicas, known } = setting;
  const max = known.cluster.faultsOf(replicas);
  if (colluders) return drawCollusion(rng, conspiracy(rng, replicas, max + 1), setting);
  const faulty = rng.shuffled('faulty', replicas).slice(0, rng.whole('faults', liars ? 1 : 0, max));
  const maxLiars = known.cluster.model === 'crash' ? 1 : faulty.length;
  const lying = liars ? rng.whole('liars', Math.min(1, faulty.length), maxLiars) : 0;
  return faulty.flatMap((replica, i) => {
    const lie = i < lying ? drawLie(rng, { ...setting, replica }) : null;
    return lie ?? drawOutage(rng, replica, known, setting.calmMs);
  });
}

/** A few requests, which come while the faults last. */
function spreadOver(rng: Rng, endMs: number, isSlow: boolean): Record<'count' | 'everyMs', number> {
  const count = rng.whole('few-requests', 3, isSlow ? 4 : 16);
  return { count, everyMs: rng.whole('spread', 0, Math.floor(endMs / count)) };
}

/** Three accounts pay each other in a circle, so that each client has requests. */
function drawFewRequests(rng: Rng, clients: number) {
  const count = rng.whole('few-requests', 3, 8);
  const commands = Array.from({ length: count }, (_, i) => ({
    ...payment,
    account: 1 + (i % 3),
    to: 1 + ((i + 1) % 3),
  }));
  const everyMs = rng.whole('spread', 0, Math.floor((smallCalmMs * clients) / count));
  return { commands, opening: openingBalances(3), clients, everyMs };
}

/** A protocol that may stall is not waited for long after the last disturbance. */
function lastMsOf({ mayStall, cluster, spec }: KnownProtocol): number {
  if (spec?.solves === 'broadcast' && spec.values === null) return 6_000;
  if (cluster.timely === true) return 3_600_000;
  return mayStall === true ? 6_000 : 300_000;
}

/** This many replicas, one of them the primary of view 0. */
function conspiracy(rng: Rng, replicas: number, size: number): readonly number[] {
  const others = rng.shuffled('conspiracy', replicas).filter((id) => id !== 0);
  return [0, ...others.slice(0, size - 1)].sort((a, b) => a - b);
}

export function drawOptions(rng: Rng) {
  return {
    checkpointInterval: rng.whole('checkpoint', 2, 6),
    requestTimeoutMs: rng.whole('timeout', 200, 600),
    clientRetryMs: rng.whole('retry', 200, 500),
    authenticator: 'simulated' as const,
    tentative: rng.chance('tentative', 0.3),
  };
}

export function openingBalances(accounts: number) {
  return Array.from(
    { length: accounts },
    (_, i) => ({ account: i + 1, asset: 'USD', amount: '500' }) as const,
  );
}

export function drawWorkload(rng: Rng, clients: number) {
  const everyMs = rng.whole('pace', 0, 100);
  return {
    commands: [],
    opening: openingBalances(10),
    clients,
    everyMs,
    count: rng.whole('requests', 5, 60),
  };
}
