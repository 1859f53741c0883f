/** Each `say:` of a step is a beat, with its own part of the run. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { runKey } from '../../../../app/store/state/run-key.ts';
import { createEngine } from '../../../../engine/engine.ts';

const [{ before, shot, answers, after }, next] = await playLessonText(`# Beats
## One
scenario: first-light
show: ring
note: first
until: R0 sends PRE-PREPARE
say: {number of who holds A}
slot: 1
until: R1 sends PREPARE
say: {number of who holds A}
task: Keep R0 up.
- Crash {it}.
  for: R0, R3
  do: crash {it}
right if: R0 is up
explain: {who is down}
show: board
until: c0 is answered
note: last
say: {who decides}
## Two
say: {who is down}`);
const beats = [...before, shot, answers[1].shot, ...after, next.shot];

it('each beat goes on from the one before, and from the right answer', () => {
  expect(beats.slice(1).map(({ from }) => from)).toEqual(beats.slice(0, -1).map(({ to }) => to));
  expect(beats.map(({ caption }) => caption)).toEqual(['1', '4', 'R3', 'R0, R1 and R2', 'R3']);
});

it('a note lasts for its beat, a slot for its step, and a view until it is changed', () => {
  expect(beats.map(({ note, slot, show }) => [note, slot, show])).toEqual([
    ['first', null, 'ring'],
    [null, 1, 'ring'],
    [null, 1, 'ring'],
    ['last', 1, 'board'],
    [null, null, 'board'],
  ]);
});

it('the page keeps nothing of one variant of a scenario for the next', async () => {
  const changes = ['no script', 'no bugs', 'bug no-commit-phase', '{"network": {"lossRate": 0.1}}'];
  const text = changes.map((change) => `## S\nscenario: primary-crash\nwith: ${change}\nsay: A.`).join('\n');
  const keys = new Set();
  for (const step of await playLessonText(`# Variants\n${text}`))
    keys.add(runKey((await createEngine().open({ kind: 'json', value: step.shot.session }, 'inline')).info));
  expect(keys.size).toBe(changes.length);
});

it('a released file can still name the row of a refusal by its code', async () => {
  const focusOf = async (word) => {
    const lines = ['scenario: first-light', 'with: no load', 'do: pay 500 USD from account 1 to account 2'];
    const card = ['until: c0 is answered', 'card: REPLY from R1', `focus: row ${word}`, 'say: Look.'];
    return (await playLessonText(['# T', '## S', ...lines, ...card].join('\n')))[0].shot.focus.marks;
  };
  expect(await focusOf('E_BALANCE')).toEqual(await focusOf('refused'));
});
