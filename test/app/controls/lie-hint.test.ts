/** The hint of the Lie tool recommends the leader only where a lying leader is the worst liar. */
import { expect, it } from 'vitest';
import { lieHint } from '../../../src/app/controls/fault-tools/hint.tsx';
import { sandbox } from '../../support/app/sandbox.ts';

it.each([
  ['first-light', true],
  ['nakamoto-first', false],
  ['generals-first', false],
  ['raft-first', false],
])('%s recommends the leader: %s', async (id, recommends) => {
  const page = await sandbox(id);
  await page.play(6);
  const { frame, info } = page.now();
  const [, detail] = lieHint(frame, info);
  expect(detail.includes('leader')).toBe(recommends);
});
