/** A stall blames only what kept back something needed, and a rule that catches nothing changes nothing. */
import { expect, it } from 'vitest';
import { protocols } from '../../src/assembly/protocols.ts';
import { logIds, protocolIds } from '../support/runs/budget.ts';
import { runWritten } from '../support/runs/written.ts';
import { cuts } from '../support/stalls/cases.ts';

const lose = (type, more = {}) => ({ do: 'drop-all', type, ...more });
const crash = (replica) => ({ do: 'crash', replica });
const waitOf = ({ verdicts }) => verdicts.find(({ stall }) => stall);
const blamedIn = (report) => waitOf(report).stall.causes.map(({ kind, pattern }) => pattern?.type ?? kind);

async function run(id, commands, ms = 2000, more = {}) {
  const timed = commands.map((command) => ({ atMs: 0, ...command })).sort((a, b) => a.atMs - b.atMs);
  return (await runWritten({ protocol: { id, replicas: 4 }, commands: timed, until: { ms }, ...more }))
    .report;
}

/** Commands are events, so they shift the numbers of later events. */
const judgementOf = ({ verdicts, tolerance, guarantees }) => [
  verdicts.map(({ event: _, ...rest }) => rest),
  tolerance,
  guarantees,
];

it.each(protocolIds)('%s: rules that catch nothing change no verdict, reason or tolerance', async (id) => {
  const idle = [
    { do: 'drop-all', view: 9999 },
    { atMs: 3, do: 'delay-all', view: 9998, byMs: 50_000 },
    { atMs: 7, do: 'lift', view: 9998 },
  ];
  for (const [faults, ms] of [
    [[], 15],
    [[crash(2), crash(3)], 900],
    [cuts(0, [1, 0], [2, 0], [3, 0]), 900],
  ])
    expect(judgementOf(await run(id, [...faults, ...idle], ms))).toEqual(
      judgementOf(await run(id, faults, ms)),
    );
});

it.each(logIds)('%s: lost replies are blamed, and lost routine messages are not', async (id) => {
  const { slow, work } = protocols[id].cluster;
  const routine = protocols[id].idleTypes.filter((type) => type === 'STATUS').map((type) => lose(type));
  const report = await run(id, [...routine, lose('REPLY')], slow || work ? 9000 : 1500);
  expect(blamedIn(report)).toEqual(['REPLY']);
  expect(waitOf(report).because).toMatch(/^[^.]*REPLY/);
});

it.each(logIds)('%s: a rule that loses proposals is blamed, and not the links of the client', async (id) => {
  const { type } = protocols[id].messages.find(({ hue }) => hue === 'proposal');
  const report = await run(id, [lose(type)]);
  expect(blamedIn(report)).toEqual([type]);
  expect(waitOf(report).because).not.toContain('client');
});

it.each(logIds.filter((id) => protocols[id].heartbeats))(
  '%s: lost requests for votes are blamed',
  async (id) => {
    const { type } = protocols[id].messages.find(({ hue }) => hue === 'change');
    expect(blamedIn(await run(id, [lose(type)]))).toEqual([type]);
  },
);

const silent = { do: 'behave', replica: 3, as: 'silent' };
const split = {
  do: 'partition',
  groups: [
    [0, 1],
    [2, 3],
  ],
};
it.each([
  ['a tolerated crash', [crash(3), lose('COMMIT')], ['COMMIT']],
  ['a tolerated liar', [silent, lose('COMMIT')], ['COMMIT']],
  ['a tolerated cut', [...cuts(0, [2, 3]), lose('COMMIT')], ['COMMIT']],
  ['spare votes', [lose('PREPARE', { from: 3 }), lose('COMMIT')], ['COMMIT']],
  ['a short delay', [{ do: 'delay-all', type: 'PREPARE', byMs: 5 }, lose('COMMIT')], ['COMMIT']],
  ['a view that has passed', [lose('PREPARE', { view: 0 }), lose('COMMIT')], ['COMMIT']],
  ['routine messages', [lose('STATUS'), split], ['cut', 'cut']],
  ['a crash on one side of a partition', [crash(3), split], ['cut', 'cut']],
  [
    'a crash and a rule that are too much together',
    [crash(3), lose('COMMIT', { from: 2 })],
    ['COMMIT', 'crashed'],
  ],
  ['a crash and a liar', [crash(2), silent], ['crashed', 'lied']],
  ['a long delay', [{ do: 'delay-all', type: 'COMMIT', byMs: 9000 }], ['COMMIT']],
])('PBFT names only the real causes of a stall with %s', async (_, commands, blamed) => {
  expect(blamedIn(await run('pbft', commands))).toEqual(blamed);
});

it('an ordinary wait blames no crash while the others can supply the votes', async () => {
  expect(blamedIn(await run('pbft', [crash(3)], 35))).toEqual([]);
  expect(blamedIn(await run('pbft', [crash(0)], 500))).toEqual(['crashed']);
});

it('names a dropped rule, unless the wait is ordinary or no rule could help', async () => {
  const protocol = { id: 'pbft', replicas: 4, bugs: ['nobody-joins'] };
  const report = await run('pbft', [crash(0), ...cuts(0, ['c0', 3])], 2000, { protocol });
  expect(blamedIn(report)).toEqual(['crashed', 'cut', 'dropped-rule']);
  expect(report.guarantees.liveness.because).toContain('PB14');
  expect(blamedIn(await run('pbft', [], 15, { protocol }))).toEqual([]);
  expect(blamedIn(await run('pbft', [crash(0), crash(1)], 900, { protocol }))).toEqual(['crashed']);
});

it('names a full queue', async () => {
  const network = { delayMs: 10, bandwidthMbps: 0.002 };
  expect(blamedIn(await run('pbft', [crash(3)], 30_000, { network }))).toEqual(['full-queue']);
});

it.each(logIds)('%s: a run rests only when a recovered replica has learnt the view', async (id) => {
  const { simulatedMs } = await run(id, [crash(0)], 9000);
  const report = await run(id, [crash(0), { atMs: simulatedMs + 1, do: 'recover', replica: 0 }], 20_000);
  expect([report.endedBecause, new Set(report.replicas.map(({ view }) => view)).size]).toEqual(['quiet', 1]);
});

it('does not blame a liar that keeps back nothing that is awaited', async () => {
  const silent = (replica) => ({ do: 'behave', replica, as: 'silent' });
  const [one, two] = [await run('paxos', [silent(3)], 30), await run('paxos', [2, 3].map(silent), 30)];
  expect([blamedIn(one), blamedIn(two)]).toEqual([[], ['lied']]);
  expect(waitOf(one).because).toContain('No cause');
});
