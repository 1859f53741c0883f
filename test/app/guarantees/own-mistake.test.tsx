/** The page calls a failure of ours by that name, from the violation on, and offers the file. */
import { expect, it, onTestFinished } from 'vitest';
import { VerdictsTab } from '../../../src/app/inspector/verdicts/verdicts-tab.tsx';
import { Caption } from '../../../src/app/picture/caption.tsx';
import { register } from '../../../src/assembly/protocols.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { markup } from '../../support/app/render.ts';
import { plantOwnMistake, tooLate } from '../../support/runs/impatient.ts';
import { runSource } from '../../support/runs/lie-runs.ts';

it('says it in the caption, and once among the verdicts', async () => {
  plantOwnMistake();
  onTestFinished(() => register([]));
  const { store, actions } = pageOnFake({ engine: createEngine() });
  await actions.open({ kind: 'json', value: tooLate });
  await actions.move({ kind: 'time', target: 2_000_000 });
  const { event } = store.getState().verdicts.find(({ mistake }) => mistake);
  const countAt = async (target: number) => {
    await actions.move({ kind: 'event', target });
    const { landed, info, verdicts } = store.getState();
    const caption = await markup(<Caption />, { landed, info, verdicts });
    const tab = await markup(<VerdictsTab />, { landed, info, verdicts });
    const parts = [caption.split('Quorumscope'), tab.split('Quorumscope'), tab.split('>Save ')];
    return parts.map(({ length }) => length - 1);
  };
  expect(await countAt(event + 1)).toEqual([1, 1, 1]);
  expect(await countAt(event)).toEqual([0, 0, 0]);
});

it('offers a file that reaches the violation, even if the scenario ends before it', async () => {
  plantOwnMistake();
  onTestFinished(() => register([]));
  const engine = createEngine();
  const { store, actions } = pageOnFake({ engine });
  await actions.open({ kind: 'json', value: { ...tooLate, until: { ms: 0.5 } } });
  await actions.move({ kind: 'time', target: 2_000_000 });
  const { property, event } = store.getState().verdicts.find(({ mistake }) => mistake);
  const { session } = await engine.reproduction(property);
  const { report } = await runSource(session.scenario);
  expect(report.verdicts.find(({ verdict }) => verdict === 'violated')).toMatchObject({ property, event });
});
