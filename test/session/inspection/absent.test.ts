/** A selection can lie in the future or in another branch. The page then says so, and reports no mistake. */

import { expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { absentWords } from '../../../src/session/inspection/text/absent.ts';
import { good } from '../../support/pages.ts';

it('says why each kind of selection cannot be shown', async () => {
  const engine = createEngine();
  good(await engine.open({ kind: 'catalogue', id: 'first-light' }, 'inline'));
  await engine.move(0, { kind: 'quiet' });
  const later = { problem: 'This message is not sent yet.' };
  expect(await engine.message(1, 'r0>c0#1')).toEqual(later);
  expect(await engine.lieSheet(1, { liar: 0, message: 'r0>c0#1' })).toEqual(later);
  expect(await engine.message(1, 'r0>c0#99')).toEqual({ problem: absentWords.message(false) });
  expect(await engine.certificate(1, 1, 1, 0)).toEqual({ problem: absentWords.certificate(1, 1) });
  expect(await engine.event(9_999)).toEqual({ problem: absentWords.event(9_999) });
  const { frame } = good(await engine.intervene(6, { do: 'crash', replica: 1 }));
  expect(await engine.compareLedgers(frame.cursor, 0, 1)).toEqual({ problem: absentWords.ledger(1) });
});
