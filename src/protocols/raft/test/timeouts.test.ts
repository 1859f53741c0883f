/** Election timeouts for single replicas, and with any range. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';
import { findBrokenPromises } from '../../../core/run/broken-promises.ts';

const run = (own, more = {}) =>
  runWritten({ protocol: { id: 'raft', replicas: 5, options: { own } }, ...more });

it('R1 with 150 ms leads term 2 before R2 with 200 ms', async () => {
  const delays = [
    [1, 2, 25],
    [1, 4, 20],
    [2, 3, 30],
    [2, 4, 15],
    [3, 4, 5],
  ];
  const links = delays.flatMap(([a, b, delayMs]) => [
    { from: a, to: b, delayMs },
    { from: b, to: a, delayMs },
  ]);
  const { sent } = await run(
    { electionMs: [120, 150, 200, 400, 400], random: false },
    {
      network: { delayMs: 10, links },
      commands: [{ atMs: 1000, do: 'crash', replica: 0 }],
      until: { ms: 1350, quiet: false },
    },
  );
  const last = sent.findLast(({ message }) => message.type === 'HEARTBEAT');
  expect(last).toMatchObject({ from: 1, message: { term: 2 } });
});

it('draws each timeout from its range', async () => {
  const { events } = await run({ electionMs: { min: 150, max: 175 } });
  const times = events
    .flatMap(({ effects = [] }) => effects)
    .filter(({ kind, timer }) => kind === 'arm' && timer === 'election')
    .map(({ after }) => after);
  expect(new Set(times).size).toBeGreaterThan(4);
  expect(times.filter((time) => time < 150_000 || time > 175_000)).toEqual([]);
});

it('longer timeouts let an election succeed on a slow network', async () => {
  const slow = { network: { delayMs: 450 }, until: { ms: 10_000 } };
  expect((await run({}, slow)).report.clients.accepted).toBe(0);
  expect((await run({ electionMs: { min: 1500, max: 6000 } }, slow)).report.clients.accepted).toBe(1);
});

it.each([120, 145])('a pre-vote leaves time for the election at a delay of %i ms', async (delayMs) => {
  const slow = { network: { delayMs }, until: { ms: 3000 } };
  const { report } = await run({ preVote: true, electionMs: [400, 700, 700, 700, 700] }, slow);
  expect(report.clients.accepted).toBe(1);
});

// R0 has the older log. It deposes R2, whose timer then runs out just before that of R0.
it.each([{ random: false }, { electionMs: [400, 500, 700] }])(
  'names the fixed timeouts of %j when they split every election',
  async (own) => {
    const { report } = await runWritten({
      protocol: { id: 'raft', replicas: 3, options: { own, clientRetryMs: 2000 } },
      network: { delayMs: 140 },
      workload: { count: 0 },
      commands: [
        { atMs: 0, do: 'crash', replica: 0 },
        { atMs: 0, do: 'drop-all', type: 'APPEND-ENTRIES', to: 0 },
        { atMs: 1, do: 'expire', replica: 1, timer: 'election' },
        { atMs: 1000, do: 'recover', replica: 0 },
        { atMs: 1500, do: 'crash', replica: 1 },
        { atMs: 1500, do: 'lift' },
        { atMs: 1500, do: 'read', account: 1 },
      ],
      until: { ms: 90_000 },
    });
    const { verdict, stall } = report.verdicts.find(({ property }) => property === 'progress');
    expect([verdict, findBrokenPromises(report)]).toEqual(['violated', []]);
    expect(stall.causes).toContainEqual({ kind: 'fixed-timeouts', replicas: [0, 2] });
  },
);

it('names fixed timeouts also when no request waits, but a laggard needs a leader', async () => {
  const { report } = await runWritten({
    protocol: { id: 'raft', replicas: 3, options: { own: { random: false } } },
    network: { delayMs: 120, links: [{ from: 1, to: 0, delayMs: 20 }] },
    workload: { count: 0 },
    commands: [
      { atMs: 0, do: 'crash', replica: 0 },
      { atMs: 1300, do: 'crash', replica: 1 },
      { atMs: 1300, do: 'recover', replica: 0 },
    ],
    until: { quiet: false, ms: 90_000 },
  });
  const { verdict, stall } = report.verdicts.find(({ property }) => property === 'catch-up');
  expect([verdict, findBrokenPromises(report)]).toEqual(['violated', []]);
  expect(stall.causes).toContainEqual({ kind: 'fixed-timeouts', replicas: [0, 2] });
});

it.each([
  [{ electionMs: { min: 200, max: 100 } }, 'electionMs/max'],
  [{ electionMs: [100, 0] }, 'electionMs/1'],
  [{ electionMs: { min: 200 } }, 'electionMs'],
  [{ heartbeatMs: [50, 60] }, 'heartbeatMs'],
  [{ preVote: [1] }, 'preVote'],
])('refuses %j', async (own, place) => {
  await expect(run(own)).rejects.toThrow(`/own/${place}`);
});
