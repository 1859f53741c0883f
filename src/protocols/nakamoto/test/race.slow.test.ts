/** The Lie tool under Nakamoto: a secret chain makes a confirmed payment vanish. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../test/support/app/sandbox.ts';
import { runSource } from '../../../../test/support/runs/lie-runs.ts';
import { faultStatus } from '../../../app/guarantees/status.ts';
import { currentEra } from '../../../app/timeline/scene/eras.ts';
import { spendBitcoin } from '../../../core/scenario/builders.ts';
import { listValues } from '../../../session/frames/letters.ts';
import { splitAtValues } from '../../../session/narration/text/values.ts';
import { secretChain } from '../scenarios/nakamoto.ts';

const casesOf = (frames) =>
  frames.flatMap(({ narration }) => narration.facts.map(({ code, because }) => `${code} ${because?.case}`));
const countSecret = ({ board }) => board.blocks.filter(({ isSecret }) => isSecret).length;
const undoneIn = ({ board }) => board.blocks.filter(({ isUndone, payment }) => isUndone && payment);

/** Delivers until a payment is undone, at most 15 times. Returns each frame. */
async function playRace(page) {
  const frames = [];
  while (frames.length < 15 && undoneIn(page.now().frame).length === 0) {
    await page.play(1);
    frames.push(page.now().frame);
  }
  return frames;
}

it('the others confirm A while the liar mines B in secret, and then A vanishes', async () => {
  const page = await sandbox('nakamoto-first');
  await page.use('lie', 0);
  expect(page.now().frame.act).toContain('60 %');
  expect(faultStatus(page.now()).text).toContain('60 %');
  const frames = await playRace(page);

  const first = frames.find(({ narration }) => narration.facts[0].code === 'nakamoto/hides');
  expect(first.narration.facts[0].because).toMatchObject({ length: 1, others: 0 });
  expect(first.narration.reason.parts).toMatchObject([{ left: { log: [{}] }, relation: '>' }]);
  expect(first.board.blocks.filter(({ isSecret }) => isSecret)).toMatchObject([{ letter: 'B' }]);
  expect(casesOf(frames)).toEqual(
    expect.arrayContaining(['nakamoto/shows due', 'nakamoto/longest abandons', 'nakamoto/undone payment']),
  );
  const last = frames.at(-1);
  expect(casesOf([last])).not.toContain('nakamoto/beside fork');
  expect(last.narration.sentences.map((words) => splitAtValues(words)[1])).toEqual(['A', 'B', undefined]);
  expect(last.narration.sentences[2]).toContain('60 %');
  const { parts, names } = last.narration.reason;
  expect(parts[0].after.log.map(({ value }) => names[value] ?? value)).toEqual(['B']);
  const fork = frames.find(({ narration }) => narration.facts[0].code === 'nakamoto/found');
  expect(currentEra(page.now().info, fork)).toBe('height 1');
  expect(undoneIn(last)).toMatchObject([{ letter: 'A' }]);
  expect(listValues(last).map(({ letter }) => letter)).toEqual(['A', 'B']);
});

it.each([
  ['at the start', 4, [[0, 3]]],
  ['when all have the payment', 4, [[1, 2]]],
  ['while a block is in flight', 4, [[2, 1]]],
  ['when the run rests', 4, [[9, 0]]],
  ['among seven', 7, [[0, 0]]],
  [
    'with a second liar',
    4,
    [
      [0, 0],
      [0, 1],
    ],
  ],
  [
    'with a liar that joins later',
    4,
    [
      [5, 3],
      [4, 1],
    ],
  ],
])('a payment vanishes %s, and only letters of the board are named', async (_, replicas, lies) => {
  const page = await sandbox('nakamoto-first');
  if (replicas !== 4) await page.press(page.engine.restart({ replicas }, 0));
  for (const [presses, liar] of lies) {
    await page.play(presses);
    await page.use('lie', liar);
  }
  const frames = await playRace(page);
  expect(casesOf(frames)).toContain('nakamoto/undone payment');
  for (const frame of frames) {
    const said = frame.narration.sentences.flatMap((words) => splitAtValues(words).filter((_, at) => at % 2));
    const drawn = [...Object.values(frame.letters), ...frame.contested.map(({ letter }) => letter)];
    const shown = listValues(frame).map(({ letter }) => letter);
    expect(shown).toEqual(expect.arrayContaining([...said, ...drawn].filter(Boolean)));
  }
});

it('a liar that has already received the payment leaves it out of its chain', async () => {
  const page = await sandbox('nakamoto-first');
  await page.play(1);
  await page.use('lie', 2);
  const last = (await playRace(page)).at(-1);
  expect(last.clients).toHaveLength(2);
  expect(listValues(last).map(({ words }) => words.at(-1))).toEqual(['2', '0']);
});

it('a liar that joins later extends the chain, which stays secret', async () => {
  const page = await sandbox('nakamoto-first');
  await page.play(5);
  await page.use('lie', 3);
  // Deliver would pass over the second secret block.
  while (countSecret(page.now().frame) < 2)
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'step' }));
  await page.use('lie', 1);
  const frames = await playRace(page);
  const helped = frames.find((frame) => casesOf([frame]).includes('nakamoto/hides helped'));
  expect(countSecret(helped)).toBe(3);
  expect(helped.board.brackets[0].text).not.toContain('on its way');
});

it('another share of the work leaves the race and its payments as they are', async () => {
  const page = await sandbox('nakamoto-first');
  await page.play(5);
  await page.use('lie', 3);
  await page.play(2);
  await page.act([{ do: 'behave', replica: 3, as: 'race', percent: 80 }]);
  expect(page.now().frame.faulty.work).toBe(80);
  expect(undoneIn((await playRace(page)).at(-1))).toMatchObject([{ letter: 'B' }]);
});

async function countWins(percent: number): Promise<number> {
  const commands = [
    { atMs: 0, do: 'behave', replica: 3, as: 'race', percent },
    { atMs: 0, do: 'submit', client: 1, row: spendBitcoin(3), to: 3 },
  ];
  const protocol = {
    id: 'nakamoto',
    replicas: 4,
    options: { clientRetryMs: 60_000, own: { confirmations: 3 } },
  };
  const until = { quiet: false, ms: 20_000, violated: 'ledger/conservation' };
  let wins = 0;
  for (let seed = 1; seed <= 20; seed++) {
    const { events } = await runSource({ ...secretChain, seed, protocol, commands, until });
    const cites = events.flatMap(({ effects = [] }) => effects);
    if (cites.some(({ rule }) => rule === 'nakamoto/shows')) wins++;
    else expect(cites).toContainEqual(expect.objectContaining({ rule: 'nakamoto/gives-up' }));
  }
  return wins;
}

it('mining stays a lottery, which a quarter of the work seldom wins', async () => {
  expect(await countWins(25)).toBeLessThan(4);
  expect(await countWins(60)).toBe(20);
});
