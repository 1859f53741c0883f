/** Election timeouts for single replicas, and with any range. */
import { expect, it } from 'vitest';
import { runWritten } from '../../../../test/support/runs/written.ts';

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

it.each([
  [{ electionMs: { min: 200, max: 100 } }, 'electionMs/max'],
  [{ electionMs: [100, 0] }, 'electionMs/1'],
  [{ electionMs: { min: 200 } }, 'electionMs'],
  [{ heartbeatMs: [50, 60] }, 'heartbeatMs'],
  [{ preVote: [1] }, 'preVote'],
])('refuses %j', async (own, place) => {
  await expect(run(own)).rejects.toThrow(`/own/${place}`);
});
