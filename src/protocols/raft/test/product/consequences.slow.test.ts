/** What the page says about a follower that is cut off, and about a lost disk. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';
import { tellStory } from '../../../../../test/support/app/story.ts';
import { faultStatus } from '../../../../app/guarantees/status.ts';

it('tells that a cut-off follower raises its term, and deposes the leader on its return', async () => {
  const { claims, facts, captions } = await tellStory('raft-first', 12, {
    3: [{ do: 'partition', groups: [[0], [1, 2]] }],
    9: [{ do: 'heal' }],
  });
  expect(claims).toContain('cut-off candidate');
  expect(facts.find(({ code }) => code === 'raft/deposed')).toMatchObject({ who: [2], others: [0] });
  // Deliver stops there, before the next election begins.
  const { frame } = captions.find((told) => told.facts[0]?.code === 'raft/deposed');
  expect(frame.replicas[0].glyph.view).toBe(frame.replicas[2].glyph.view);
});

it('blames the lost disk, and not a crash', async () => {
  const page = await sandbox('raft-first');
  await page.play(4);
  await page.choose(1, 'lose-disk');
  expect(faultStatus({ ...page.now(), verdicts: [] }).text).toMatch(/disk/);
  await page.use('crash', 2);
  expect(page.caption().words).toMatch(/R1 [^.]*disk/);
});
