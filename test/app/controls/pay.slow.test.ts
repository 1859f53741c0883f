/** One press of Pay sends a payment that depends on no other. */
import { describe, expect, it } from 'vitest';
import { packs } from '../../../src/assembly/protocols.ts';
import { transfer } from '../../../src/core/scenario/builders.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';

const withLedger = packs.filter(({ lookAlike }) => lookAlike !== undefined);

async function pay(page: Sandbox, ...receivers: (number | undefined)[]): Promise<void> {
  for (const to of receivers) await page.act([{ do: 'pay', ...(to !== undefined && { to }) }]);
}

async function wait(page: Sandbox, ms: number): Promise<void> {
  const { cursor, at } = page.now().frame;
  await page.press(page.engine.move(cursor, { kind: 'time', target: at + 1000 * ms }));
}

const requestsOf = (page: Sandbox) => page.now().frame.clients.map(({ request }) => request);

it('opens each protocol with a ledger on a new id, and unlists only its look-alike', async () => {
  const runs = await createEngine().listRuns();
  expect(withLedger).toEqual(packs.filter(({ definition }) => (definition.spec?.solves ?? 'log') === 'log'));
  expect(runs.filter(({ isUnlisted }) => isUnlisted).map(({ id }) => id)).toEqual(
    withLedger.map(({ lookAlike }) => lookAlike),
  );
});

it.each(['pbft-log', 'raft-log'])('three presses give three slots in flight in %s', async (id) => {
  const page = await sandbox(id);
  await page.play();
  const before = page.now().frame.board.lastSlot;
  await pay(page, undefined, undefined, undefined);
  expect(requestsOf(page)).toMatchObject([1, 2, 3].map((account) => ({ account, state: 'waiting' })));
  await wait(page, 20);
  expect(page.now().frame.board.lastSlot).toBe(before + 3);
  expect(requestsOf(page).map(({ state }) => state)).toEqual(['waiting', 'waiting', 'waiting']);
});

it('pays on the majority’s side of a partition at once, and on the other side after it heals', async () => {
  const page = await sandbox('raft-log');
  await page.play();
  await page.act([{ do: 'partition', groups: [[2], [0, 1]] }]);
  await pay(page, 2, 2, 0, 1);
  await wait(page, 3000);
  expect(requestsOf(page).map(({ state }) => state)).toEqual(['waiting', 'waiting', 'accepted', 'accepted']);
  await page.act([{ do: 'heal' }]);
  await wait(page, 3000);
  expect(requestsOf(page).map(({ state }) => state)).toEqual(Array(4).fill('accepted'));
});

describe('when no payer is free', () => {
  it.each([
    ['pbft-log', 7],
    ['first-light', 1],
  ])('%s says so after %i presses, and queues the payment', async (id, free) => {
    const page = await sandbox(id);
    for (let press = 0; press <= free; press++) {
      await pay(page, undefined);
      expect(page.now().sideEffects !== undefined).toBe(press === free);
    }
    await page.play();
    const { clients } = page.now().frame;
    expect(clients.map(({ accepted }) => accepted)).toEqual([2, ...Array(free).fill(1)]);
    expect(clients.filter(({ rejected }) => rejected > 0)).toEqual([]);
  });

  it('a workload keeps its nonces', async () => {
    const page = await sandbox('fault-free');
    await wait(page, 2000);
    const [{ rejected }] = page.now().frame.clients;
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'start' }));
    await pay(page, undefined, undefined);
    await wait(page, 3000);
    const total = (key) => page.now().frame.clients.reduce((sum, client) => sum + client[key], 0);
    expect([total('accepted'), total('rejected')]).toEqual([22, rejected]);
  });
});

it('a payment from the form waits behind its payer’s open one', async () => {
  const page = await sandbox('pbft-log');
  await page.act([{ do: 'crash', replica: 1 }]);
  await pay(page, 1);
  await page.act([{ do: 'submit', row: transfer(2, 1, '5') }]);
  await wait(page, 500);
  await page.act([{ do: 'recover', replica: 1 }]);
  await wait(page, 3000);
  expect(page.now().frame.clients[1]).toMatchObject({ accepted: 2, rejected: 0 });
});
