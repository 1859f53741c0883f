/** What the lines of a challenge file mean, and what its mistakes get. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fromRoot } from '../../../../scripts/run.mjs';
import { good } from '../../../../test/support/app/course.ts';
import { goldenWords } from '../../../../test/support/golden-words.ts';
import { createEngine } from '../../../engine/engine.ts';
import { inOrder, readChallenge } from '../challenges/model/challenge.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { runRehearsal } from '../challenges/service/play-solution.ts';
import { beatPar } from '../challenges/service/search.ts';
import { challengeCalls } from '../challenges/ui/calls.ts';

const says = goldenWords();
const engine = createEngine();

const CRASH = '- Crash\n  for: all\n  do: crash {it}';
const NEVER = '- Never\n  now: n = 0';

function file({ head = '', goal = NEVER, acts = CRASH, more = '' }): string {
  const top = '# Test\nscenario: proving-ground\ntask: Do it.\npar: 2 moves\nsuccess: Done at {time}.';
  return `${top}\n${head}\n## Goal\n${goal}\n## Acts\n${acts}\n${more}`;
}

const play = async (parts: object, ...turns: string[]) =>
  good(await challengeCalls(engine).playChallenge(file(parts), undefined, turns));
const states = async (parts: object, ...turns: string[]) =>
  (await play(parts, ...turns)).checklist.map(({ state }) => state).join(' ');
const listOffers = async (parts: object, ...turns: string[]) =>
  (await play(parts, ...turns)).offers.map(({ turn, refused }) => (refused === null ? turn : `(${turn})`));

describe('the checklist', () => {
  const acts = `${CRASH}\n- Recover\n  for: all\n  do: recover {it}`;
  const goal = ['now: R1 is down', 'once: R1 is down', 'always: R2 is up', 'at the end: R3 is up']
    .map((line) => `- Item\n  ${line}\n  explain: Not ${line}.`)
    .join('\n');
  const parts = { head: 'end: 100 ms\nwait: 100 ms', goal, acts };

  it('ticks each kind of item at its own time', async () => {
    expect(await states(parts)).toBe('open open done open');
    expect(await states(parts, 'R1: Crash')).toBe('done done done open');
    expect(await states(parts, 'R1: Crash', 'R1: Recover')).toBe('open done done open');
    expect(await play(parts, 'R1: Crash', 'Wait')).toMatchObject({ outcome: 'solved', ms: 100 });
  });

  it('ends a try for the item that is lost, and then takes no turn', async () => {
    expect(await play(parts, 'R2: Crash')).toMatchObject({
      outcome: 'failed',
      says: 'Not always: R2 is up.',
    });
    expect(await play(parts, 'Wait')).toMatchObject({ outcome: 'failed', offers: [] });
    expect(
      await challengeCalls(engine).playChallenge(file(parts), undefined, ['Wait', 'R1: Crash']),
    ).toHaveProperty('problem');
  });

  it('sees a moment in the middle of a Wait, and nothing of the scene', async () => {
    const passing = { goal: '- Item\n  now: R1 is prepared in slot 1' };
    expect(await play(passing, 'Wait')).toMatchObject({ outcome: 'solved', ms: 60 });
    expect(await states({ head: 'until: c0 is answered', goal: '- Item\n  now: c0 is answered' })).toBe(
      'open',
    );
  });
});

describe('time', () => {
  it('passes by a round, or by a Wait where nothing happens', async () => {
    expect((await play({}, 'Deliver')).ms).toBe(20);
    expect((await play({}, 'Deliver', 'Wait')).ms).toBe(1_020);
    expect((await play({ head: 'until: 1000 ms pass\nwait: 300 ms' }, 'Deliver')).ms).toBe(300);
  });

  it('stops at the same events after a longer game was taken back', async () => {
    const fresh = await challengeCalls(createEngine()).playChallenge(file({}), undefined, [
      'Wait',
      'Deliver',
    ]);
    await play({}, 'Wait', 'Wait', 'Wait', 'Wait');
    expect(await play({}, 'Wait', 'Deliver')).toEqual(fresh);
  });
});

describe('acts', () => {
  it('are offered while they can be done, and refused beyond their budget', async () => {
    const acts = `${CRASH}\n  most: 1\n  if: not {it} leads\n- Heal\n  do: heal\n- Cut\n  do: isolate R0`;
    expect(await listOffers({ acts })).toEqual(['R1: Crash', 'R2: Crash', 'R3: Crash', 'Cut']);
    expect(await listOffers({ acts }, 'R1: Crash', 'Cut')).toEqual(['(R2: Crash)', '(R3: Crash)', 'Heal']);
    expect(await listOffers({ acts, head: 'moves: 1' }, 'Cut')).not.toContain('Heal');
    expect(
      await challengeCalls(engine).playChallenge(file({ acts }), undefined, ['R1: Crash', 'R2: Crash']),
    ).toHaveProperty('problem');
  });

  it('on messages follow what is in flight, and a change makes a liar', async () => {
    const acts =
      '- Change {type} to {which}\n  for: all\n  do: alter {type} from {it} to {which} {"view": "+1"}';
    const parts = { acts, head: 'liars: 1' };
    expect(await listOffers(parts)).toEqual([]);
    expect(await listOffers(parts, 'Deliver')).toEqual(
      [1, 2, 3].map((id) => `R0: Change PRE-PREPARE to R${id}`),
    );
    const turns = ['Deliver', 'R0: Change PRE-PREPARE to R3', 'Deliver'];
    expect(await play(parts, ...turns)).toMatchObject({ score: { liars: 1, moves: 1 }, liars: [0] });
    expect(await listOffers(parts, ...turns)).toContain('(R1: Change PREPARE to R2)');
  });

  it('take choices, give numbers to JSON, and can deliver by themselves', async () => {
    const pay = '- Pay {which}\n  which: 5, 7\n  do: pay {which} USD from account 1 to account 2';
    const acts = `${pay}\n  until: all is done\n- Mute {which}\n  for: R1\n  do: make {it} silent-to {"to": [{which}]}`;
    const goal = '- {balance of account 1 at R0} left\n  now: n = 0';
    const text = file({ head: 'liars: 1', acts, goal }).replace('\ntask:', '\nwith: no load\ntask:');
    const { checklist, session } = good(
      await challengeCalls(engine).playChallenge(text, undefined, ['Pay 7', 'R1: Mute R3']),
    );
    expect(checklist[0]?.text).toBe('93 left');
    expect(session.session.commands.at(-1)).toMatchObject({ replica: 1, to: [3] });
  });
});

it('an adversary strikes once, ends a Wait, and costs the player nothing', async () => {
  const more = '## Adversary\n- It silences {leader}.\n  if: somebody decides\n  do: make {leader} silent';
  expect(await play({ more }, 'Wait')).toMatchObject({
    ms: 80,
    says: 'It silences R0.',
    score: { liars: 0 },
  });
  expect((await play({ more }, 'Wait', 'Wait')).ms).toBe(1_080);
});

it('an adversary waits for the clock, and an act happens at its time', async () => {
  const more = '## Adversary\n- It strikes.\n  if: 2500 ms pass\n  do: crash R3';
  const goal = '- Item\n  now: R3 is down and time >= 2500';
  expect(await play({ more, goal }, 'Wait', 'Wait')).toMatchObject({ ms: 2_000, says: null });
  expect(await play({ more, goal }, 'Wait', 'Wait', 'Wait')).toMatchObject({ ms: 3_000, outcome: 'solved' });
});

it('the time of an act counts from the clock, and not from the last event', async () => {
  const acts = '- Pay\n  do: pay 25 USD from account 1 to account 2\n  until: 50 ms pass';
  expect((await play({ head: 'wait: 990 ms', acts }, 'Wait', 'Pay')).ms).toBe(1_030);
});

it('challenges are ordered by level, and then by their lessons', () => {
  const heads = { a: 'hard\nlesson: first', b: 'easy\nlesson: second', c: 'easy\nlesson: first' };
  const files = Object.entries(heads).map(([id, head]) => ({ id, text: file({ head: `level: ${head}` }) }));
  expect(inOrder(files, [{ id: 'first' }, { id: 'second' }]).map(({ id }) => id)).toEqual(['c', 'b', 'a']);
});

it('the search finds a score below the par', async () => {
  const text = file({ head: 'end: 100 ms', goal: '- Item\n  now: R2 is down and time > 0' });
  const found = await beatPar(await beginGame(readChallenge({ id: '', text })), 10);
  expect(found?.moves).toEqual(['R2: Crash']);
});

it('the examples of the manual play', async () => {
  const manual = readFileSync(fromRoot('src/features/course/docs/reference/challenges.md'), 'utf8');
  const [whole, acts, more] = [...manual.matchAll(/```text\n(.*?)```/gs)].map(([, text]) => text);
  const begun = await beginGame(readChallenge({ id: '', text: whole }));
  expect((await runRehearsal(begun, begun.challenge.solution)).outcome).toBe('solved');
  expect(await listOffers({ head: 'liars: 1', acts, more }, 'Deliver', 'Deliver')).toEqual(
    expect.arrayContaining(['Send 25 USD', 'R1: Delay PREPARE to R2', 'R1: Falsify PREPARE to R2']),
  );
});

it.each([
  ['an unknown key', { head: 'goal: win' }, 6],
  ['a time without its unit', { head: 'end: 5 s' }, 6],
  ['an unknown level', { head: 'level: brutal' }, 6],
  ['a hint with an unknown blank', { head: 'hint: {quorm} votes' }, 6],
  ['no goal', { goal: '' }, 7],
  ['an item without a claim', { goal: '- Win' }, 8],
  ['an unknown claim that is judged at the end', { goal: '- Win\n  at the end: I win' }, 9],
  ['an act without a deed', { acts: '- Crash' }, 11],
  ['an unknown act', { acts: '- Kill\n  for: all\n  do: kill {it}' }, 13],
  ['{it} without a replica', { acts: '- Crash\n  do: crash {it}' }, 12],
  ['a replica that does not exist', { acts: '- Crash\n  for: R7\n  do: crash {it}' }, 12],
  ['a choice that the label lacks', { acts: '- Cut\n  for: all\n  do: cut {it} to {which}' }, 11],
  ['the label of a button', { acts: '- Deliver\n  do: heal' }, 11],
  ['a command that is none', { acts: '- Win\n  do: {"do": "win"}' }, 12],
  ['a question without a hidden liar', { acts: '- Ask\n  do: ask R1' }, 12],
  ['an unknown section', { more: '## Hints' }, 14],
  ['a mistake of the adversary', { more: '## Adversary\n- Boo.\n  if: it rains\n  do: heal' }, 16],
])('%s gets one sentence with its line', async (_what, parts, line) => {
  const { problem } = await challengeCalls(engine).playChallenge(file(parts), undefined, []);
  expect(problem).toMatch(new RegExp(`^expected [^\\n]*, at line ${line}$`));
  says(problem);
});
