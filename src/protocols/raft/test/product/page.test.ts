/** What the page shows of Raft, and what its guide says. */

import { expect, it } from 'vitest';
import { eraNames } from '../../../../../test/support/app/eras.ts';
import { good, openScenario } from '../../../../../test/support/pages.ts';

it('the names of terms wait for the election', async () => {
  const { at } = await openScenario('raft-first', 20);
  expect(eraNames(at)).toEqual(['term 0', 'term 1', 'term 1 · R2']);
});

it('two requests of one leader do not compete: the message that carries them names their slots', async () => {
  const { engine, at } = await openScenario('raft-first', 20);
  const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '10' };
  good(await engine.intervene(at.frame.cursor, { do: 'submit', row }));
  const { frame } = good(await engine.move(at.frame.cursor, { kind: 'commit' }));
  expect(Object.keys(frame.payments).length).toBeGreaterThan(1);
  expect(frame.contested).toEqual([]);
});
