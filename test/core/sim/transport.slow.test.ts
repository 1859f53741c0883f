/** Topologies and bandwidth: routes, relays that fail, queues, gossip, and what verdicts expect of them. */
import { describe, expect, it } from 'vitest';
import { createWalker, positionOnPath } from '../../../src/app/stage/messages/message-path.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import type { Topology } from '../../../src/core/kernel/topology.ts';
import type { Envelope } from '../../../src/core/kernel/trace.ts';
import type { ScenarioSource } from '../../../src/core/scenario/schema.ts';
import { buildNeighbours } from '../../../src/core/sim/network/graph.ts';
import type { NetworkConfig } from '../../../src/core/sim/network/network-config.ts';
import { book, RoutedNetwork } from '../../../src/core/sim/network/routed-network.ts';
import { createReport } from '../../../src/core/sim/report.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { readSession } from '../../../src/session/run/page-session.ts';
import { branchTo, good, pageSession, runTo } from '../../support/pages.ts';
import { runSession } from '../../support/runs/sessions.ts';
import { drawRouted } from '../../support/runs/topologies.ts';

/** 15 bytes. */
const message = { type: 'PING' };
const others = [1, 2, 3, 4, 5, 6];

function network(topology: Topology, changes: Partial<NetworkConfig> = {}, seed = 1) {
  const plain = { delay: { min: 10, max: 10 }, lossRate: 0, duplicateRate: 0, links: [] };
  return new RoutedNetwork(7, 1, seed, {
    ...plain,
    neighbours: buildNeighbours(topology, 7, seed),
    ...changes,
  });
}

function broadcast(channel: RoutedNetwork): Envelope[] {
  const out: Envelope[] = [];
  const sending = { from: 0, message, at: 0, cause: 0, resend: false, isBroadcast: true } as const;
  for (const to of others) channel.send(sending, to, out);
  return out;
}

const arrivals = (channel: RoutedNetwork) => broadcast(channel).map(({ lost, dueAt }) => lost ?? dueAt);

describe('a route', () => {
  it('goes the other way round a ring when a relay stops, and ends at a second gap', () => {
    const ring = network({ kind: 'ring' });
    expect(arrivals(ring)).toEqual([10, 20, 30, 30, 20, 10]);
    ring.setUp(1, false);
    expect(arrivals(ring)).toEqual([10, 50, 40, 30, 20, 10]);
    ring.change(5, 4, { cut: true });
    expect(arrivals(ring)).toEqual([10, 'cut', 'cut', 'cut', 20, 10]);
    expect([ring.joins(0, 3), ring.joins(0, 5)]).toEqual([false, true]);
  });

  it('loses what any of its links loses', () => {
    const ring = network({ kind: 'ring' }, { links: [{ from: 1, to: 2, lossRate: 1 }] });
    expect(arrivals(ring)).toEqual([10, 'loss', 'loss', 30, 20, 10]);
  });

  it('is the faster one of two with equally many links', () => {
    const links = [
      { from: 0, to: 6, cut: true },
      { from: 4, to: 6, delay: { min: 1, max: 1 } },
    ];
    const last = broadcast(network({ kind: 'mesh' }, { links })).at(-1);
    expect(last).toMatchObject({ dueAt: 11, via: [{ replica: 4, at: 10 }], transmissions: 2 });
  });

  it('exists in every random graph, which keeps its degree', () => {
    const random = { kind: 'random', degree: 3 } as const;
    const graphs = others.map((seed) => buildNeighbours(random, 7, seed));
    expect(new Set(graphs.map(String)).size).toBe(6);
    expect(Math.max(...graphs.flat().map(({ length }) => length))).toBe(3);
    for (const seed of others) expect(arrivals(network(random, {}, seed))).not.toContain('cut');
  });
});

describe('a bandwidth', () => {
  it('makes copies queue on the link to the hub, in each clone by itself', () => {
    const star = network({ kind: 'star', hub: 1 }, { bandwidthMbps: 1.2 });
    const clone = star.clone();
    for (const copy of [star, clone]) expect(arrivals(copy)).toEqual([110, 320, 420, 520, 620, 720]);
  });

  it('loses a message that would wait more than ten seconds', () => {
    const star = network({ kind: 'star', hub: 1 }, { links: [{ from: 0, to: 1, bandwidthMbps: 0.00004 }] });
    expect(broadcast(star).map(({ lost }) => lost)).toEqual([null, null, null, null, 'loss', 'loss']);
  });

  it('lets a message use a gap before a later booking only if it fits', () => {
    const busy = [{ from: 100, until: 200 }];
    expect(book(busy, 0, 100)).toEqual({ done: 100, busy: [{ from: 0, until: 200 }] });
    expect(book(busy, 1, 100)).toEqual({ done: 300, busy: [{ from: 100, until: 300 }] });
  });
});

describe('gossip', () => {
  const gossip = (fanOut: number, seed = 1) => network({ kind: 'gossip', fanOut }, { fanOut }, seed);

  it('counts every copy, and is faster with a larger fan-out', () => {
    const copies = (fanOut: number) => broadcast(gossip(fanOut)).map(({ transmissions }) => transmissions);
    expect(arrivals(gossip(1)).sort()).toEqual([10, 20, 30, 40, 50, 60]);
    expect(arrivals(gossip(6))).toEqual([10, 10, 10, 10, 10, 10]);
    expect([copies(1), copies(6)]).toEqual([others.map(() => 1), others.map(() => 6)]);
  });

  it.each(others)('reaches everybody without a stopped relay: seed %i', (seed) => {
    const channel = gossip(1, seed);
    channel.setUp(3, false);
    const sent = broadcast(channel);
    expect(sent.filter(({ lost, via }) => lost || via?.some(({ replica }) => replica === 3))).toEqual([]);
  });
});

const star: ScenarioSource = {
  version: 1,
  id: 'star',
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: 10, topology: { kind: 'star', hub: 3 } },
  workload: { count: 1 },
};

async function run(source: ScenarioSource) {
  const { scenario } = good(readSession({ kind: 'json', value: source }));
  const { events, assembly } = await runSession({ scenario, commands: [] });
  const report = createReport(assembly.engine, []);
  const open = report.verdicts.filter(({ verdict }) => verdict !== 'holds');
  return { ...report, events, open: open.map(({ property, verdict }) => `${property} ${verdict}`) };
}

describe('a run', () => {
  it('reports what the links carried', async () => {
    // 12 messages go from one spoke to another: 2 PRE-PREPAREs, 4 PREPAREs and 6 COMMITs.
    expect((await run(star)).messages).toMatchObject({ sent: 29, onLinks: { messages: 41 } });
  });

  it.each([
    [{ do: 'crash', replica: 3 }, [1, 2]],
    [{ do: 'pause', replica: 3 }, [1, 2]],
    [{ do: 'cut', from: 3, to: 2 }, [2]],
  ] as const)('loses messages on their way to the hub after %o', async (command, receivers) => {
    const { events } = await run({ ...star, commands: [{ atMs: 15, ...command }], until: { ms: 50 } });
    const lost = events.filter((event) => event.kind === 'lost' && event.why === 'relay');
    expect(lost).toMatchObject(receivers.map((to) => ({ at: 20_000, relay: 3, envelope: { to } })));
  });

  it('blames no protocol while the hub is down, and goes on when it is back', async () => {
    const crash = { atMs: 15, do: 'crash', replica: 3 } as const;
    expect((await run({ ...star, commands: [crash] })).open).toEqual(['progress pending']);
    expect((await run({ ...star, commands: [crash, { ...crash, atMs: 900, do: 'recover' }] })).open).toEqual(
      [],
    );
  });

  it('blames no protocol for links that are too narrow', async () => {
    expect((await run({ ...star, network: { bandwidthMbps: 0.001 } })).open).toEqual(['progress pending']);
  });

  it('with gossip and queues is the same after a checkpoint', async () => {
    const whole = await runTo(pageSession({ scenario: drawRouted(18, 'pbft'), commands: [] }), 1_500);
    const branch = await branchTo(whole, 1_300, [], whole.length);
    expect(branch.assembly.engine.traceHash).toBe(whole.assembly.engine.traceHash);
  });

  it('tells the page which relay lost a message', async () => {
    const engine = createEngine();
    const value = { ...star, commands: [{ atMs: 15, do: 'crash', replica: 3 }] };
    const { frame } = good(await engine.open({ kind: 'json', value }, 'inline', 8));
    expect(frame.fates).toMatchObject([{ id: 'r0>1#1', fate: 'dropped', endedAt: 20_000 }]);
    expect(await engine.message(8, 'r0>1#1')).toMatchObject({ fate: { kind: 'not-relayed', relay: 3 } });
  });

  it('shows a relayed message on the link to the hub', async () => {
    const engine = createEngine();
    const { frame, info } = good(await engine.open({ kind: 'json', value: star }, 'inline', 6));
    expect(info.neighbours).toEqual([[3], [3], [3], [0, 1, 2]]);
    const places = frame.inFlight.map((flight) => {
      const place = { x: 0, y: 0 };
      positionOnPath(
        createWalker(flight, stageLayout(4, 1, 800, 600)),
        { time: 15_000, stepped: false },
        place,
      );
      return place;
    });
    expect(places).toEqual([places[0], places[0], places[0]]);
    expect(await engine.message(6, 'r0>1#1')).toMatchObject({ via: [3] });
  });
});
