/** Of two payments that spend the same money, one is made and one is refused, and the caption says which. */
import { describe, expect, it } from 'vitest';
import * as registry from '../../../src/protocols/registry.ts';
import { sandbox } from '../../support/app/sandbox.ts';

const scenarios = Object.values(registry).flatMap(
  ({ opensOn, scenarios }) => opensOn ?? scenarios[0]?.id ?? [],
);

describe.each(scenarios)('%s', (id) => {
  it.for([0, 2])('after %i deliveries', async (deliveries, { skip }) => {
    const page = await sandbox(id);
    if (page.now().info.task !== undefined) return skip('it has no ledger');
    await page.play(deliveries);
    await page.act(await page.engine.rivalPayments(page.now().frame.cursor));
    const sent = page.now().frame;
    expect(page.caption().words).toBe(sent.rivals.text);
    const rivals = sent.clients.slice(-2).map(({ request }) => request);
    expect(rivals.map(({ state }) => state)).toEqual(['waiting', 'waiting']);
    const told = [];
    for (let count = 0; count < 100 && (await page.play(1)) > 0; count++)
      if (page.now().frame.rivals?.isNews) told.push(page.caption().words);
    const { clients, rivals: end } = page.now().frame;
    const inState = (wanted) => clients.slice(-2).find(({ request }) => request.state === wanted).request;
    const [paid, refused] = ['accepted', 'rejected'].map((state) => inState(state).operation.short);
    expect(end.text).toMatch(new RegExp(`${paid} is made.*${refused} is refused`));
    expect(told).toEqual([end.text]);
    expect(page.caption().words).toContain(end.text);
  });
});

it.each([true, false])('with an idle client, tells only of the button’s rival: %s', async (isByButton) => {
  const page = await sandbox('hotstuff-first');
  await page.play();
  const [first, { newClient, ...scripted }] = await page.engine.rivalPayments(page.now().frame.cursor);
  await page.act([first, isByButton ? { ...scripted, newClient } : scripted]);
  expect(page.now().frame.clients).toHaveLength(3);
  expect(page.now().frame.rivals !== undefined).toBe(isByButton);
});

it('tells a crash that follows the last answer at once', async () => {
  const page = await sandbox('pbft-log');
  await page.act(await page.engine.rivalPayments(page.now().frame.cursor));
  await page.play();
  expect(page.now().frame.rivals.isNews).toBe(true);
  await page.use('crash', 2);
  expect(page.caption().words).toMatch(/^R2 /);
});
