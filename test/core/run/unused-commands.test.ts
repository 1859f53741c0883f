/** No command is skipped silently. */
import { expect, it } from 'vitest';
import { publicReport, reportAsText } from '../../../src/cli/run/format.ts';
import { runWritten } from '../../support/runs/written.ts';

const both = (atMs, verb) => [2, 3].map((replica) => ({ atMs, do: verb, replica }));
const lies = [0, 1].map((replica) => ({ atMs: 0, do: 'behave', replica, as: 'collude' }));
const outage = (atMs) => [...both(0, 'crash'), ...both(atMs, 'recover')];

it.each([59_999, 100_000])('without a time limit, a run goes on after a command at %d ms', async (atMs) => {
  const { report } = await runWritten({ commands: outage(atMs) });
  expect([report.endedBecause, report.clients.accepted, report.notReached]).toEqual(['quiet', 1, undefined]);
});

it.each([
  ['time', { until: { ms: 100 } }],
  ['commits', { until: { commits: 1 } }],
  ['violation', { commands: [...lies, ...both(900, 'crash')], until: { violated: 'certificates' } }],
])('a run that ends by %s names the commands that it has not reached', async (end, more) => {
  const { report } = await runWritten({
    commands: both(900, 'crash'),
    workload: { count: 2, clients: 2 },
    ...more,
  });
  expect([report.endedBecause, publicReport(report, 0).notReached.map(({ atMs }) => atMs)]).toEqual([
    end,
    [900, 900],
  ]);
  expect(reportAsText(report, 0)).toContain(report.notReached[1].text);
});

const link = (verb) => ({ do: verb, from: 1, to: 2 });
const behave = (as) => ({ do: 'behave', replica: 3, as });
it.each([
  [
    [
      { do: 'drop-all', view: 7 },
      { do: 'delay-all', view: 0, byMs: 1 },
    ],
    [0],
  ],
  [[link('cut'), { do: 'heal' }, { do: 'heal' }], [2]],
  [
    [link('cut'), link('cut'), link('mend'), link('mend')],
    [1, 3],
  ],
  [[behave('honest'), behave('silent'), behave('honest')], [0]],
])('warns of those among %j that have no effect', async (commands, times) => {
  const { report } = await runWritten({ commands: commands.map((command, atMs) => ({ atMs, ...command })) });
  expect(report.warnings.map(({ atMs }) => atMs)).toEqual(times);
});

it.each([
  [{ from: [0], to: [3] }, 0],
  [{ view: 8 }, 2],
])('an act of two rules, one of them for %j, gets %d warnings', async (pattern, count) => {
  const commands = [
    { atMs: 0, do: 'drop-all', view: 7 },
    { atMs: 0, joins: true, do: 'drop-all', ...pattern },
  ];
  const { report } = await runWritten({ commands });
  expect(report.warnings ?? []).toHaveLength(count);
});
