/** A pinned slot stays on the board, although a frame holds only the end of a long log. */
import { expect, it } from 'vitest';
import { keepOnBoard } from '../../../src/app/screens/sandbox/pinned-slot.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { scenarioFrom } from '../../support/pages.ts';

const PINNED = 3;

it('at once, while the log grows, and in a replica’s seat', async () => {
  const page = pageOnFake({ engine: createEngine() });
  const pay = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' };
  const opening = [{ account: 1, asset: 'USD', amount: '5000' }];
  const workload = { source: 'inline', opening, commands: Array(40).fill(pay), clients: 1 };
  const value = scenarioFrom({ protocol: { id: 'pbft', replicas: 4 }, workload });
  const slots = () => page.store.getState().frame.board.columns.map(({ slot }) => slot);
  await page.actions.open({ kind: 'json', value }, 1000);
  expect(slots()).not.toContain(PINNED);
  await keepOnBoard(page, PINNED);
  expect(slots()).toContain(PINNED);
  await page.actions.move({ kind: 'event', target: 1100 });
  expect(slots()).toContain(PINNED);
  await page.actions.setLocalView(1);
  expect(slots()).toContain(PINNED);
  await page.engine.pinSlot(null);
  await page.actions.setLocalView(null);
  expect(slots()).not.toContain(PINNED);
});
