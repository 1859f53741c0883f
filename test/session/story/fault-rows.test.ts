/** The row of a fault keeps its words, and its line "Without it" hides nothing that would change. */
import { expect, it } from 'vitest';
import { describeEffect } from '../../../src/session/outcome/text/report.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { readSentences } from '../../support/app/sentences.ts';

it('says that an earlier partition would last without the one that replaces it', async () => {
  const page = await sandbox('first-light');
  await page.use('partition', 0);
  await page.play(1);
  await page.use('partition', 2);
  const report = await page.engine.outcome();
  expect(report.effects.map(({ replacesEarlier }) => replacesEarlier)).toEqual([undefined, true]);
  const [, later] = report.effects;
  const plain = describeEffect({ ...later, replacesEarlier: false }, report);
  expect(describeEffect(later, report).length).toBeGreaterThan(plain.length);
});

it('sets the liars that are convicted without a fault apart from those that are convicted with it', async () => {
  const page = await sandbox('first-light');
  const { outcome } = await page.engine.outcome();
  const describe = (without: number[], convicted: number[]) => {
    const effect = { id: '1', without: { ...outcome, convicted: without }, isTooShort: false };
    return describeEffect(effect, { outcome: { ...outcome, convicted }, effects: [effect] });
  };
  expect(describe([3], [2, 3])).toContain('only R3');
  expect(describe([3], [])).not.toContain('only');
});

it('keeps the row of a liar when a later one makes it collude', async () => {
  const page = await sandbox('first-light');
  const readRows = async () =>
    (await page.engine.faultSentences(false)).own.sentences.map(({ parts }) =>
      parts.map((part) => part.text ?? part).join(''),
    );
  await page.use('lie', 0);
  const [before] = await readRows();
  await page.use('lie', 3);
  const [after, later] = await readRows();
  expect(after).toEqual(before);
  expect(later).toBeDefined();
});

it('ends a partition when another replaces it, and not when the network heals', async () => {
  const page = await sandbox('first-light');
  const times = [];
  for (const act of [
    { do: 'partition', groups: [[0, 1, 2], [3]] },
    { do: 'partition', groups: [[0, 1, 3], [2]] },
    { do: 'heal' },
  ]) {
    await page.play(1);
    times.push(`${page.now().frame.at / 1000}`);
    await page.act([act]);
  }
  const [first] = await readSentences(page);
  expect(first.match(/\d+(?= ms)/g)).toEqual(times.slice(0, 2));
});
