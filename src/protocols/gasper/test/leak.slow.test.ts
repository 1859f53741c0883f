/** The inactivity leak gives up safety. The report and the page say so once it has taken stake. */
import { expect, it } from 'vitest';
import { pageSession, runTo, scenarioFrom } from '../../../../test/support/pages.ts';
import { runScenario } from '../../../assembly/run.ts';

const halves = {
  atMs: 500,
  do: 'partition',
  groups: [
    [0, 1],
    [2, 3],
  ],
};

function sessionOf(leak: boolean, commands: readonly object[], ms: number) {
  const protocol = { id: 'gasper', replicas: 4, options: { own: { leak } } };
  const scenario = scenarioFrom({ protocol, workload: { count: 20 }, commands, until: { ms } });
  return pageSession({ scenario, commands: [] });
}

it('a fork after a long cut is blamed on the leak', async () => {
  const session = sessionOf(true, [halves], 40_000);
  const { verdicts, tolerance, events } = await runScenario(session.scenario, session.rows);
  const beyond = [{ kind: 'leak', replicas: [] }];
  expect(verdicts).toContainEqual(expect.objectContaining({ property: 'agreement', verdict: 'violated' }));
  expect(tolerance).toMatchObject({ tolerated: false, beyond, because: expect.stringContaining('leak') });
  const page = await runTo(session, events);
  expect(page.frame(events).broken?.faulty.beyond).toEqual(beyond);
  expect([50, events - 50].map((cursor) => page.frame(cursor).faulty.beyond)).toEqual([undefined, beyond]);
});

it.each([
  ['a long cut without the leak', false, [halves]],
  ['a cut that ends before the leak begins', true, [halves, { atMs: 1500, do: 'heal' }]],
  ['one crash, beside which the chain stays final', true, [{ atMs: 0, do: 'crash', replica: 3 }]],
])('%s is tolerated', async (_, leak, commands) => {
  const { scenario, rows } = sessionOf(leak, commands, 8000);
  expect((await runScenario(scenario, rows)).tolerance?.tolerated).toBe(true);
});
