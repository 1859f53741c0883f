/** The caption of a violation is short, and stays true while the run goes on. */
import { expect, it } from 'vitest';
import * as registry from '../../../src/protocols/registry.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

it.runIf('raft' in registry)('a lost disk loses a committed payment, which then comes back', async () => {
  const page = await sandbox('raft-first');
  await page.play(4);
  await page.use('drop', page.now().frame.inFlight.find(({ from, to }) => from === 2 && to === 1).id);
  await page.play(3);
  await page.use('crash', 2);
  await page.use('crash', 0);
  await page.choose(0, 'lose-disk');
  await page.act([{ do: 'recover', replica: 0 }]);
  await page.play();
  const { broken } = page.now().frame;
  expect(broken.template.because).toMatchObject({ replica: 1, slot: 1 });
  says(page.caption().words);
  await page.play(2);
  says(page.caption().words);
  await page.play();
  says(page.caption().words);
});

it.runIf('bracha' in registry)(
  'a stalled broadcast says who waits, and names no cut after healing',
  async () => {
    const page = await sandbox('bracha-first');
    await page.act([{ do: 'partition', groups: [[0, 1, 2], [3]] }]);
    for (const { id, to } of page.now().frame.inFlight) if (to === 3) await page.use('drop', id);
    await page.play();
    says(page.caption().words);
    await page.act([{ do: 'heal' }]);
    await page.play(1);
    expect(page.now().frame.narration.alarm.join(' ')).not.toContain('cut off');
    says(page.now().frame.narration.alarm.join(' '));
  },
);
