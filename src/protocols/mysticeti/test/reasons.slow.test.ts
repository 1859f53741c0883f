/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';
import { sandbox } from '../../../../test/support/app/sandbox.ts';
import { valueColour } from '../../../app/format/value-colours.ts';
import { splitAtValues } from '../../../session/narration/text/values.ts';

const rulesOf = (facts) => facts.map(({ code }) => code.replace('mysticeti/', ''));

it('a quorum of blocks allows the next one, and a quorum of certificates commits', async () => {
  const { reasonsFor, keyFacts } = await givenReasons('mysticeti-first', 7);
  expect(reasonsFor('propose', 0)[0].parts).toMatchObject([{ voters: [0, 1, 2], needed: 3 }]);
  expect(reasonsFor('commit', 0)[0].parts).toMatchObject([{ value: 'A', voters: [0, 1, 2], needed: 3 }]);
  expect(reasonsFor('commit', 0)[2].parts[1]).toMatchObject({ right: { log: [{ value: 'C' }] } });
  expect(keyFacts).toEqual([]);
});

it('a leader that is down is waited for, and then skipped', async () => {
  const { reasonsFor, keyFacts } = await givenReasons('mysticeti-leader-down', 6);
  expect(reasonsFor('timeout', 0)[0]).toMatchObject({ because: { case: 'leader', round: 2 } });
  expect(reasonsFor('skip', 0)[0].parts).toMatchObject([{ voters: [0, 1, 3], needed: 3 }]);
  expect(keyFacts).toMatchObject([{ code: 'mysticeti/skip', because: { leader: 2 } }]);
});

it('a later leader commits one with too few certificates', async () => {
  const { reasonsFor, keyFacts } = await givenReasons('mysticeti-anchor', 13);
  expect(reasonsFor('anchor-commit', 0)[0].parts).toMatchObject([
    { value: 'C', voters: [0, 2], needed: 3 },
    { left: { note: 'round 6' }, relation: 'extends', right: { note: 'round 5' } },
  ]);
  expect(rulesOf(keyFacts)).toContain('anchor-commit');
});

it('twin blocks split the votes, so a later leader skips their author', async () => {
  const { reasonsFor, keyFacts } = await givenReasons('mysticeti-two-blocks', 14);
  expect(reasonsFor('evidence', 0)[0].parts).toMatchObject([
    { left: { value: 'A' }, relation: '≠', right: { value: 'B' } },
  ]);
  expect(reasonsFor('anchor-skip', 0)[0].parts).toMatchObject([
    { voters: [] },
    { relation: 'does not extend' },
  ]);
  expect(rulesOf(keyFacts)).toEqual(expect.arrayContaining(['evidence', 'anchor-skip']));
});

it('after a healed partition, the replicas wait for the undecided leader', async () => {
  const page = await sandbox('mysticeti-first');
  await page.act([
    {
      do: 'partition',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
  ]);
  await page.play(5);
  expect(page.now().frame.replicas[0].waiting).toMatchObject({ type: 'BLOCK', from: [0, 1] });
  await page.act([{ do: 'heal' }]);
  await page.play(5);
  const { replicas, narration } = page.now().frame;
  expect(replicas[0].waiting).toEqual({ subject: { round: 1 }, part: 'decision on the leader' });
  expect(narration.facts.map(({ because }) => because?.undecided)).toContain(1);
});

it.each([
  ['the Lie tool', (page) => page.use('lie', 1)],
  ['two copies of R1', (page) => page.act([{ do: 'behave', replica: 1, as: 'twin', a: [0, 2], b: [3] }])],
])('with %s, graph and legend show each value that the caption names', async (_, lie) => {
  const page = await sandbox('mysticeti-first');
  await lie(page);
  for (let press = 0; press < 9; press++) {
    await page.play(1);
    const { board, narration } = page.now().frame;
    const named = splitAtValues(narration.sentences.join(' ')).filter((_, index) => index % 2 === 1);
    for (const shown of [board.blocks, board.key])
      expect(shown.map(({ letter }) => letter)).toEqual(expect.arrayContaining(named));
  }
});

it('the Lie tool makes no twins of empty blocks, and the values have different colours', async () => {
  const page = await sandbox('mysticeti-first');
  await page.use('lie', 1);
  await page.play(6);
  const { frame } = page.now();
  expect(frame.contested.map(({ letter }) => letter)).toEqual(['A', 'B']);
  const colours = new Set(frame.board.key.map(({ letter }) => valueColour(frame, letter)));
  expect(colours.size).toBe(frame.board.key.length);
});
