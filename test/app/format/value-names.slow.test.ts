/** A screen reader hears the letters that the picture shows, and never the hash of a value or a block. */
import { createElement } from 'react';
import { expect, it } from 'vitest';
import { describeMessage } from '../../../src/app/format/value-names.ts';
import { TableTwin } from '../../../src/app/stage/stage-table.tsx';
import { markup, textOf } from '../../support/app/render.ts';
import { page } from '../../support/app/speech.ts';
import { examplesOf } from '../../support/fixtures.ts';

it('a value keeps its letter after the only replica that holds it has crashed', async () => {
  const { actions, round, store } = await page('first-light');
  const name = () => {
    const { frame } = store.getState();
    return describeMessage(frame.inFlight[0].summary.text, frame);
  };
  await round();
  expect(name()).toMatch(/A \(25 USD to account 2\)$/);
  await actions.intervene({ do: 'crash', replica: 0 });
  expect(name()).toMatch(/\bA\b/);
});

it.each([...examplesOf('calm'), ...examplesOf('lie')])('%s names every value and block', async (id) => {
  const { round, store } = await page(id);
  const unnamed = new Set<string>();
  for (let count = 0; count < 10; count += 1) {
    await round();
    const { frame, info } = store.getState();
    const messages = frame.inFlight.map(({ summary }) => describeMessage(summary.text, frame));
    const tables = textOf(await markup(createElement(TableTwin), { frame, info }));
    for (const text of [...messages, tables])
      for (const [found] of text.matchAll(/.{0,40}((value|block) [0-9a-f]{4}\b|unnamed).{0,20}/gi))
        unnamed.add(found);
  }
  expect([...unnamed]).toEqual([]);
});
