/** The page shows an outcome only for the run that it belongs to, and can go to its first consequence. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { FaultsOutcome } from '../../../src/app/controls/outcome/outcome.tsx';
import { PageContext } from '../../../src/app/store/hooks/use-store.ts';
import { goToTime } from '../../../src/app/store/playback/go-to-time.ts';
import { getOutcomeStore } from '../../../src/app/store/playback/outcome-store.ts';
import { selectHasEnded } from '../../../src/app/store/playback/run-end.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { describeEffect } from '../../../src/session/outcome/text/report.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

async function pageWithFault(tool: string) {
  const page = pageOnFake({ engine: createEngine() });
  await page.actions.open({ kind: 'catalogue', id: 'first-light' });
  await page.actions.applyFault({ tool, target: { kind: 'replica', replica: 0 }, byHand: true });
  return page;
}

it('names a doubled message by its type, and says why it makes no difference', async () => {
  const { store, actions, engine } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'catalogue', id: 'raft-log' });
  const findAnswer = () => store.getState().frame.inFlight.find(({ summary }) => summary.type === 'APPENDED');
  for (let round = 0; round < 20 && !findAnswer(); round++) await actions.move({ kind: 'round' });
  const { id, from, to } = findAnswer();
  await actions.intervene({ do: 'duplicate', message: id });
  expect(JSON.stringify(store.getState().info)).toContain(`APPENDED from R${from} to R${to} is doubled`);
  const report = await engine.outcome();
  expect(describeEffect(report.effects[0], report)).toContain('matchIndex');
});

it('offers only the question at first', async () => {
  const page = await pageWithFault('crash');
  const html = renderToStaticMarkup(
    createElement(PageContext, { value: page }, createElement(FaultsOutcome)),
  );
  expect(html.match(/<button/g)).toHaveLength(1);
  expect(html).not.toContain('<strong');
});

it('keeps the answer while the run plays, and forgets it when a fault is added or undone', async () => {
  const { store, actions, engine } = await pageWithFault('crash');
  const outcome = getOutcomeStore(store);
  const report = await engine.outcome();
  outcome.setState({ isAsked: true, report });
  await actions.move({ kind: 'round' });
  expect([outcome.getState().report, selectHasEnded(store.getState())]).toEqual([report, false]);

  await actions.intervene({ do: 'crash', replica: 3 });
  expect(outcome.getState()).toMatchObject({ isAsked: false, report: null });
  outcome.setState({ isAsked: true, report });
  await actions.undo();
  expect(outcome.getState()).toMatchObject({ isAsked: false, report: null });

  await actions.move({ kind: 'quiet' });
  expect(selectHasEnded(store.getState())).toBe(true);
});

it('goes past the choices of a liar to a later moment, and keeps the answer', async () => {
  const { store, engine } = await pageWithFault('lie');
  const outcome = getOutcomeStore(store);
  const report = await engine.outcome();
  outcome.setState({ isAsked: true, report });
  await goToTime(store, 60_000);
  expect([store.getState().frame.at, outcome.getState().report]).toEqual([60_000, report]);
});
