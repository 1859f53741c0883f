/** A named lie from the editor leaves the user's control of the liars as it was. */
import { expect, it } from 'vitest';
import { listNamedLies, planNamedLie } from '../../../src/app/controls/lies/named-lies.ts';
import { takeLiar } from '../../support/app/liar.ts';
import { sandbox } from '../../support/app/sandbox.ts';

/** Returns the replicas that the user controls afterwards. */
async function tell(page, liar: number, name: string, values = {}) {
  const { frame, info } = page.now();
  const lie = listNamedLies(frame, info, liar).find(({ id }) => id === name);
  await page.press(page.engine.applyFault(frame.cursor, planNamedLie(lie, frame.replicas[liar], values)));
  return page.now().frame.replicas.flatMap(({ id, isControlled }) => (isControlled ? id : []));
}

it.each([{ to: [1] }, { to: [1], also: true }])(
  'keeps the control with the parameters %j',
  async (values) => {
    const page = await sandbox('first-light');
    await takeLiar(page, 0);
    expect(await tell(page, 0, 'silent-to', values)).toEqual([0]);
  },
);

it('keeps the control when another replica joins in a conspiracy', async () => {
  const page = await sandbox('first-light');
  await takeLiar(page, 0);
  expect(await tell(page, 1, 'conspiracy')).toEqual([0, 1]);
});

it.each(['silent', 'conspiracy'])('does not take control with the lie %s', async (name) => {
  expect(await tell(await sandbox('first-light'), 0, name)).toEqual([]);
});
