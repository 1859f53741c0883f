/** A bottleneck is named only if the rate rises without it. Each run is repeated with one limit lifted. */
import { expect, it } from 'vitest';
import { sweepSeeds } from '../../../../test/support/cause-sweep.ts';
import { good } from '../../../../test/support/pages.ts';
import { logPacks } from '../../../assembly/logs.ts';
import { drive } from '../../../core/run/drive.ts';
import { createRng } from '../../../explore/swarm/draw/rng.ts';
import { begin } from '../begin.ts';
import { countAnswers, fitLoad, loadRanges, usualLoad } from '../model/steady/load.ts';
import { measureLoad, offer } from '../steady/measure.ts';

const MAX_EVENTS = 200_000;
const MAX_DRAWS = 10;
/** A smaller change of the rate is within the noise of a measurement. */
const NOTICEABLE = 1.05;
/** About the size of a request without padding. */
const REQUEST_BYTES = 250;

const ids = offer.all.map(({ id }) => id);

/** The requests a second on another network. Null if the run ends before it has all its answers. */
async function rateWith(id, load, network, maxEvents = MAX_EVENTS) {
  const pack = logPacks.find(({ definition }) => definition.id === id);
  const { scenario } = fitLoad(pack, load);
  const { warmUp, measured } = countAnswers(pack, load);
  const times = [];
  const changed = { ...scenario, network: { ...scenario.network, ...network } };
  const run = await begin(changed, maxEvents, ({ kind, action, at }) => {
    if (kind === 'client' && action.accepted) times.push(at);
  });
  const { engine, host } = good(run).assembly;
  await drive(engine, host, () => times.length < warmUp + measured);
  if (times.length < warmUp + measured) return null;
  return (1e6 * measured) / (times[warmUp + measured - 1] - times[warmUp - 1]);
}

/** The claims of a point that its experiments do not confirm. One that reaches its limit confirms none. */
async function findFalseClaims({ protocol: { id }, load, throughput }, maxEvents = MAX_EVENTS) {
  const { kind, copies } = throughput.bottleneck;
  if (kind === 'unknown') return [];
  const gainWith = async (network, changes = {}) =>
    ((await rateWith(id, { ...load, ...changes }, network, maxEvents)) ?? Number.NaN) / throughput.rate;
  const claims = {};
  const withoutSending = await gainWith({ uplinkMbps: loadRanges.uplinkMbps.max });
  if (kind === 'queue') {
    const alone = good(await measureLoad(id, { ...load, clients: 1 }, MAX_EVENTS)).throughput;
    claims['a single client waits less'] = throughput.meanLatency > NOTICEABLE * alone.meanLatency;
  }
  if (['delays', 'queue', 'both'].includes(kind))
    claims['travel costs time'] = (await gainWith({ delayMs: { min: 1, max: 1 } })) > NOTICEABLE;
  if (kind === 'delays' || kind === 'queue') claims['sending costs less than half'] = withoutSending < 2;
  else claims['sending costs time'] = withoutSending > NOTICEABLE;
  if (kind === 'votes' && load.requestBytes > 0)
    claims['requests cost less than half'] = (await gainWith({}, { requestBytes: 0 })) < 2;
  // A request without padding cannot shrink, so its size is doubled instead.
  if (kind === 'votes' && load.requestBytes === 0)
    claims['requests cost less than half'] = (await gainWith({}, { requestBytes: REQUEST_BYTES })) > 2 / 3;
  if (kind === 'rounds' || kind === 'all') claims['sending is shared'] = copies < 2 * (load.replicas - 1);
  return Object.keys(claims).filter((claim) => !claims[claim]);
}

/** Draws again while a load gives no rate, and so names no bottleneck. */
async function drawPoint(seed) {
  const rng = createRng(seed);
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    const requestBytes = rng.pick('bytes', [0, 2_000, 50_000, 100_000]);
    const load = {
      replicas: rng.pick('replicas', [4, 4, 5, 7]),
      clients: rng.pick('clients', [1, 2, 4, 8]),
      uplinkMbps: rng.pick('uplink', requestBytes > 2_000 ? [5, 10, 25, 100] : [0.1, 0.2, 0.5, 1, 5]),
      requestBytes,
      seed,
    };
    const point = good(await measureLoad(rng.pick('protocol', ids), load, MAX_EVENTS));
    if (point.outcome === 'steady') return point;
  }
  throw new Error(`expected a steady run among ${MAX_DRAWS} loads`);
}

it.each(sweepSeeds(13))('the bottleneck of seed %i is confirmed', async (seed) => {
  const point = await drawPoint(seed);
  const setting = JSON.stringify([point.protocol.id, point.load, point.throughput.bottleneck]);
  expect(await findFalseClaims(point), setting).toEqual([]);
});

it('an experiment that reaches its limit confirms nothing', async () => {
  const point = good(await measureLoad('pbft', { ...usualLoad, replicas: 4 }, MAX_EVENTS));
  expect(await findFalseClaims(point)).toEqual([]);
  expect(await findFalseClaims(point, 100)).toHaveLength(1);
});
