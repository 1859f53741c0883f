/** The question of a liar's choice, for choices of real runs. */
import { expect, it } from 'vitest';
import { askQuestion } from '../../../src/app/stage/liar-choice/question.ts';
import { playToChoice, takeLiar } from '../../support/app/liar.ts';
import { sandbox } from '../../support/app/sandbox.ts';

async function askAmongThree(id: string, liar: number) {
  const page = await sandbox(id);
  await page.press(page.engine.restart({ replicas: 3, faults: 1 }, 0));
  await takeLiar(page, liar);
  const choice = await playToChoice(page);
  const { frame } = page.now();
  return { choice, frame, ...askQuestion(choice, frame, {}) };
}

it('names a single receiver', async () => {
  const { headline } = await askAmongThree('generals-first', 2);
  expect(headline.match(/R\d/g)).toEqual(['R2', 'R1']);
});

it('tells a false leader that it pretends, and what its message claims', async () => {
  const { rest, frame, choice } = await askAmongThree('raft-first', 0);
  expect(rest).toBe(`${frame.narration.sentences[0]} ${choice.situation}`);
});

it('asks first, and then tells what the honest replicas have done, while two liars take turns', async () => {
  const page = await sandbox('first-light');
  for (const liar of [0, 1]) await takeLiar(page, liar);
  for (const type of ['PREPARE', 'COMMIT']) {
    const choice = await playToChoice(page, type);
    const { frame } = page.now();
    expect(frame.narration.facts[0].who).toContain(2);
    const { headline, rest } = askQuestion(choice, frame, {});
    expect(headline).toMatch(/\?$/);
    expect(rest).toBe(frame.narration.sentences.join(' '));
  }
});

it('names the slot only if there is more than one', async () => {
  const numbersAfter = async (payments: number) => {
    const page = await sandbox('pbft-log');
    for (let paid = 0; paid < payments; paid++) await page.act([{ do: 'pay' }]);
    await takeLiar(page, 1);
    const choice = await playToChoice(page);
    const { headline } = askQuestion(choice, page.now().frame, {});
    return { named: headline.match(/\b\d+/g), slot: String(choice.about.slot) };
  };
  expect((await numbersAfter(0)).named).toBeNull();
  const { named, slot } = await numbersAfter(2);
  expect(named).toEqual([slot]);
});
