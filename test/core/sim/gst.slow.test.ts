/** Partial synchrony: the bound on delays, when progress is judged, and what breaks the assumption. */
import { describe, expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { simulate } from '../../../src/cli/simulate.ts';
import { drawScenario } from '../../../src/explore/swarm/draw/draw.ts';
import { sampleIds } from '../../support/runs/sample.ts';
import { runSession } from '../../support/runs/sessions.ts';
import { runWritten } from '../../support/runs/written.ts';

const gst = { atMs: 3000, deltaMs: 25 };
const slow = { delayMs: { min: 10, max: 8000 }, gst };

const run = (network, more = {}) =>
  simulate({
    version: 1,
    id: 'gst',
    protocol: { id: 'pbft', replicas: 4 },
    network,
    workload: { count: 1 },
    ...more,
  });

const progressOf = ({ verdicts }) => verdicts.find(({ property }) => property === 'progress').verdict;
const kindsOf = ({ tolerance }) => tolerance.beyond.map(({ kind }) => kind);

it('decides soon after GST, and reports how soon', async () => {
  const report = await run(slow);
  expect([progressOf(report), kindsOf(report)]).toEqual(['holds', []]);
  expect(report.commits[0].firstMs).toBeGreaterThan(gst.atMs);
  expect(report.gst).toEqual({
    ...gst,
    firstDecisionMs: expect.closeTo(report.commits[0].firstMs - gst.atMs),
  });
  const without = await run({ delayMs: slow.delayMs });
  expect(without.gst).toBeUndefined();
  expect(without.simulatedMs).toBeGreaterThan(2 * report.simulatedMs);
});

it('one setting and one command end a slow and lossy time, and nothing from before is left', async () => {
  const all = [0, 1, 2, 3, 'c0'];
  const commands = [
    { atMs: 0, do: 'delay-all', to: 2, byMs: 9000 },
    { atMs: 3000, do: 'link', from: all, to: all, lossRate: 0 },
    { atMs: 3000, do: 'lift' },
  ];
  const { report, sent } = await runWritten({ network: { ...slow, lossRate: 0.3 }, commands });
  const early = sent.filter(({ sentAt, lost }) => sentAt < 3_000_000 && lost === null);
  expect(Math.max(...early.map(({ dueAt }) => dueAt))).toBe(3_025_000);
  expect([progressOf(report), kindsOf(report)]).toEqual(['holds', []]);
});

it.each([
  { topology: { kind: 'ring' }, duplicateRate: 0.5 },
  { topology: { kind: 'star' } },
  { topology: { kind: 'gossip' } },
  { topology: { kind: 'ring' }, bandwidthMbps: 1 },
])('Δ bounds the whole route, with %j', async (network) => {
  const { report, sent } = await runWritten({ network: { ...slow, ...network } });
  const slack = sent.map(({ sentAt, dueAt }) => Math.max(sentAt, 3_000_000) + 25_000 - dueAt);
  const relaysInTime = sent.flatMap(({ sentAt, via, dueAt }) =>
    via.map(({ at }) => sentAt < at && at < dueAt),
  );
  expect(new Set(relaysInTime)).toEqual(new Set([true]));
  expect([Math.min(...slack), progressOf(report), kindsOf(report)]).toEqual([0, 'holds', []]);
});

it('a bandwidth costs its time below Δ', async () => {
  const fast = { delayMs: 5, gst: { ...gst, atMs: 0 } };
  const [plain, narrow] = [await run(fast), await run({ ...fast, bandwidthMbps: 1 })];
  expect([progressOf(narrow), kindsOf(narrow)]).toEqual(['holds', []]);
  expect(narrow.gst.firstDecisionMs).toBeGreaterThan(plain.gst.firstDecisionMs);
});

describe('progress', () => {
  const late = { delayMs: 60_000, gst: { atMs: 59_000, deltaMs: 25 } };

  it('is not judged before GST, however long that takes', async () => {
    expect(progressOf(await run(late, { until: { ms: 58_000 } }))).toBe('pending');
    expect(progressOf(await run(late))).toBe('holds');
  });

  it.each(['mesh', 'ring'])('is violated after GST by a protocol that stalls in a %s', async (kind) => {
    // With one view for each leader, a crash among four replicas stops HotStuff.
    const protocol = { id: 'hotstuff', replicas: 4, options: { own: { viewsPerLeader: 1 } } };
    const commands = [{ atMs: 0, do: 'crash', replica: 1 }];
    const report = await run(
      { ...slow, topology: { kind } },
      { protocol, commands, until: { ms: 3_600_000 } },
    );
    expect([progressOf(report), report.gst.firstDecisionMs]).toEqual(['violated', null]);
  });
});

describe('the assumption', () => {
  const timely = { delayMs: 10, gst: { ...gst, atMs: 0 } };
  const crash = { atMs: 0, do: 'crash', replica: 2 };
  const loses = { atMs: 0, do: 'drop-all', from: 1 };
  const delays = { ...loses, do: 'delay-all', byMs: 9000 };
  const cut = (atMs) => [
    { atMs: 0, do: 'cut', from: 1, to: 2 },
    { atMs, do: 'heal' },
  ];

  it.each([
    ['a cut that ends before GST', slow, cut(2999), []],
    ['a cut that outlasts GST', slow, cut(5000), ['after-gst']],
    ['a cut to a replica that is down', slow, [{ atMs: 0, do: 'crash', replica: 2 }, ...cut(5000)], []],
    ['a cut, and a crash after the loss', timely, [...cut(25), { ...crash, atMs: 26 }], ['after-gst']],
    [
      'a cut, and a recovery after the loss',
      timely,
      [crash, ...cut(25), { ...crash, atMs: 26, do: 'recover' }],
      [],
    ],
    ['a loss that outlasts GST', { ...slow, lossRate: 0.3 }, [], ['after-gst']],
    ['a losing rule that ends before GST', slow, [loses, { atMs: 2999, do: 'lift' }], []],
    ['a losing rule that outlasts GST', slow, [loses], ['after-gst']],
    ['a rule for a client that outlasts GST', slow, [{ ...loses, to: 'c0' }], ['after-gst']],
    ['a delaying rule that ends before GST', slow, [delays, { atMs: 2999, do: 'lift' }], []],
    ['a delaying rule that outlasts GST', slow, [delays], ['after-gst']],
    [
      'a delaying rule that stays within Δ',
      { delayMs: 10, gst: { ...gst, atMs: 0 } },
      [{ ...delays, byMs: 15 }],
      [],
    ],
    ['a liar that sends late', slow, [{ atMs: 0, do: 'behave', replica: 3, as: 'delay' }], []],
  ])('%s', async (_, network, commands, kinds) => {
    expect(kindsOf(await run(network, { commands }))).toEqual(kinds);
  });

  it.each([
    [{ do: 'drop' }, 0, ['after-gst']],
    [{ do: 'drop' }, 20, []],
    [{ do: 'delay', byMs: 10 }, 0, []],
    [{ do: 'delay', byMs: 30 }, 0, ['after-gst']],
  ])('%j with GST at %i ms', async (act, atMs, kinds) => {
    const commands = [{ atMs: 15, message: 'r0>1#1', ...act }];
    const report = await run({ delayMs: 10, gst: { ...gst, atMs } }, { commands });
    expect([report.refusals ?? [], kindsOf(report)]).toEqual([[], kinds]);
  });
});

it.each([
  [{ gst: { deltaMs: 25 } }, '/network/gst'],
  [{ gst: { ...gst, deltaMs: 0 } }, '/network/gst/deltaMs'],
  [{ gst: { ...gst, atMs: -1 } }, '/network/gst/atMs'],
  [{ gst: 3000 }, '/network/gst'],
])('%j is refused at %s', async (network, place) => {
  await expect(run(network)).rejects.toThrow(place);
});

it.each(sampleIds)('%s: every message of a drawn run keeps the bound', async (protocol) => {
  const options = { protocol, liars: false, small: true, gst: true };
  const drawn = drawScenario(1, options, known.protocols[protocol]);
  const scenario = { ...drawn, until: { ...drawn.until, ms: 6000 } };
  const { events } = await runSession({ scenario, commands: [], hashes: false });
  const { atMs, deltaMs } = scenario.network.gst;
  const sent = events.flatMap((event) => event.sent);
  const slack = sent.map(({ sentAt, dueAt }) => Math.max(sentAt, 1000 * atMs) + 1000 * deltaMs - dueAt);
  expect(Math.min(...slack)).toBeGreaterThanOrEqual(0);
  expect(sent.some(({ sentAt, dueAt }) => dueAt - sentAt > 1000 * deltaMs)).toBe(true);
});
