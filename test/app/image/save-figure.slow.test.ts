/** The title of a figure tells the outcome, which takes a while in a long run. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { findTitle } from '../../../src/app/image/save-figure.ts';
import { figureTitle } from '../../../src/app/image/sheet.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { streamUntil } from '../../support/app/stream.ts';

const EARLY_CRASH = { kind: 'lane', tool: 'crash', replica: 0, at: 10_000 } as const;

const long = await sandbox('pbft-log');
const { frame, info } = await streamUntil(long.engine, long.now(), 40);

/** Asks for the title of a long log with an early crash. */
async function ask({ stopsAfter = Infinity, meanwhile = (_store) => {} } = {}) {
  const { store, actions, engine } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'json', value: JSON.parse(JSON.stringify(info.session)) }, frame.cursor);
  await actions.applyGesture(EARLY_CRASH);
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  onTestFinished(() => clock.mockRestore());
  const shown = [];
  const title = await findTitle(store, engine, {
    progress: (events) => {
      shown.push(events);
      meanwhile(store);
    },
    isStopped: () => shown.length >= stopsAfter,
  });
  return { title, shown, atOnce: () => figureTitle(store.getState().info, () => engine.outcome()) };
}

it('shows its progress, and gives the same title as in one piece', async () => {
  const { title, shown, atOnce } = await ask();
  expect(shown.length).toBeGreaterThan(0);
  expect(title).toBe(await atOnce());
});

it('simulates no further and gives no title once it is stopped', async () => {
  const { title, shown } = await ask({ stopsAfter: 1 });
  expect(shown).toHaveLength(1);
  expect(title).toHaveProperty('problem');
});

it('does not put the outcome of another run above the picture', async () => {
  const { title } = await ask({ meanwhile: (store) => store.setState({ info }) });
  expect(title).toHaveProperty('problem');
});
