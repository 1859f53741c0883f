/** Safety and liveness have their own assumptions, and a report says which of them a run has broken. */
import { describe, expect, it } from 'vitest';
import { builtIn } from '../../src/assembly/protocols.ts';
import { reportAsJson, reportAsText } from '../../src/cli/run/format.ts';
import { byzantineCluster } from '../../src/core/kernel/cluster.ts';
import { describeLimit } from '../../src/core/text/assumptions.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { faultyWith } from '../support/faulty.ts';
import { crash, damage, loss, reportOf } from '../support/runs/faults.ts';

const lapsed = ({ guarantees: { safety, liveness } }) =>
  [safety, liveness].map(({ broken }) => broken.map(({ kind }) => kind).join());
const violated = ({ verdicts }) => verdicts.filter(({ verdict }) => verdict === 'violated');
const lie =
  (as: string, more = {}) =>
  (replica: number) => ({ atMs: 0, do: 'behave', replica, as, ...more });
const gst = (deltaMs: number, atMs = 0) => ({
  delayMs: { min: deltaMs, max: deltaMs },
  gst: { atMs, deltaMs },
});
const withQuorum = (quorum: number, replicas: number, acts = [], faults = undefined) =>
  reportOf('pbft', acts, {
    protocol: { id: 'pbft', replicas, ...(faults && { faults }), options: { own: { quorum } } },
    workload: { count: 2, clients: 2, everyMs: 0 },
    until: { quiet: true, ms: 2_000 },
  });

describe.each(Object.keys(builtIn))('%s', (id) => {
  it('loses only liveness to crashes, unless it runs in lock-step', async () => {
    const { faulty } = (await reportOf(id, [])).guarantees.liveness;
    const down = (count: number) => reportOf(id, [3, 2, 1, 0].slice(0, count).map(crash));
    expect(lapsed(await down(faulty))).toEqual(['', '']);
    const isLockStep = builtIn[id].spec?.assumes.includes('lock-step');
    expect(lapsed(await down(faulty + 1))).toEqual(isLockStep ? ['crashes', 'crashes'] : ['', 'count']);
  });

  it('loses safety to one liar more than it states', async () => {
    const { liars } = (await reportOf(id, [])).guarantees.safety;
    for (const count of [liars, liars + 1]) {
      const { guarantees } = await reportOf(id, [3, 2, 1].slice(0, count).map(lie('silent')));
      expect(guarantees.safety.applies).toBe(count === liars);
    }
  });

  it.each([{ do: 'drop-all' }, { do: 'delay-all', byMs: 700 }])(
    'after GST, $do excuses only what assumes timing',
    async (rule) => {
      const more = { network: gst(10), until: { ms: 1_500 } };
      const { safety, liveness } = (await reportOf(id, [{ ...rule, atMs: 0, from: 0 }], more)).guarantees;
      expect(safety.applies).toBe(safety.timing === 'asynchrony');
      expect(liveness.applies).toBe(liveness.timing === 'asynchrony' && rule.do === 'delay-all');
    },
  );
});

describe('a chosen quorum', () => {
  it.each([1, 2, 3])('of all four keeps a client from believing %i liars', async (count) => {
    const report = await withQuorum(4, 4, [0, 1, 2].slice(0, count).map(lie('garbage-replies')), 1);
    expect([report.guarantees.safety.liars, violated(report), report.clients.accepted]).toEqual([3, [], 0]);
  });

  it('of 6 among 7 is safe with three colluders', async () => {
    const colluders = [0, 1, 2].map((id, _, all) =>
      lie('collude', { with: all.filter((other) => other !== id), a: [3, 4], b: [5, 6] })(id),
    );
    const report = await withQuorum(6, 7, colluders);
    expect([violated(report), lapsed(report)]).toEqual([[], ['', 'count']]);
    expect(report.commits.length).toBeGreaterThan(0);
  });

  it('of 3 among 5 is live with two crashes', async () => {
    const report = await withQuorum(3, 5, [0, 1].map(crash));
    expect([lapsed(report), report.tolerance.tolerated, report.clients.accepted]).toEqual([
      ['', ''],
      true,
      2,
    ]);
  });

  it.each([
    [5, 9, 2, ['quorum-size', 'quorum-size'], '2q − n > f'],
    [5, 8, 2, ['quorum-size', 'quorum-size'], '2q − n > f'],
    [2, 4, 0, ['quorums', ''], '2q − n > f'],
    [6, 7, 2, ['', 'quorum-size'], 'q ≤ n − f'],
    [9, 4, 0, ['', 'quorum-size'], 'q ≤ n'],
  ])('of %i among %i is blamed with %i liars', async (q, n, f, kinds, inequality) => {
    const report = await withQuorum(q, n, [2, 3].slice(0, f).map(lie('silent')), f);
    const json = JSON.parse(reportAsJson(report, 0));
    expect([lapsed(json), json.quorumWarning]).toEqual([kinds, expect.stringContaining(inequality)]);
  });

  it('is explained before it is run', async () => {
    const engine = createEngine();
    await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline');
    const { faulty, warning } = await engine.previewGuarantees({ own: { quorum: 4 } });
    expect([faulty.safety.liars, faulty.liveness.faulty]).toEqual([3, 0]);
    expect(describeLimit(faulty, 'liveness') + warning).toMatch(/all 4.*q ≤ n − f/);
    expect((await engine.previewGuarantees({ replicas: 7, own: { quorum: 5 } })).warning).toBeNull();
  });
});

it.each([
  ['a lost disk and a damaged state', [loss, { ...damage, replica: 2 }], {}, ['count', 'count']],
  [
    'a partition',
    [
      {
        do: 'partition',
        groups: [
          [0, 1],
          [2, 3],
        ],
      },
    ],
    {},
    ['', 'disconnected'],
  ],
  [
    'a client that asks only a crashed replica',
    [crash(3), { do: 'submit', to: 3, row: { kind: 'deposit', account: 1, asset: 'USD', amount: '1' } }],
    { workload: { count: 0 } },
    ['', 'one-replica'],
  ],
  ['an end before GST', [], { network: gst(10, 1_000) }, ['', 'before-gst']],
])('the report names %s', async (_, acts, more, kinds) => {
  const report = await reportOf('pbft', acts, more);
  expect(lapsed(report)).toEqual(kinds);
  expect(reportAsText(report, 0)).toContain(report.guarantees.liveness.because);
});

it('a warning names only an inequality that fails', async () => {
  const report = await reportOf('ben-or', [], { protocol: { id: 'ben-or', replicas: 4, faults: 2 } });
  expect(report.quorumWarning).toContain('2q > n');
});

it('a slow network is too much only for timeouts that do not grow', async () => {
  const slow = async (id: string) => lapsed(await reportOf(id, [], { network: gst(2_000) }));
  expect(await slow('pbft')).toEqual(['', '']);
  expect(await Promise.all(Object.keys(builtIn).map(slow))).toContainEqual(['', 'timeouts']);
});

it('a protocol that declares too small a quorum is held to its f', () => {
  expect(faultyWith({ lied: [0] }, { ...byzantineCluster, quorum: () => 2 }).safety.broken).toEqual([]);
});

it('liars that come after a violation do not excuse it', async () => {
  const late = [2, 3].map(lie('garbage-replies', { atMs: 300 }));
  const report = await reportOf('pbft', late, {
    protocol: { id: 'pbft', replicas: 4, bugs: ['short-commit-quorum'] },
    workload: { count: 8, everyMs: 100 },
    until: { violated: 'client-sound', ms: 2_000 },
  });
  expect([report.tolerance.tolerated, report.guarantees.safety.applies]).toEqual([false, true]);
});
