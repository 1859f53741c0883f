/** What the caption and the badge say if the sender of a broadcast stops before it has sent its value. */
import { expect, it } from 'vitest';
import { livenessStatus } from '../../../src/app/guarantees/status.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

const broadcasts = packs
  .filter(({ definition }) => definition.spec?.solves === 'broadcast')
  .map(({ opensOn, scenarios }) => opensOn ?? scenarios[0].id);

async function statusOf(page) {
  const { frame, info } = page.now();
  return livenessStatus({ frame, info, verdicts: await page.engine.verdicts(frame.cursor) });
}

it.each(broadcasts)('%s: the badge says "live" only if the others decide', async (id) => {
  const page = await sandbox(id);
  await page.use('crash', 0);
  expect(page.now().frame.inFlight).toEqual([]);
  says(page.caption().words);
  await page.play();
  const haveDecided = page
    .now()
    .frame.replicas.slice(1)
    .every(({ decided }) => decided !== undefined);
  const { state, text } = await statusOf(page);
  expect(state).toBe(haveDecided ? 'holds' : 'warning');
  says(text);
});
