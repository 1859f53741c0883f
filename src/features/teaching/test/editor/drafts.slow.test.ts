/** A run of the sandbox becomes a file that plays the same run. */

import { expect, it } from 'vitest';
import { pageOnFake } from '../../../../../test/support/app/page-on-fake.ts';
import { createEngine } from '../../../../engine/engine.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { readSession } from '../../../../session/run/page-session.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { challengeCalls } from '../../../course/challenges/ui/calls.ts';
import { lessonCalls } from '../../../course/lessons/ui/calls.ts';
import { editorCalls } from '../../editor/ui/calls.ts';

const engine = createEngine();

/** A number presses Deliver so often, a function gets the state, and an object is an act. */
async function inSandbox(id: string, doings: readonly unknown[]) {
  const { store } = pageOnFake({ engine });
  const { actions } = store.getState();
  await actions.open({ kind: 'catalogue', id });
  for (const action of doings) {
    if (typeof action === 'number')
      for (let left = action; left > 0; left--) await actions.move({ kind: 'round' });
    else if (typeof action === 'function') await action(store.getState());
    else await actions.intervene(action);
  }
  const { info } = store.getState();
  const cursor = store.getState().frame?.cursor ?? 0;
  return { session: info.session, cursor };
}

async function draft(kind, { session, cursor }): Promise<string> {
  const made = await editorCalls(engine).draftOf(kind, session, cursor);
  expect(made).not.toHaveProperty('problem');
  return made.text;
}

async function eventsOf(session: unknown, cursor: number) {
  const run = await PageRun.begin(readSession({ kind: 'json', value: session }), null, null);
  await run.extend(() => run.length >= cursor);
  // A command also says how many events of its instant were done, which differs within one phrase.
  return run.recording.slice(0, cursor).filter(({ kind }) => kind !== 'command');
}

const dropFirst = ({ actions, frame }) => actions.intervene({ do: 'drop', message: frame.inFlight[0].id });

it('a lecture says the acts in plain words, and ends in the same run', async () => {
  const run = await inSandbox('first-light', [
    ({ actions }) => actions.restart({ replicas: 7, seed: 5 }),
    2,
    dropFirst,
    { do: 'cut', from: 1, to: 2 },
    { do: 'cut', from: 2, to: 1 },
    1,
    { do: 'lose-disk', replica: 3 },
    { do: 'link', from: 0, to: 4, lossRate: 0.5 },
    2,
  ]);
  const text = await draft('lecture', run);
  expect(text.match(/^(with|do): .*/gm)).toEqual([
    'with: 7 replicas',
    'with: seed 5',
    expect.stringMatching(/^do: drop [A-Z-]+ from R\d to R\d$/),
    'do: cut R1 from R2',
    'do: wipe R3',
    expect.stringMatching(/^do: \{"do": "link"/),
  ]);
  const { shot } = await lessonCalls(engine).lessonStep(text, {}, text.match(/^## /gm).length);
  expect(await eventsOf(shot.session, shot.to)).toEqual(await eventsOf(run.session, run.cursor));
});

it.each(['lie', 'corrupt', 'delay', 'drop'])(
  'a fault of the tool %s becomes a lecture and a challenge',
  async (tool) => {
    const useTool = ({ actions }) => actions.applyFault({ tool, target: { kind: 'replica', replica: 0 } });
    const run = await inSandbox('first-light', [useTool, 3]);
    const text = await draft('lecture', run);
    expect(text).toMatch(/^do: /m);
    const { shot } = await lessonCalls(engine).lessonStep(text, {}, text.match(/^## /gm).length);
    const sentIn = async (session, cursor) =>
      (await eventsOf(session, cursor)).flatMap(({ sent }) => sent.map(({ to, message }) => [to, message]));
    expect(await sentIn(shot.session, shot.to)).toEqual(await sentIn(run.session, run.cursor));
    expect(await draft('challenge', run)).toMatch(/^move: /m);
  },
);

it('notes become captions of any length, and a lesson ends with a question', async () => {
  const long = 'word '.repeat(40).trim();
  const notes = [
    { cursor: 9, text: 'Look at\n{this}.' },
    { cursor: 20, text: long },
  ];
  const session = { version: 1, session: { scenario: 'first-light', commands: [], notes } };
  const text = await draft('lesson', { session, cursor: 60 });
  expect((await lessonCalls(engine).lessonStep(text, {}, 2)).shot.caption).toBe('Look at (this).');
  expect(text).toContain(`say: ${long}`);
  expect(text).toMatch(/^## .*\d ms$/m);
  expect(
    (await lessonCalls(engine).lessonStep(text, {}, 3)).answers.filter(({ isRight }) => isRight),
  ).toHaveLength(1);
});

it('a challenge gets its menu, its solution, its par, and a goal that doing nothing misses', async () => {
  const crashes = [1, { do: 'crash', replica: 1 }, 1, { do: 'crash', replica: 2 }];
  const text = await draft('challenge', await inSandbox('proving-ground', crashes));
  const { goal, par, solution } = readChallenge({ id: '', text });
  expect([goal[0].claim.text, par]).toEqual(['a client waits', { liars: 0, moves: 2 }]);
  expect(solution.lines.map((line) => line.text)).toEqual(['R1: Crash', '1 delivery', 'R2: Crash']);
  const found = async (from: string | RegExp, to: string) =>
    (await editorCalls(engine).reviewFile('challenge', text.replace(from, to))).findings;
  expect(await found('', '')).toEqual([]);
  expect(await found('2 moves', '3 moves')).toMatchObject([{ kind: 'par', mend: 'par: 2 moves' }]);
  expect(await found('a client waits', 'R0 is up')).toMatchObject([{ kind: 'nothing solves' }]);
  expect(await found('move: R2: Crash', '')).toMatchObject([{ kind: 'solution', line: solution.line }]);
  expect(await found('R2: Crash', 'R2: Fly')).toMatchObject([{ kind: 'solution', line: solution.line + 3 }]);
  expect(await found('client waits', 'client')).toMatchObject([
    { kind: 'mistake', line: goal[0].claim.line },
  ]);
});

it('where students get other seeds, doing nothing is tried with some of them', async () => {
  const head = '# T\nscenario: lossy-network\nseed: any\nend: 1 ms\ntask: Go.\nsuccess: Done.\npar: 1 move\n';
  const text = (claim: string, scene = '') =>
    `${head}until: 1 delivery\n${scene}## Goal\n- G\n  now: ${claim}\n## Acts\n- A\n  do: crash R1`;
  const { words } = await challengeCalls(engine).playChallenge(
    text('n = 0').replace('Go.', '{time}'),
    undefined,
    [],
  );
  const found = async (file: string) => (await editorCalls(engine).reviewFile('challenge', file)).findings;
  expect(await found(text(`time != ${words.task}`).replace('now:', 'always:'))).toMatchObject([
    { kind: 'nothing solves', text: expect.stringMatching(/seed \d/) },
  ]);
  expect(await found(text('n = 0', `check: time = ${words.task}\n`))).toMatchObject([
    { kind: 'mistake', line: 9, text: expect.stringMatching(/seed \d/) },
  ]);
});
