/**
 * A laggard that learns of an old commit keeps the timeout that the failed views since then have given it.
 */
import { expect, it } from 'vitest';
import { runDeep } from '../../../explore/deep/run.ts';

it('a distant leader has time to fetch the block that a liar keeps from it', async () => {
  const { scenario, commands, failure, ending } = await runDeep('jolteon', 502_364, { focus: 'decisions' });
  expect(scenario.network.links[0].from).toBe(0);
  expect(commands.find(({ as }) => as === 'tell').lies[0].nothing).toEqual([0]);
  expect({ failure, ending }).toEqual({ failure: null, ending: 'recovered' });
});
