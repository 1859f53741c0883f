/** A liar's vote can name any value on the stage, and nil where the protocol has it. */
import { expect, it } from 'vitest';
import { listValues } from '../../../src/session/frames/letters.ts';
import {
  answer,
  listChoices,
  listFlights,
  playToChoice,
  takeLiar,
  takeLiarWithRival,
} from '../../support/app/liar.ts';
import { firstScenarios, sandbox } from '../../support/app/sandbox.ts';

const DELIVERIES = 8;

function namesOf(page, { options }): string[] {
  return options.map(({ id, label, value }) => page.now().frame.letters[value] ?? label ?? id);
}

it.each(
  [
    ['first-light', 3, 'PREPARE', ['A', 'B', 'No-op', 'silence']],
    ['tendermint-first', 1, 'PREVOTE', ['A', 'B', 'nil', 'silence']],
    ['ben-or-first', 1, 'PROPOSE', ['A', 'B', '?', 'silence']],
  ].filter(([id]) => firstScenarios.includes(id)),
)('in %s, R%i has all its options for %s', async (id, liar, type, expected) => {
  const page = await sandbox(id);
  await takeLiar(page, liar);
  expect(namesOf(page, await playToChoice(page, type))).toEqual(expected);
});

it.each(firstScenarios)('%s: a further vote is sent as chosen, and the options stay', async (id) => {
  const page = await sandbox(id);
  await takeLiar(page, 1);
  for (let left = DELIVERIES; left > 0; left--) {
    for (const [index, choice] of listChoices(page).entries()) {
      const [{ replica }] = choice.receivers;
      for (const option of choice.options.filter((one) => one.id.startsWith('vote:'))) {
        await answer(page, choice, { [replica]: option.id });
        const { summary } = listFlights(page, choice).find(({ to }) => to === replica);
        expect(summary.answer ?? summary.digest ?? summary.carried[0]).toBe(option.value ?? option.label);
        expect(listChoices(page)[index].options).toEqual(choice.options);
        expect(listChoices(page)[index].receivers[0].hears).toBe(option.id);
        await page.press(page.engine.undo());
      }
    }
    await page.play(1);
  }
});

it.runIf(firstScenarios.includes('tendermint-first'))(
  'a liar that would vote for nil can vote for its own proposal, and the legend has every letter',
  async () => {
    const page = await sandbox('tendermint-first');
    await takeLiarWithRival(page, 1);
    await page.play(1);
    await page.use('crash', 3);
    await answer(page, await playToChoice(page, 'PREVOTE'), { 2: 'B' });
    await answer(page, await playToChoice(page, 'PROPOSAL'), { 0: 'B', 2: 'B', 3: 'B' });
    expect(namesOf(page, await playToChoice(page, 'PRECOMMIT'))).toEqual(['A', 'B', 'C', 'nil', 'silence']);
    expect(listValues(page.now().frame).map(({ letter }) => letter)).toEqual(['A', 'B', 'C']);
  },
);
