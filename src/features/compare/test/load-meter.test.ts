/** The meter gives a rate only for answers that come steadily, and without any repair. */
import { expect, it } from 'vitest';
import { usualLoad } from '../model/steady/load.ts';
import { LoadMeter } from '../model/steady/load-meter.ts';

const manifest = { messages: [{ type: 'VIEW-CHANGE', hue: 'change' }] };
const vote = { from: 0, to: 1, message: { type: 'VOTE' }, lost: null, resend: false };

/** Two clients, of which one is answered every second. Each answer reports this latency. */
function measure({ latency = 2e6, answers = 6, envelope = vote }) {
  const meter = new LoadMeter(manifest, { ...usualLoad, clients: 2 }, { warmUp: 2, measured: 4 });
  for (let index = 0; index < answers; index++) {
    const at = 1e6 * index;
    const sent = [{ ...envelope, upload: { start: at, end: at + 250_000 } }];
    meter.observe({ kind: 'client', index, at, sent, action: { kind: 'received', accepted: { latency } } });
  }
  return meter.measured('too-long');
}

it('measures the answers after the warm-up', () => {
  const { throughput, activity } = measure({});
  expect(activity.span).toEqual({ from: 1e6, to: 5e6 });
  expect(throughput).toMatchObject({ rate: 1, meanLatency: 2e6 });
  expect(throughput.shares.slice(0, 2)).toEqual([0.25, 0]);
});

it.each([
  ['unsteady', { latency: 1e6 }],
  ['too-long', { answers: 5 }],
  ['overflow', { envelope: { ...vote, lost: 'overflow' } }],
  ['timeout', { envelope: { ...vote, resend: true } }],
  ['timeout', { envelope: { ...vote, message: { type: 'VIEW-CHANGE' } } }],
])('reports %s instead of a rate for %j', (outcome, run) => {
  expect(measure(run)).toMatchObject({ outcome, throughput: null });
});
