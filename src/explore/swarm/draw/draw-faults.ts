/** Draws the faults of replicas and links for random scenarios. Each disturbance ends by a given time. */

import { patternId } from '../../../core/kernel/commands/standing-rules.ts';
import type { MessagePattern } from '../../../core/kernel/commands/types.ts';
import { adversaryPowers } from '../../../core/kernel/spec.ts';
import type { DelayMs, KnownProtocol, ScenarioCommand } from '../../../core/scenario/types.ts';
import { drawLie, type LieSetting, messageTypes } from './draw-lies.ts';
import type { Rng } from './rng.ts';

export type FaultSetting = Omit<LieSetting, 'replica'>;

/** A payment between two accounts of every drawn scenario. */
export const payment = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' } as const;

/**
 * Up to f replicas lie, lose their disk or have a damaged state, whether the protocol tolerates that or not.
 * Any number of the others crash or pause. Single links fail in one direction, or are slow. A last request
 * comes when all is over, and shows whether the protocol has recovered.
 */
export function drawEveryFault(rng: Rng, setting: FaultSetting): readonly ScenarioCommand[] {
  const { replicas, known, calmMs } = setting;
  const max = known.cluster.faultsOf(replicas);
  const faulty = rng.chance('any-faulty', 0.6) ? rng.whole('faults', 1, max) : 0;
  const stopping = rng.chance('any-stopping', 0.7) ? rng.whole('stopping', 1, replicas - faulty) : 0;
  const order = rng.shuffled('faulty', replicas);
  return [
    ...order.slice(0, faulty).flatMap((replica) => byzantineFault(rng, { ...setting, replica })),
    ...order
      .slice(faulty, faulty + stopping)
      .flatMap((replica) => stop(rng, replica, rng.chance('pause', 0.3) ? 'pause' : 'crash', calmMs)),
    ...(rng.chance('cut', 0.4) ? linkFaults(rng, 'cut', setting) : []),
    ...(rng.chance('slow', 0.25) ? linkFaults(rng, 'slow', setting) : []),
    { atMs: calmMs + 1, do: 'submit', row: payment },
  ];
}

function byzantineFault(rng: Rng, setting: LieSetting): readonly ScenarioCommand[] {
  const { replica, known, calmMs } = setting;
  const kind = rng.pick('fault', ['lie', 'memory', 'lose-disk', 'disk', 'lie'] as const);
  if (kind === 'memory' || kind === 'disk') return damage(rng, replica, kind, calmMs);
  const lie = kind === 'lie' ? drawLie(rng, setting) : null;
  if (lie === null) return stop(rng, replica, 'lose-disk', calmMs);
  // A protocol that tolerates no liar can recover only when the lie ends.
  return known.cluster.model === 'crash'
    ? [lie, { atMs: calmMs, do: 'behave', replica, as: 'honest' }]
    : [lie];
}

/** A wrong balance in memory, or on a disk that a restart then reads. */
function damage(
  rng: Rng,
  replica: number,
  place: 'memory' | 'disk',
  endMs: number,
): readonly ScenarioCommand[] {
  const corrupt = { do: 'corrupt', replica, account: rng.whole('account', 1, 10), delta: 7 } as const;
  if (place === 'memory') return [{ atMs: rng.whole('damage', 0, endMs), ...corrupt }];
  return stop(rng, replica, 'crash', endMs).flatMap((command) =>
    command.do === 'crash' ? [command, { atMs: command.atMs, ...corrupt, disk: true }] : [command],
  );
}

/** The links that leave one end, those that reach it, or any few. The way back stays as it is. */
function linkFaults(
  rng: Rng,
  kind: 'cut' | 'slow',
  { replicas, clients, calmMs }: FaultSetting,
): readonly ScenarioCommand[] {
  const all = listLinks(replicas, clients);
  const side = rng.pick('side', ['from', 'to', null] as const);
  const picked = rng.pick('link', all);
  const links = side === null ? rng.some('links', all) : all.filter((link) => link[side] === picked[side]);
  const atMs = rng.whole('link-fails', 0, 0.75 * calmMs);
  const endMs = rng.whole('link-mends', atMs + 1, calmMs);
  const slow = { min: 20, max: rng.whole('slow-ms', 100, calmMs / 4) };
  return links.flatMap((link): readonly ScenarioCommand[] =>
    kind === 'cut'
      ? [
          { atMs, do: 'cut', ...link },
          { atMs: endMs, do: 'mend', ...link },
        ]
      : [
          { atMs, do: 'link', ...link, delayMs: slow },
          { atMs: endMs, do: 'link', ...link, delayMs: { min: 10, max: 20 } },
        ],
  );
}

/** A crash and a recovery. In one of five cases the replica loses its disk, if the protocol bears that. */
export function drawOutage(
  rng: Rng,
  replica: number,
  { cluster }: KnownProtocol,
  endMs: number,
): readonly ScenarioCommand[] {
  const kind = cluster.model === 'byzantine' && rng.chance('disk', 0.2) ? 'lose-disk' : 'crash';
  return stop(rng, replica, kind, endMs);
}

function stop(
  rng: Rng,
  replica: number,
  kind: 'crash' | 'lose-disk' | 'pause',
  endMs: number,
): readonly ScenarioCommand[] {
  const atMs = rng.whole('crash', 0, 0.75 * endMs);
  return [
    { atMs, do: kind, replica },
    { atMs: rng.whole('recover', atMs + 1, endMs), do: kind === 'pause' ? 'resume' : 'recover', replica },
  ];
}

export function drawPartition(rng: Rng, replicas: number, endMs: number): readonly ScenarioCommand[] {
  const order = rng.shuffled('groups', replicas);
  const cut = rng.whole('groups-cut', 1, replicas - 1);
  const atMs = rng.whole('partition', 0, 0.75 * endMs);
  return [
    { atMs, do: 'partition', groups: [order.slice(0, cut), order.slice(cut)] },
    { atMs: rng.whole('heal', atMs + 1, endMs), do: 'heal' },
  ];
}

/** Ends the losses on all links at a random time. */
export function endOfLoss(
  rng: Rng,
  replicas: number,
  clients: number,
  endMs: number,
): readonly ScenarioCommand[] {
  const atMs = rng.whole('loss-ends', 100, endMs);
  return listLinks(replicas, clients).map((link) => ({ atMs, do: 'link', ...link, lossRate: 0 }));
}

function listLinks(replicas: number, clients: number) {
  const ends = [
    ...Array.from({ length: replicas }, (_, i) => i),
    ...Array.from({ length: clients }, (_, i) => `c${i}` as const),
  ];
  return ends.flatMap((from) =>
    ends
      .filter((to) => from !== to && (typeof from === 'number' || typeof to === 'number'))
      .map((to) => ({ from, to })),
  );
}

/**
 * Draws what `swarm --combined` adds to a run: standing rules, a slow group of links, and further lies.
 * @param drawn the other commands of the run
 * @param usual the delay to which slow links return
 */
export function drawCombined(
  rng: Rng,
  drawn: readonly ScenarioCommand[],
  setting: FaultSetting,
  usual: DelayMs,
): readonly ScenarioCommand[] {
  const lies = drawn.flatMap((first) => {
    if (first.do !== 'behave') return [];
    const more = Array.from({ length: rng.whole('more-lies', 1, 2) }, () =>
      drawLie(rng, { ...setting, replica: first.replica }),
    );
    return more.flatMap((lie) => (lie ? { ...lie, atMs: Math.max(first.atMs, lie.atMs), also: true } : []));
  });
  if (!adversaryPowers(setting.known).delays) return lies;
  const patterns = Array.from({ length: rng.whole('rules', 1, 3) }, () => drawPattern(rng, setting));
  const different = [...new Map(patterns.map((pattern) => [patternId(pattern), pattern])).values()];
  const rules = different.flatMap((pattern) => drawRule(rng, pattern, setting));
  return [...lies, ...rules, ...(rng.chance('slow-group', 0.3) ? drawSlowGroup(rng, setting, usual) : [])];
}

export function drawPattern(rng: Rng, setting: Pick<FaultSetting, 'replicas' | 'known'>): MessagePattern {
  const all = [...new Array(setting.replicas).keys()];
  const side = rng.pick('rule-side', ['from', 'to', null] as const);
  return {
    type: rng.pick('rule-type', messageTypes(setting)),
    ...(rng.chance('rule-has-view', 0.3) && { view: rng.whole('rule-view', 0, 3) }),
    ...(side && { [side]: rng.some('rule-ends', all) }),
  };
}

function drawRule(rng: Rng, pattern: MessagePattern, setting: FaultSetting): readonly ScenarioCommand[] {
  const [atMs, endMs] = drawPeriod(rng, setting);
  return [
    rng.chance('rule-loses', 0.6)
      ? { atMs, do: 'drop-all', ...pattern }
      : { atMs, do: 'delay-all', ...pattern, byMs: rng.whole('rule-ms', 50, 1000) },
    { atMs: endMs, do: 'lift', ...pattern },
  ];
}

function drawSlowGroup(rng: Rng, setting: FaultSetting, usual: DelayMs): readonly ScenarioCommand[] {
  const to = [...new Array(setting.replicas).keys()];
  const links = { do: 'link', from: rng.some('slow-senders', to), to } as const;
  const [atMs, endMs] = drawPeriod(rng, setting);
  return [
    { atMs, ...links, delayMs: { ...usual, max: usual.max + rng.whole('slow-ms', 100, 1000) } },
    { atMs: endMs, ...links, delayMs: usual },
  ];
}

function drawPeriod(rng: Rng, { calmMs }: FaultSetting): readonly [number, number] {
  const atMs = rng.chance('period-at-once', 0.5) ? 0 : rng.whole('period-begins', 0, 0.75 * calmMs);
  return [atMs, rng.whole('period-ends', atMs + 1, calmMs)];
}
