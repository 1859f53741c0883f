/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';
import { findSource } from '../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../assembly/known.ts';
import { slashes } from '../reasons.ts';
import { slotStartMs } from '../scenarios/runs.ts';

it('a heavier branch abandons A', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('gasper-reorg', 17);
  expect(keyFacts).toMatchObject([{ code: 'gasper/reorg', because: { view: 6, leftView: 5 } }]);
  expect(reasonsFor('reorg', 0)[0].parts).toMatchObject([
    { left: { value: 'B', text: 'weight 1.1' }, relation: '>', right: { value: 'A', text: 'weight 1' } },
  ]);
});

it('finality stops, the absent lose stake, and finality returns', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('gasper-leak', 400);
  expect([...new Set(keyFacts.map(({ because }) => because.case))]).toEqual([
    'stalled',
    'begins',
    'regained',
  ]);
  const stalled = reasonsFor('attest', 0).find(({ because }) => because.case === 'stalled');
  expect(stalled.parts[0]).toMatchObject({ form: 'count', needed: 3 });
  expect(reasonsFor('leak', 0)[0].parts[1]).toMatchObject({ before: { text: '4' }, after: { text: '3.97' } });
  expect(reasonsFor('justified', 0)[0].parts[0]).toMatchObject({
    voters: [0, 1],
    needed: 1975,
    weights: [1000, 1000, 481, 481],
  });
  expect(reasonsFor('final', 0)[0].parts).toMatchObject([
    { voters: [0, 1], needed: 1875 },
    { before: { note: 'epoch 0' }, after: { note: 'epoch 15' } },
  ]);
});

it('two votes for one epoch are slashed once a validator has seen both', async () => {
  const source = findSource('gasper-double-vote', known);
  const commands = [...source.commands, { atMs: slotStartMs(6), do: 'heal' }];
  const { keyFacts, reasonsFor } = await givenReasons({ ...source, commands }, 40);
  const [slashing] = keyFacts.filter(({ code }) => code.startsWith('gasper/double-'));
  expect([2, 3]).toContain(slashing.because.signer);
  expect(reasonsFor(slashing.code.split('/')[1])[0].parts).toMatchObject([{ relation: '≠' }]);
});

it('a surround vote shows both ends of both links', () => {
  const vote = (source: number, target: number) => ({ type: 'ATTEST', replica: 2, source, target });
  expect(slashes(vote(0, 5), vote(2, 3)).parts).toMatchObject([
    { left: { text: 'epoch 0' }, relation: '<', right: { text: 'epoch 2' } },
    { left: { text: 'epoch 5' }, relation: '>', right: { text: 'epoch 3' } },
  ]);
});
