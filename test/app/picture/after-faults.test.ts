/** What the caption says about a leader that returns or is replaced, and about a broadcast that stalls. */
import { expect, it } from 'vitest';
import { sandbox } from '../../support/app/sandbox.ts';
import { choose } from '../../support/app/sentences.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

it.each([
  ['the leader after an election', 2, 5, true],
  ['the leader at once', 2, 0, true],
  ['a follower', 0, 1, false],
])('Raft recovers %s', async (_, replica, deliveries, hasLed) => {
  const page = await sandbox('raft-first');
  await page.play(4);
  await page.use('crash', replica);
  await page.play(deliveries);
  await page.act([{ do: 'recover', replica }]);
  expect(page.now().frame.narration.consequence !== undefined).toBe(hasLed);
  says(page.caption().words);
});

it('a slow leader is not among those that time out under it', async () => {
  const page = await sandbox('tendermint-payment');
  await page.use('delay', 0);
  await choose(page, 0, 'Delay', /timeout/);
  const isLeaderTold = () => page.now().frame.narration.facts[0]?.kind === 'leader';
  for (let presses = 0; presses < 10 && !isLeaderTold(); presses++) await page.play(1);
  says(page.caption().words);
});

it('a broadcast that has reached one replica lacks votes', async () => {
  const page = await sandbox('bracha-first');
  for (const { id, to } of page.now().frame.inFlight) if (to !== 1) await page.use('drop', id);
  await page.use('crash', 0);
  await page.play();
  expect(page.caption().said).toMatchObject({ rest: { kind: 'few-votes', replica: 1, vote: 'ECHO' } });
  says(page.caption().words);
});
