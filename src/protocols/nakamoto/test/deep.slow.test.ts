/** A partition ends the miners' guarantees, but the deep swarm still demands that they agree again. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { runDeep } from '../../../explore/deep/run.ts';
import { steps } from '../steps.ts';

it('the deep swarm finds miners that cannot fetch the other branch of a fork', async () => {
  const play = () => runDeep('nakamoto', 3, { focus: 'recovery' });
  expect(await play()).toMatchObject({ ending: 'recovered', failure: null });

  const ignoring = vi.spyOn(steps.receive, 'FETCH-BLOCK').mockImplementation(() => {});
  onTestFinished(() => ignoring.mockRestore());
  const { failure, report } = await play();
  expect([failure?.property, report.guarantees.liveness.applies]).toEqual(['convergence', false]);
});
