/** The default scenario shows why A survives a crash of its leader, whenever that comes. */
import { expect, it } from 'vitest';
import { type Sandbox, sandbox } from '../../../../../test/support/app/sandbox.ts';

const crash = { do: 'crash', replica: 0 } as const;

/** Delivers until the caption tells this rule, and returns its fact with the reason on the stage. */
async function playTo(page: Sandbox, rule: string) {
  for (let presses = 0; presses < 12; presses++) {
    await page.play(1);
    const { facts, reason } = page.now().frame.narration;
    const fact = facts.find(({ code }) => code === `pbft/${rule}`);
    if (fact) return { fact, reason, words: page.caption().words };
  }
  throw new Error(`expected a caption for ${rule}, found none`);
}

it.each([1, 2, 3])('after %i deliveries, the others commit A without the leader', async (deliveries) => {
  const page = await sandbox('first-light');
  await page.play(deliveries);
  await page.act([crash]);
  const { fact, reason, words } = await playTo(page, 'committed');
  expect(fact.who).toEqual([1, 2, 3]);
  expect(reason.parts).toMatchObject([{ form: 'count', value: fact.values[0], needed: 3 }]);
  expect(words).toMatch(reason.parts[0].voters.includes(0) ? /R0 had voted/ : /leader R0.*quorum/);
});

it('before the proposal, the new leader has nothing to carry over', async () => {
  const page = await sandbox('first-light');
  await page.act([crash]);
  const { fact, reason } = await playTo(page, 'send-new-view');
  expect([fact.because.case, fact.isKey]).toEqual(['nothing', undefined]);
  expect(reason.parts).toMatchObject([{ form: 'reports', chosen: null }]);
});

it('if the COMMITs are lost too, the new leader must propose A again', async () => {
  const page = await sandbox('first-light');
  await page.play(2);
  await page.act([{ do: 'drop-all', type: 'COMMIT', view: 0 }]);
  const [A] = (await playTo(page, 'prepared')).fact.values;
  await page.act([crash]);
  const { fact, reason } = await playTo(page, 'send-new-view');
  expect(fact).toMatchObject({ who: [1], isKey: true, because: { digest: A, reporters: [1, 2, 3] } });
  expect(reason.parts).toMatchObject([{ form: 'reports', chosen: A }]);
});
