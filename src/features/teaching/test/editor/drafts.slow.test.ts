/** A run of the sandbox becomes a challenge, which hides the teacher's targets and is graded by replay. */

import { expect, it } from 'vitest';
import { pageOnFake } from '../../../../../test/support/app/page-on-fake.ts';
import { decodeLink } from '../../../../core/scenario/links/encoding.ts';
import { readLink } from '../../../../core/scenario/links/link.ts';
import { createEngine } from '../../../../engine/engine.ts';
import { partitionOff } from '../../../../session/frames/fault-tools.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { rulesId } from '../../../course/challenges/model/versions.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { judge } from '../../../course/challenges/service/judge.ts';
import { runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import { challengeCalls } from '../../../course/challenges/ui/calls.ts';
import { writeHandIn } from '../../../course/challenges/ui/game.ts';
import { customId, forStudents } from '../../../course/path/model/custom-file.ts';
import { editorCalls } from '../../editor/ui/calls.ts';
import { replaySubmission } from '../../grading/service/replay.ts';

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
  const { info, frame } = store.getState();
  return { session: info.session, cursor: frame.cursor };
}

function click(tool: string, replica: number, more = {}) {
  return ({ actions }) => actions.applyFault({ tool, target: { kind: 'replica', replica }, ...more });
}

function cutOff(...side: number[]) {
  return ({ actions, frame }) => actions.applyFault({ commands: [partitionOff(side, frame)] });
}

async function draft({ session, cursor }, chosen = {}) {
  const made = await editorCalls(engine).draftChallenge(session, cursor, chosen);
  expect(made).not.toHaveProperty('problem');
  return made;
}

function movesOf(text: string): string[] {
  return text.match(/(?<=^move: ).*/gm) ?? [];
}

/** The session in the line `scenario:`. */
function sceneOf(text: string) {
  const { body } = readLink(/^scenario: (.*)/m.exec(text)[1]);
  return decodeLink(body.number, body.data).session.session;
}

/** Each tool has two runs with other targets, and the same goal. */
const RUNS = {
  crash: ['proving-ground', (id) => [1, click('crash', id), click('crash', 3)]],
  lie: ['raft-first', (id) => [4, click('lie', id, { byHand: true })]],
  corrupt: ['first-light', (id) => [1, click('corrupt', id)]],
  partition: ['proving-ground', (id) => [1, cutOff(id, 3)]],
  delay: ['proving-ground', (id) => [1, click('delay', id), click('delay', 3)]],
  drop: ['proving-ground', (id) => [1, click('drop', id), click('drop', 3)]],
};

it.each(Object.keys(RUNS))('a challenge with the tool %s shows no target of the teacher', async (tool) => {
  const [scenario, doings] = RUNS[tool];
  const one = await draft(await inSandbox(scenario, doings(1)));
  const other = await draft(await inSandbox(scenario, doings(2)));
  expect(one).toMatchObject({ settings: { tools: [tool] }, hasSolution: true, isWonByWaiting: false });
  expect(movesOf(one.text)).not.toEqual(movesOf(other.text));

  // The link, and so the screen, is the same whichever target the teacher chose.
  const text = forStudents(one.text);
  expect(forStudents(other.text)).toBe(text);
  expect(sceneOf(text).commands).toEqual([]);
  const { offers, words, checklist } = await challengeCalls(engine).playChallenge(text, undefined, []);
  expect(JSON.stringify([words, checklist])).not.toMatch(/R\d/);
  const onReplicas = offers.filter(({ gesture }) => /^\d+$/.test(gesture.target));
  expect(onReplicas).toHaveLength(scenario === 'raft-first' ? 3 : 4);

  const challenge = readChallenge({ id: customId(text), text: one.text });
  const { turns, scene } = await runRehearsal(await beginGame(challenge), challenge.solution);
  const game = { seed: scene.run.session.seed, turns, hints: 0, rules: rulesId(challenge) };
  const handIn = writeHandIn(challenge, game, 'Ada', 'solved');
  const grade = (file) => replaySubmission(file, challenge, { judge, loadEarlierTexts: () => [] });
  const graded = await grade(handIn);
  expect([graded.grade.value.solved, graded.rulesMismatch]).toEqual([true, undefined]);
  const waited = { ...handIn, handIn: { ...handIn.handIn, turns: Array(5).fill('Wait') } };
  expect((await grade(waited)).grade.value.solved).toBe(false);
  // A hand-in from another version of the tools is left to the teacher.
  expect(handIn.handIn.rules).toBe(rulesId(challenge));
  const foreign = { ...handIn, handIn: { ...handIn.handIn, rules: '0123456789abcdef' } };
  expect((await grade(foreign)).rulesMismatch).toBe('unknown');
});

it('a later start puts the earlier faults into the scene', async () => {
  const run = await inSandbox('proving-ground', [1, click('crash', 1), 1, click('crash', 2)]);
  const first = await draft(run);
  expect([first.starts.length, first.settings.start, first.settings.moves]).toEqual([3, 1, 2]);
  const last = await draft(run, { start: 2 });
  expect(sceneOf(last.text).commands).toMatchObject([{ do: 'crash', replica: 1 }]);
  expect(movesOf(last.text)).toEqual(['R2: Crash']);
  const beginning = await draft(run, { start: 0 });
  expect(readChallenge({ id: '', text: beginning.text }).solution.lines[0].text).toBe('1 delivery');
});

it('the payments after the start arrive by themselves, and a cure is a move', async () => {
  const pay = { do: 'pay' };
  const run = await inSandbox('proving-ground', [8, cutOff(0), pay, 8, { do: 'heal' }, pay, 1, cutOff(0, 1)]);
  const { text, hasSolution } = await draft(run, { goal: 'A client still waits at the end' });
  const { commands, scenario } = sceneOf(text);
  expect(commands).toMatchObject([{ do: 'submit' }]);
  expect(JSON.stringify(scenario).match(/"submit"/g)).toHaveLength(1);
  expect([hasSolution, movesOf(text)]).toEqual([true, ['Cut off R0', 'Heal the network', 'Cut off R0, R1']]);
});

it('single messages are targets too', async () => {
  const dropProposal =
    (to) =>
    ({ actions, frame }) => {
      const { id } = frame.inFlight.find(
        (flight) => flight.to === to && flight.summary.type === 'PRE-PREPARE',
      );
      return actions.applyFault({ tool: 'drop', target: { kind: 'message', id } });
    };
  const run = await inSandbox('proving-ground', [1, dropProposal(1), dropProposal(2), click('crash', 0)]);
  const { text, settings } = await draft(run);
  expect(settings.tools).toEqual(['crash', 'drop']);
  expect(movesOf(text)).toEqual(['R0: Drop PRE-PREPARE to R1', 'R0: Drop PRE-PREPARE to R2', 'R0: Crash']);
});

it('the form learns when waiting or a first click wins, and when the moves fail', async () => {
  const firstMoves = async (run) => editorCalls(engine).tryFirstMoves((await draft(run)).text);
  const crashed = await inSandbox('proving-ground', [click('crash', 0)]);
  expect(await draft(crashed, { goal: 'A client is answered' })).toMatchObject({ isWonByWaiting: true });
  expect(await firstMoves(crashed)).toEqual({ possible: 4, tried: 4, winners: ['R0: Crash'], sureTools: [] });
  expect(await firstMoves(await inSandbox('raft-first', [4, click('lie', 2)]))).toMatchObject({
    sureTools: ['Lie'],
  });
  const split = await inSandbox('proving-ground', [cutOff(0, 1)]);
  expect(await firstMoves(split)).toMatchObject({ tried: 4, winners: [] });
  expect(await draft(split, { tools: ['crash'] })).toMatchObject({ hasSolution: false });
  const { session, cursor } = await inSandbox('proving-ground', [2]);
  expect(await editorCalls(engine).draftChallenge(session, cursor, {})).toHaveProperty('problem');
});

it('the editor checks the par, the goal and the solution of a draft', async () => {
  const { text } = await draft(
    await inSandbox('proving-ground', [1, click('crash', 1), 1, click('crash', 2)]),
  );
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
