/** Runs under a steady load agree with closed formulas, and name the right bottleneck. */
import { describe, expect, it } from 'vitest';
import { good } from '../../../../test/support/pages.ts';
import { isSoak } from '../../../../test/support/suite.ts';
import { drive } from '../../../core/run/drive.ts';
import { begin } from '../begin.ts';
import { loadTiming, usualLoad } from '../model/steady/load.ts';
import { measureLoad, offer } from '../steady/measure.ts';
import { answerWords } from '../text/steady.ts';
import { formulaRate, highestRate, sendingTime } from './formulas.ts';

const cache = new Map();

function measure(id, changes = {}, maxEvents = 1_000_000) {
  const load = { ...usualLoad, replicas: 4, ...changes };
  const key = JSON.stringify([id, load, maxEvents]);
  if (!cache.has(key)) cache.set(key, measureLoad(id, load, maxEvents).then(good));
  return cache.get(key);
}

const rateOf = async (id, changes) => (await measure(id, changes)).throughput.rate;
const ids = offer.all.map(({ id }) => id);
const has = (...wanted) => wanted.every((id) => ids.includes(id));

describe.each(ids)('%s', (id) => {
  const all = [4, 10, 16].flatMap((replicas) =>
    [10, 25, 100].map((uplinkMbps) => ({ replicas, uplinkMbps })),
  );
  it.each(isSoak ? all : all.slice(0, 2))('keeps its bound and its formula with %j', async (changes) => {
    const { outcome, throughput, load } = await measure(id, changes);
    // A lost or resent message, or a change of leader, would be another outcome.
    expect(outcome).toBe('steady');
    expect(throughput.rate).toBeLessThanOrEqual(highestRate(id, load));
    const formula = formulaRate(id, load);
    if (formula !== null) expect(throughput.rate).toBeGreaterThan(0.95 * formula);
  });
});

it('a single client of PBFT waits five delays, and the time to send its request to all', async () => {
  const { throughput, load } = await measure('pbft', { clients: 1 });
  const expected = (5 * loadTiming.deltaMs) / 1000 + sendingTime(load);
  expect(throughput.meanLatency / 1e6 / expected).toBeCloseTo(1, 1);
});

it.each(
  [
    ['pbft', {}, { kind: 'leader', busiest: 0, copies: 3 }],
    ['pbft', { replicas: 7 }, { kind: 'leader', copies: 6 }],
    ['pbft', { clients: 1 }, { kind: 'delays' }],
    ['pbft', { requestBytes: 0, uplinkMbps: 0.2 }, { kind: 'votes' }],
    ['hotstuff', {}, { kind: 'turns', copies: 3 }],
    ['paxos', {}, { kind: 'leader', copies: 6 }],
    ['simplex', {}, { kind: 'repeats', copies: 15 }],
    ['tendermint', {}, { kind: 'queue' }],
    ['tendermint', { clients: 1 }, { kind: 'delays', queued: 0 }],
    ['mysticeti', {}, { kind: 'rounds', copies: 3 }],
    ['pbft', { clients: 1, uplinkMbps: 10, requestBytes: 100_000, replicas: 10 }, { kind: 'leader' }],
    ['pbft', { clients: 1, uplinkMbps: 5 }, { kind: 'both' }],
    ['hotstuff', { clients: 4, uplinkMbps: 0.1, requestBytes: 0 }, { kind: 'votes' }],
    ['raft', { clients: 8, uplinkMbps: 0.5, requestBytes: 0, replicas: 7 }, { kind: 'leader' }],
    ['mysticeti', { uplinkMbps: 100_000 }, { kind: 'delays' }],
    ['mysticeti', { clients: 1, uplinkMbps: 10, requestBytes: 100_000, replicas: 10 }, { kind: 'repeats' }],
  ].filter(([id]) => has(id)),
)('%s with %j has the bottleneck %j', async (id, changes, bottleneck) => {
  expect((await measure(id, changes)).throughput.bottleneck).toMatchObject(bottleneck);
});

it('says which protocols lose by our way of sending', async () => {
  const points = await Promise.all(ids.map((id) => measure(id)));
  const handicapped = points.filter(({ handicap }) => handicap).map(({ protocol }) => protocol.id);
  expect(handicapped.sort()).toEqual(['mysticeti', 'paxos', 'simplex', 'tendermint'].filter((id) => has(id)));
});

it.runIf(has('hotstuff', 'mysticeti'))('nobody gains from more replicas, and the order stays', async () => {
  expect(offer.usual).toEqual(['pbft', 'hotstuff', 'mysticeti']);
  const ratesAt = (replicas) => Promise.all(offer.usual.map((id) => rateOf(id, { replicas })));
  const few = await ratesAt(4);
  const more = await ratesAt(10);
  for (const [index, rate] of more.entries()) expect(rate).toBeLessThan(few[index]);
  const points = await Promise.all(
    [4, 10].flatMap((replicas) => offer.usual.map((id) => measure(id, { replicas }))),
  );
  expect(answerWords(points, 'replicas')).toMatch(/^No\. PBFT.* 20 .* 6\.8 .*Mysticeti.* 3\.$/);
  for (const [pbft, hotstuff, mysticeti] of [few, more]) {
    expect(hotstuff).toBeLessThan(pbft);
    expect(mysticeti).toBeGreaterThan(pbft);
  }
});

it.runIf(has('hotstuff')).each([4, 10])(
  'its pauses put HotStuff below PBFT with %i replicas',
  async (replicas) => {
    const { rate, bottleneck } = (await measure('hotstuff', { replicas })).throughput;
    expect(rate / (await rateOf('pbft', { replicas }))).toBeCloseTo(1 - bottleneck.idle, 1);
  },
);

it('finds the number of clients beyond which they only queue', async () => {
  const points = await Promise.all([1, 8, 16].map((clients) => measure('pbft', { clients })));
  const [, knee, last] = points.map(({ throughput }) => throughput);
  expect(last.rate / knee.rate).toBeCloseTo(1, 1);
  expect(last.meanLatency / knee.meanLatency).toBeCloseTo(2, 1);
  expect(answerWords(points, 'clients')).toMatch(/at 8 clients/);
  expect(answerWords(points.slice(0, 2), 'clients')).not.toMatch(/queue/);
  expect(answerWords(points.slice(0, 1), 'clients')).toMatch(/Too few/);
});

it.each([
  ['overflow', { uplinkMbps: 1 }, undefined],
  ['too-long', {}, 500],
])('gives no rate for the outcome %s', async (outcome, changes, maxEvents) => {
  expect(await measure('pbft', changes, maxEvents)).toMatchObject({ outcome, throughput: null });
});

it('an overflow shows the queue that caused it', async () => {
  const { busy } = (await measure('pbft', { uplinkMbps: 1 })).activity;
  expect(busy[0].at(-1).to).toBeGreaterThan(10e6);
});

it.runIf(has('tendermint'))('gives no rate once a client has waited for a whole timeout', async () => {
  const point = await measure('tendermint', { uplinkMbps: 1, clients: 64 });
  expect(point).toMatchObject({ outcome: 'timeout', throughput: null });
});

it('the session of a point plays the run that was measured', async () => {
  const { session, activity } = await measure('pbft');
  const times = [];
  const { assembly } = good(await begin(session, 100_000, ({ at }) => times.push(at)));
  await drive(assembly.engine, assembly.host, () => times.length < activity.cursors.to);
  const { from, to } = activity.cursors;
  expect({ from: times[from - 1], to: times[to - 1] }).toEqual(activity.span);
});
