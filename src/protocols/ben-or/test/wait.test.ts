/** Ben-Or counts proposals of every value, so a replica that has restarted cannot blame them for its wait. */
import { expect, it } from 'vitest';
import { drawnFor } from '../../../../test/support/explanations/drawn.ts';
import { createEngine } from '../../../engine/engine.ts';

const END_OF_RUN = 525;

it('proposals from before a restart are not counted', async () => {
  const engine = createEngine();
  await engine.open({ kind: 'json', value: drawnFor('ben-or', 898) }, 'inline', END_OF_RUN);
  const [{ missing }] = (await engine.reasonOf(END_OF_RUN, 0)).parts;
  const uncounted = missing.filter(({ cause }) => cause === 'uncounted');
  expect(uncounted.map(({ from }) => from)).toEqual([1, 2, 3, 4, 8]);
});
