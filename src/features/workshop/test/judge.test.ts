/** One stage without its search, so that the quick suite runs the workshop's judge. */
import { afterAll, expect, it } from 'vitest';
import { unload } from '../../../../test/support/cli/custom-protocols.ts';
import { judge, readStage } from '../../../../test/support/workshop.ts';

afterAll(unload);

it('a stored attack breaks the starting code of stage 2, and its solution passes', async () => {
  const { text, start, solution } = readStage(2);
  expect((await judge(text, start)).failed).toMatchObject({ kind: 'stored', verdict: 'agreement' });
  expect((await judge(text, solution)).status).toBe('passed');
});
