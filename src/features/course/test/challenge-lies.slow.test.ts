/** The entries of a menu that say who hears which value become choices on the ring, with the same turns. */

import { expect, it } from 'vitest';
import { good } from '../../../../test/support/app/course.ts';
import { challenge } from '../../../../test/support/challenges.ts';
import { createEngine } from '../../../engine/engine.ts';
import { applySelection } from '../challenges/model/menu-lie.ts';
import { challengeCalls } from '../challenges/ui/calls.ts';

const engine = createEngine();

async function listLies(text: string, liar: number, turns: string[] = [], made: string[] = []) {
  return good(await challengeCalls(engine).listChallengeLies(text, undefined, turns, liar, made));
}

function nameOf({ choice, names }, id: string): string {
  const { value, label } = choice.options.find((option) => option.id === id);
  return label ?? names.letters[value] ?? id;
}

/** By turn: the message, its receiver, and what that receiver then hears. */
function describeMoves(lies) {
  const entries = lies.flatMap((lie) =>
    lie.moves.map(({ turn, receiver, option }) => [
      turn,
      [lie.choice.about.type, receiver, nameOf(lie, option)],
    ]),
  );
  return Object.fromEntries(entries);
}

function teacherFile(acts: string, head = ''): string {
  const top = '# Test\nscenario: generals-first\nwith: no script\ntask: Do it.\npar: 1 move\nsuccess: Done.';
  return `${top}\nliars: 1\n${head}\n## Goal\n- Never\n  now: n = 0\n## Acts\n${acts}`;
}

const FLIP = '- Surprise {which}\n  for: R0\n  do: alter ORDER from R0 to {which} {"order": 0}';
const DROP = '- Lie to {which}\n  for: R0\n  do: drop ORDER from R0 to {which}';

it.each([
  ['fork-with-two', 0, 'R0: Lie to R3', ['PRE-PREPARE', 3, 'B']],
  ['break-with-one', 1, 'R1: Lie to R3', ['PREPARE', 3, 'No-op']],
  ['deliver-alone', 0, 'R0: READY to R1', ['READY', 1, 'A']],
  ['one-round-too-few', 0, 'R0: Sign retreat for R1', ['CHAIN', 1, 'retreat']],
  ['fork-tendermint', 0, 'R0: Falsify PROPOSAL to R2', ['PROPOSAL', 2, 'B']],
  ['fork-tendermint', 0, 'R0: Drop PROPOSAL to R1', ['PROPOSAL', 1, 'silence']],
])('%s shows on the ring what R%i does with "%s"', async (id, liar, turn, expected) => {
  expect(describeMoves(await listLies(challenge(id).text, liar))[turn]).toEqual(expected);
});

it('reads a teacher’s commands, and not the labels', async () => {
  const moves = describeMoves(await listLies(teacherFile(`${FLIP}\n${DROP}`), 0));
  expect(moves['R0: Surprise R2']).toEqual(['ORDER', 2, 'retreat']);
  expect(moves['R0: Lie to R2']).toEqual(['ORDER', 2, 'silence']);
});

it.each([
  ['only drops messages', DROP],
  ['changes what several replicas hear', '- All\n  for: R0\n  do: alter ORDER from R0 {"order": 0}'],
  ['changes nothing', FLIP.replace('0}', '1}')],
  ['lets time pass', `${FLIP}\n  until: time >= 50`],
])('leaves an entry in the menu that %s', async (_, acts) => {
  expect(await listLies(teacherFile(acts), 0)).toEqual([]);
});

it('tells nothing about a run with a hidden liar', async () => {
  const text = challenge('name-the-liar')
    .text.replace('## Acts', '## Acts\n- Lie to {which}\n  for: all\n  do: let {it} deceive {which}')
    .replace('par:', 'liars: 1\npar:');
  for (const liar of [0, 1, 2, 3]) expect(await listLies(text, liar)).toEqual([]);
});

it('replaces the selection for a receiver, and keeps the others', async () => {
  const [lie] = await listLies(teacherFile(`${FLIP}\n${DROP}`), 0);
  const made = ['R0: Surprise R1', 'R0: Surprise R2'];
  expect(applySelection(lie, made, { 1: 'silence' })).toEqual(['R0: Surprise R2', 'R0: Lie to R1']);
  expect(applySelection(lie, made, { 1: 'a' })).toEqual(['R0: Surprise R2']);
});

it('says why a message that was changed earlier cannot be changed back', async () => {
  const [{ choice }] = await listLies(teacherFile(FLIP), 0, ['R0: Surprise R2']);
  expect(choice.receivers.map(({ hears, cannot }) => [hears, Object.keys(cannot)])).toEqual([
    ['a', []],
    ['b', ['a']],
    ['a', []],
  ]);
});

it('offers a second value besides the one that all receivers get, and remembers who has it', async () => {
  const { text } = challenge('one-round-too-few');
  const [lie, ...others] = await listLies(text, 0, ['R0: Sign retreat for R1'], ['R0: Sign retreat for R3']);
  expect(others).toEqual([]);
  expect(lie.choice.receivers.map(({ hears, cannot }) => [nameOf(lie, hears), Object.keys(cannot)])).toEqual([
    ['retreat', ['silence']],
    ['silence', []],
    ['retreat', []],
    ['silence', []],
    ['silence', []],
  ]);
});

it('gives the reason of the budget for a further selection', async () => {
  const [{ choice }] = await listLies(teacherFile(`${FLIP}\n  most: 1`), 0, [], ['R0: Surprise R2']);
  expect(choice.receivers[0].cannot.b).toContain('once');
  expect(choice.receivers[1]).toEqual({ replica: 2, hears: 'b', cannot: {} });
});

it('refuses a second victim if the two would not hear what the ring shows', async () => {
  // R0 gets its second payment only after a quorum has decided the first one.
  const [{ choice }] = await listLies(challenge('break-with-one').text, 0, [], ['R0: Lie to R3']);
  expect(choice.receivers.map(({ cannot }) => Object.keys(cannot))).toEqual([['b'], ['b'], []]);
});

it.each([1, 2, 3])('the letter that R%i is promised is the one that it gets', async (victim) => {
  const { text } = challenge('fork-with-two');
  const [{ names }] = await listLies(text, 0);
  const { session, cursor } = good(
    await challengeCalls(engine).playChallenge(text, undefined, [`R0: Lie to R${victim}`, 'Deliver']),
  );
  const { frame } = good(await engine.open({ kind: 'json', value: session }, 'inline', cursor));
  expect(frame.letters).toMatchObject(names.letters);
});
