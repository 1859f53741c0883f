/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';

it('a replica without a quorum of ECHOs joins the READYs, and all deliver', async () => {
  const { reasonsFor, keyFacts } = await givenReasons('bracha-passed-on', 5);
  expect(reasonsFor('echo', 1)[0].parts).toMatchObject([{ reports: [{ from: 0, value: 'A' }], chosen: 'A' }]);
  expect(reasonsFor('ready', 1)[0].parts).toMatchObject([{ value: 'A', voters: [0, 1, 2], needed: 3 }]);
  expect(reasonsFor('pass-on', 3)[0].parts).toMatchObject([
    { label: 'ECHOs', voters: [1, 2], needed: 3 },
    { label: 'READYs', voters: [1, 2], needed: 2 },
  ]);
  expect(reasonsFor('deliver', 2)[0].parts).toMatchObject([{ value: 'A', voters: [1, 2, 3], needed: 3 }]);
  expect(keyFacts).toMatchObject([{ code: 'bracha/pass-on', who: [3] }]);
});

it('a healthy run has no key event', async () => {
  expect((await givenReasons('bracha-first', 5)).keyFacts).toEqual([]);
});
