/** The map: latencies beside a formula, cuts, topologies, and the address. */

import { describe, expect, it } from 'vitest';
import { good } from '../../../../test/support/pages.ts';
import { protocols } from '../../../assembly/protocols.ts';
import { cities } from '../../../core/scenario/places/cities.ts';
import { distanceKm } from '../../../core/scenario/places/distance.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import { type Placement, usualPlacement, withTable } from '../model/placement.ts';
import { replicaProgress, stepsDone } from '../model/run.ts';
import { mapProtocols, mapRun } from '../service.ts';
import { hashOfPlacement, route, withLoaded } from '../ui/route.ts';
import { byFormula, crashOnly, kmByD3, placements, withEpochs } from './placements.ts';

const run = async (changes: Partial<Placement>) => good(await mapRun({ ...usualPlacement, ...changes }));
const naming = (pattern: RegExp) => ({ problem: expect.stringMatching(pattern) });
const table = {
  cities: ['Paris', 'São Paulo'],
  delaysMs: [
    [0.25, 90.5],
    [90.5, 0.25],
  ],
};

it('computes the same distances as d3 between all cities', () => {
  const wrong = cities.flatMap((a) => cities.filter((b) => distanceKm(a, b) !== kmByD3(a.name, b.name)));
  expect(wrong).toEqual([]);
});

describe('a payment', () => {
  it.each(mapProtocols)('is answered by $title', async ({ id }) => {
    expect((await run({ protocol: id })).latency).toBeGreaterThan(0);
  });

  it.each(mapProtocols)('plays in $title from the request to the answer', async ({ id }) => {
    const found = await run({ protocol: id, replicas: ['Paris', 'Paris', 'Lagos', 'Miami'] });
    const { start, latency, steps, slot, cursor } = found;
    const end = start + Number(latency);
    expect([start, end - 1, end].map((at) => stepsDone(found, at))).toEqual([
      0,
      steps.length - 1,
      steps.length,
    ]);
    const played = await PageRun.begin(good(readSession({ kind: 'json', value: found.session })), null, null);
    await played.extend(() => (played.assembly.engine.nextTime ?? 0) > end);
    const done = (at: number) =>
      [0, 1, 2, 3].filter((candidate) => replicaProgress(played.frame(at), candidate, slot).isDone);
    expect(done(cursor)).toEqual([]);
    expect(done(played.length)).toContain(steps.at(-1)?.from);
  });

  it.for(placements)('takes as long as the formula says: %#', async (placement, { skip }) => {
    const [{ latency, least, timerWait, steps }, expected] = [await run(placement), byFormula(placement)];
    expect(timerWait).toBe(0);
    skip(placement.protocol !== usualPlacement.protocol && steps.length !== expected.steps, 'no formula');
    expect(Number(latency) / 1000).toBeCloseTo(expected.latency, 2);
    expect(least.time / 1000).toBeCloseTo(expected.least, 2);
  });

  it('waits for the farthest replica of the quorum, not the farthest of all', async () => {
    expect(await run({})).toMatchObject({ awaited: 3, messages: 1 + 6 + 36 + 42 + 7 });
    for (const protocol of crashOnly.slice(0, 1))
      expect(await run({ protocol })).toMatchObject({ awaited: 2 });
  });

  it.each(withEpochs)('waits for epochs in %s', async (protocol) => {
    const { timerWait } = await run({
      protocol,
      replicas: ['Paris', 'Paris', 'Lagos', 'Miami'],
    });
    expect(timerWait).toBeGreaterThan(0);
  });

  it('survives a cut only with a quorum, which relays can keep together', async () => {
    const replicas = ['Paris', 'Miami', 'Dallas', 'Tokyo'];
    const cable = [['Europe', 'North America']];
    expect(await run({ replicas, cuts: [['Asia']] })).toMatchObject({ latency: expect.any(Number) });
    expect(await run({ replicas, cuts: [['North America']] })).toMatchObject({ latency: null, connected: 2 });
    const { steps } = await run({ replicas, cuts: cable, topology: 'ring' });
    expect(steps[1]).toMatchObject({ from: 0, to: 2, via: [3] });
  });

  it.each(crashOnly.slice(0, 1))('takes the delays of a table', async (protocol) => {
    const replicas = ['London', 'Madrid', 'Santiago', 'Bogotá'];
    const { latency } = await run(withTable({ ...usualPlacement, protocol, replicas }, table));
    expect(latency).toBe(2 * 250 + 2 * 90_500);
  });
});

it.each([
  [{ regions: [{ city: 'Atlantis' }] }, /"Atlantis".*regions\/0\/city/],
  [{ regions: [{ city: 'Paris' }, { name: 'Moon' }] }, /"Moon".*regions\/0\/to/],
  [{ regions: [{}] }, /regions\/0/],
  [{ topology: { kind: 'star', hub: 4 } }, /0 to 3.*topology\/hub/],
  [{ topology: 'ring' }, /"kind".*topology/],
  [{ bandwidthMbps: 0 }, /0\.001.*bandwidthMbps/],
])('refuses the network %j', (network, pattern) => {
  const value = { version: 1, id: 'bad', protocol: { id: 'pbft', replicas: 4 }, network };
  expect(readSession({ kind: 'json', value })).toMatchObject(naming(pattern));
});

describe('the address', () => {
  it('holds every choice', () => {
    const choices = {
      protocol: 'another',
      topology: 'gossip',
      fanOut: 2,
      stretch: 1.3,
      bandwidthMbps: 0.1,
    } as const;
    const value = withTable(
      { ...usualPlacement, ...choices, cuts: [['Europe', 'South America'], ['Paris']] },
      table,
    );
    expect(route.read(hashOfPlacement(value))).toEqual({ ok: true, value });
    expect(hashOfPlacement(usualPlacement)).toBe('#/map');
  });

  it('reads and writes a released one', () => {
    const hash =
      '#/map?client=New+York&cuts=Asia-Europe,Paris&replicas=Paris,Tokyo,Lagos,Miami&topology=ring';
    const value = {
      ...usualPlacement,
      client: 'New York',
      cuts: [['Asia', 'Europe'], ['Paris']],
      replicas: ['Paris', 'Tokyo', 'Lagos', 'Miami'],
      topology: 'ring',
    } as const;
    expect(route.read(hash)).toEqual({ ok: true, value });
    expect(hashOfPlacement(value)).toBe(hash);
  });

  it('takes the last of two values', () => {
    expect(route.read('#/map?stretch=2&stretch=3')).toMatchObject({ value: { stretch: 3 } });
  });

  it.each(['mesh', 'star', 'ring', 'random', 'gossip'])('names the released topology %s', (topology) => {
    expect(route.read(`#/map?topology=${topology}`)).toMatchObject({ value: { topology } });
  });

  it('runs nothing in place of a protocol that the map does not offer', async () => {
    const others = Object.keys(protocols).filter(
      (id) => !mapProtocols.some((protocol) => protocol.id === id),
    );
    for (const protocol of ['Atlantis', ...others])
      expect(await mapRun({ ...usualPlacement, protocol })).toEqual({ problem: expect.any(String) });
  });

  it('holds a table as the first release wrote it, with three decimals or a long diagonal', () => {
    expect(route.read('#/map?table=,Paris,Tokyo%0AParis,113,1.125%0ATokyo,1.125,7')).toMatchObject({
      value: {
        table: {
          delaysMs: [
            [113, 1.125],
            [1.125, 7],
          ],
        },
      },
    });
  });

  it('refuses a table with an unknown city', () => {
    const hash = '#/map?table=,Paris,Tokyo,Mu%0AParis,1,9,9%0ATokyo,9,1,9';
    expect(route.read(hash)).toMatchObject(naming(/"Mu".*table/));
  });

  it('holds the occupied part of a large table, which gives the same run', async () => {
    const delaysMs = cities.map((_, a) => cities.map((__, b) => (a === b ? 1 : 20 + a + b / 8)));
    const value = withLoaded(usualPlacement, { cities: cities.map(({ name }) => name), delaysMs });
    const hash = hashOfPlacement(value);
    expect(hash.length).toBeLessThan(1_000);
    expect(route.read(hash)).toMatchObject({ value: { table: { cities: { length: cities.length } } } });
    withLoaded(usualPlacement, table);
    const elsewhere = route.read(hash);
    expect(elsewhere).toMatchObject({ value: { table: { cities: { length: 7 } } } });
    expect((await run(elsewhere?.ok ? elsewhere.value : {})).session).toEqual((await run(value)).session);
  });

  it.each(['client', 'replicas', 'topology', 'stretch', 'fanOut', 'bandwidthMbps', 'cuts'])(
    'names a bad value of %s',
    (key) => {
      expect(route.read(`#/map?${key}=Atlantis`)).toMatchObject(naming(new RegExp(`Atlantis.*${key}`)));
    },
  );
});
