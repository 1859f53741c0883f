/** A screen reader hears the letters that the picture shows, and never the hash of a value or a block. */
import { createElement } from 'react';
import { expect, it } from 'vitest';
import { describeMessage } from '../../../src/app/format/value-names.ts';
import { TableTwin } from '../../../src/app/stage/stage-table.tsx';
import { groupBy } from '../../../src/core/kernel/maps/group-by.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { markup, textOf } from '../../support/app/render.ts';
import { page } from '../../support/app/speech.ts';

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

const catalogue = await createEngine().catalogue();
const byProtocol = groupBy(catalogue, ({ protocol }) => protocol);
const examples = [...byProtocol.values()].flatMap((entries) => entries.slice(0, 2).map(({ id }) => id));

it.each(examples)('%s names every value and block', async (id) => {
  const { round, store } = await page(id);
  const unnamed = new Set<string>();
  for (let count = 0; count < 10; count += 1) {
    await round();
    const { frame, info } = store.getState();
    const messages = frame.inFlight.map(({ summary }) => describeMessage(summary.text, frame));
    const tables = textOf(await markup(createElement(TableTwin), { frame, info }));
    for (const text of [...messages, tables])
      for (const [found] of text.matchAll(/.{0,40}((value|block|hash) [0-9a-f]{4}\b|unnamed).{0,20}/gi))
        unnamed.add(found);
  }
  expect([...unnamed]).toEqual([]);
});
