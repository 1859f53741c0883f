/** However many commands meet a replica in one instant, its last process starts exactly once. */
import { expect, it } from 'vitest';
import { lieRun, violatedVerdicts } from '../../support/runs/lie-runs.ts';

const at = (atMs: number, acts: string) => acts.split(' ').map((act) => ({ atMs, do: act, replica: 1 }));
const run = (commands) => lieRun(commands, { count: 2 });

it.each([
  [['start', 'recover'], at(500, 'crash recover crash recover')],
  [['start', 'recover'], at(500, 'crash recover lose-disk recover')],
  [
    ['start', 'recover'],
    [...at(500, 'crash recover pause'), ...at(600, 'resume crash recover')],
  ],
  [['recover'], at(0, 'crash recover')],
  [['recover'], [...at(0, 'pause'), ...at(500, 'lose-disk recover')]],
])('gives the first inputs %j in case %#', async (expected, commands) => {
  const ran = await run(commands);
  const inputs = ran.events.flatMap(({ replica, input }) => (replica === 1 && input?.kind) || []);
  expect(inputs.filter((kind) => kind === 'start' || kind === 'recover')).toEqual(expected);
  expect(violatedVerdicts(ran)).toEqual([]);
});

it('refuses to corrupt a state that is still to be read from the disk', async () => {
  const { events } = await run([...at(500, 'crash recover corrupt'), ...at(501, 'corrupt')]);
  const corruptions = events.filter(({ command }) => command?.do === 'corrupt');
  expect(corruptions.map(({ refused }) => refused !== null)).toEqual([true, false]);
});

it('reports the last state of a replica whose new process crashed before its first step', async () => {
  const { report } = await run(at(500, 'crash recover crash'));
  expect(report.replicas[1].stateRoot).toBe(report.replicas[0].stateRoot);
});
