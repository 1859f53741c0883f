/** The reasons that the stage draws, and the key events that the captions must tell. */
import { expect, it } from 'vitest';
import { givenReasons } from '../../../../test/support/app/given-reasons.ts';
import { sandbox } from '../../../../test/support/app/sandbox.ts';
import { findSource } from '../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../assembly/known.ts';
import { spendBitcoin } from '../../../core/scenario/builders.ts';
import { splitAtValues } from '../../../session/narration/text/values.ts';

const listKeys = (facts) => facts.map(({ code, because, who }) => [code, because.case, who]);

/** R0 runs two copies, and only the one that R3 hears gets a second payment. */
const twins = [
  { do: 'behave', replica: 0, as: 'twin', a: [1, 2], b: [3], client: 'c1' },
  { do: 'submit', client: 1, newClient: true, row: { ...spendBitcoin(0), nonce: 0 } },
];

async function deliver(page, presses: number) {
  const told = [];
  for (let done = 0; done < presses; done++) {
    await page.play(1);
    const { narration, board } = page.now().frame;
    told.push({ ...narration, board, words: narration.sentences.join(' ') });
  }
  return told;
}

it('a partition forks the chain, and after it R2 and R3 give up B', async () => {
  const page = await sandbox('nakamoto-first');
  await page.act([
    {
      do: 'partition',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
  ]);
  const apart = await deliver(page, 5);
  expect(apart.filter(({ words }) => /fork/.test(words)).map(({ facts }) => facts[0].who)).toEqual([[3]]);

  await page.act([{ do: 'heal' }]);
  const { facts, reason } = (await deliver(page, 4)).find(({ facts }) => facts[0]?.isKey);
  expect(listKeys(facts)[0]).toEqual(['nakamoto/longest', 'abandons', [2, 3]]);
  expect(reason.names[facts[0].because.left]).toBe('B');
  expect(reason.parts).toMatchObject([
    { left: { note: 'length 2' }, relation: '>', right: { note: 'length 1' } },
  ]);
});

it('a liar that keeps its block from R3 is told, and only with letters of the board', async () => {
  const page = await sandbox('nakamoto-first');
  await page.press(page.engine.applyFault(page.now().frame.cursor, { commands: twins }));
  const told = await deliver(page, 14);
  expect(told.find(({ facts }) => facts[0]?.code === 'nakamoto/found').words).toMatch(/keeps .* R3/);
  for (const { words, board } of told) {
    const named = splitAtValues(words).filter((_, at) => at % 2 === 1);
    expect(board.blocks.map(({ letter }) => letter)).toEqual(expect.arrayContaining(named));
  }
  const { facts, reason } = told.find(({ facts }) => facts[0]?.isKey);
  expect(listKeys(facts)[0]).toEqual(['nakamoto/beside', 'fork', [1, 2]]);
  expect(reason.parts).toMatchObject([
    { left: { note: 'length 1' }, relation: '≤', right: { note: 'length 1' } },
  ]);
});

it('a block whose parent is missing is told, and a mined block shows only its parent', async () => {
  const commands = [{ atMs: 0, do: 'drop-all', type: 'BLOCK', view: 1, to: 3 }];
  const scenario = { ...findSource('nakamoto-first', known), commands };
  const { captions, reasonsFor } = await givenReasons(scenario, 8);
  const { facts, reason } = captions
    .map(({ frame }) => frame.narration)
    .find(({ facts }) => facts[0]?.code === 'nakamoto/orphan');
  expect(facts[0].who).toEqual([3]);
  expect(reason.parts).toMatchObject([{ left: { note: 'height 2' }, right: { text: 'missing' } }]);
  expect(reasonsFor('found', 1)[0].parts).toMatchObject([{ right: { value: 'A', note: 'height 1' } }]);
});

it('a secret chain takes back a payment that had its confirmations', async () => {
  const { keyFacts, reasonsFor } = await givenReasons('secret-chain', 14);
  expect(reasonsFor('confirmed', 1)[0].parts).toMatchObject([
    { left: { log: [{ value: 'A' }, { note: '2' }, { note: '3' }] }, relation: '≥' },
  ]);
  expect(listKeys(keyFacts)).toContainEqual(['nakamoto/undone', 'payment', [1, 2]]);
  expect(reasonsFor('undone', 1)[0].parts).toMatchObject([
    { before: { log: [{ value: 'A' }] }, after: { note: 'length 4' } },
  ]);
});

it('a restart announces no old fork', async () => {
  const page = await sandbox('nakamoto-first');
  await page.press(page.engine.applyFault(page.now().frame.cursor, { commands: twins }));
  await deliver(page, 6);
  await page.act([{ do: 'crash', replica: 1 }]);
  await page.act([{ do: 'recover', replica: 1 }]);
  const { facts } = page.now().frame.narration;
  expect(facts.filter(({ isKey }) => isKey)).toEqual([]);
});

it('the first step shows no tentative execution', async () => {
  const { engine, now } = await sandbox('nakamoto-first');
  await engine.move(now().frame.cursor, { kind: 'round' });
  const { effects } = await engine.event(0);
  expect(effects.length).toBeGreaterThan(0);
  expect(effects.join()).not.toMatch(/tentative/);
});
