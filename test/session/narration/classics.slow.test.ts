/** The sandbox tells each step of the classics and of Nakamoto once, and leaves no replica out. */
import { expect, it } from 'vitest';
import { askQuestion } from '../../../src/app/stage/liar-choice/question.ts';
import { partitionOff } from '../../../src/session/frames/fault-tools.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';

async function readCaptions(page: Sandbox, deliveries: number): Promise<readonly string[]> {
  const captions: string[] = [];
  for (let done = 0; done < deliveries; done++) {
    await page.play(1);
    captions.push(page.caption().words);
  }
  return captions;
}

async function dropMessage(page: Sandbox, type: string, from: number, to: number): Promise<void> {
  const { inFlight } = page.now().frame;
  const flight = inFlight.find((sent) => sent.summary.type === type && sent.from === from && sent.to === to);
  await page.use('drop', flight.id);
}

it('the block that confirms a payment is named', async () => {
  const page = await sandbox('nakamoto-payment');
  await page.play(2);
  await page.use('crash', 1);
  await readCaptions(page, 3);
  const { subject, board } = page.now().frame;
  const named = board.blocks.filter(({ id }) => subject.namedBlocks.includes(id));
  expect(named.map(({ place }) => place)).toEqual([1, 3]);
});

it('Inside does not foretell the next block, and ends on the block with the payment', async () => {
  const page = await sandbox('nakamoto-payment');
  await page.play(1);
  const { charts, main } = good(await page.engine.inside(page.now().frame.cursor, 0, null));
  expect(charts[main].timer).toBeNull();
  await page.play(7);
  const { subject, board } = page.now().frame;
  expect(subject.blocks).toEqual([board.blocks.find(({ place }) => place === 1).id]);
});

it('lieutenants are grouped by the orders that they hear, and nobody waits for a past round', async () => {
  const page = await sandbox('generals-honest');
  await dropMessage(page, 'ORDER', 0, 2);
  await readCaptions(page, 3);
  const { facts } = page.now().frame.narration;
  expect(facts.map(({ kind, who }) => [kind, who.toSorted()])).toEqual([
    ['received', [1, 3]],
    ['received', [2]],
  ]);
});

it.each(['generals-honest', 'dolev-strong-first'])(
  'a conflict in %s tells each decision once',
  async (id) => {
    const page = await sandbox(id);
    const { frame } = page.now();
    await page.press(page.engine.applyFault(frame.cursor, { commands: [partitionOff([3], frame)] }));
    await page.play();
    expect(page.caption().words.match(/R3 decide/g)).toHaveLength(1);
  },
);

it('Deliver stops at each toss of Ben-Or, also behind a slow message', async () => {
  const page = await sandbox('ben-or-first');
  await page.play(1);
  await dropMessage(page, 'PROPOSE', 1, 2);
  await readCaptions(page, 2);
  const { at, narration } = page.now().frame;
  expect([narration.facts[0].code, at]).toEqual(['ben-or/toss', 40_000]);
});

it('the first run of Ben-Or has a caption of its own for each toss', async () => {
  const page = await sandbox('ben-or-first');
  await page.play(1);
  for (const at of [20_000, 40_000]) {
    await readCaptions(page, 1);
    expect([page.now().frame.at, page.caption().said.kind]).toEqual([at, 'own']);
  }
});

it('a liar of Ben-Or is told that the protocol tolerates none', async () => {
  const page = await sandbox('ben-or-first');
  await page.use('lie', 2);
  const { frame } = page.now();
  expect(askQuestion({ liar: 2, kind: 'vote', about: {}, receivers: [] }, frame, {}).rest).toContain(
    'only crashes',
  );
});
