/** Challenges as a player meets them: the acts of the menus, the checklist, Undo, and the judge's word. */
import { expect, it } from 'vitest';
import { liarOf } from '../../src/core/scenario/hidden.ts';
import { challenges } from '../../src/course/challenges/model/challenges.ts';
import { hasContradiction } from '../../src/course/challenges/model/statements.ts';
import { actsOn } from '../../src/course/challenges/ui/acts.ts';
import { checklist } from '../../src/course/challenges/ui/checklist.ts';
import {
  act,
  begin,
  deliver,
  handInOf,
  movesOf,
  startAgain,
  undo,
} from '../../src/course/challenges/ui/game.ts';
import { challengeEntries } from '../../src/course/doors/ui/entries.ts';
import { coursePage, good } from '../support/app/course.ts';
import { SEED, solutions, type Turn } from './solutions.ts';

/** More presses of Deliver than this would bore a player. */
const MAX_PRESSES = 20;

async function playing(id: string, seed = SEED) {
  const page = coursePage();
  const challenge = challenges.find((one) => one.id === id);
  if (challenge === undefined) throw new Error(`no challenge ${id}`);
  let game = good(await begin(page, challenge, seed));
  const now = () => {
    const { frame, info } = page.store.getState();
    if (frame === null || info === null) throw new Error('nothing is open');
    return { ...game, frame, info };
  };
  const find = (replica: number, label: string) => actsOn(replica, now()).find((one) => one.label === label);
  const take = async (turn: Turn | 'undo') => {
    if (turn === 'until judged') {
      for (let count = 0; count < MAX_PRESSES && game.outcome === null; count++)
        game = good(await deliver(page, game));
    } else if (typeof turn === 'string')
      game = good(await { deliver, undo, 'next try': startAgain }[turn](page, game));
    else {
      const chosen = find(...turn);
      if (chosen?.refused !== null) throw new Error(`${turn} is not offered: ${chosen?.refused}`);
      game = good(await act(page, game, chosen));
    }
  };
  const play = async (...turns: readonly (Turn | 'undo')[]) => {
    for (const turn of turns) await take(turn);
    return game;
  };
  return { page, play, now, find, ticks: () => checklist(game, now().frame).map(([, isDone]) => isDone) };
}

it.each(challenges.map((one, at) => ({ ...one, at })))('$id is solved at par', async ({ id, par, at }) => {
  const { page, play, ticks } = await playing(id);
  expect(ticks()).toContain(false);
  const game = await play(...(solutions[id] ?? []));
  expect([game.outcome, movesOf(game)]).toEqual(['solved', par]);
  expect(ticks()).not.toContain(false);
  expect(await page.engine.gradeChallenge(JSON.parse(JSON.stringify(handInOf(game, 'Ada'))))).toMatchObject({
    solved: true,
  });
  expect(challengeEntries()[at]?.done).toBe(true);
});

it.each<[string, Turn[]]>([
  ['stop-progress', []],
  ['stop-progress', [[0, 'Crash']]],
  ['fork-with-two', [[0, 'Lie to R3']]],
  [
    'fork-with-two',
    [
      [1, 'Lie to R3'],
      [2, 'Lie to R3'],
    ],
  ],
])('%s is not solved by %j, and says so at the end', async (id, turns) => {
  const { play } = await playing(id);
  expect((await play(...turns, 'until judged', 'until judged')).outcome).toBe('missed');
});

it('refuses more faults than the challenge allows, until one is undone', async () => {
  const crashes = await playing('stop-progress');
  await crashes.play([0, 'Crash'], [1, 'Crash'], [1, 'Recover']);
  expect(crashes.find(2, 'Crash')?.refused).not.toBeNull();
  const { play, find, now } = await playing('break-with-one');
  await play([0, 'Lie to R1'], 'deliver');
  expect(find(1, 'Lie to R2')?.refused).not.toBeNull();
  expect(movesOf(await play('undo', 'undo'))).toBe(0);
  expect(now().info.interventions).toEqual([]);
  expect(find(1, 'Lie to R2')?.refused).toBeNull();
});

it('keeps the tries at a new start, and counts neither a run without a lie nor a lie twice', async () => {
  const { play, ticks } = await playing('break-with-one');
  expect((await play([1, 'Lie to R2'], 'until judged')).outcome).toBe('tried');
  expect((await play('next try', 'until judged')).outcome).toBe('again');
  expect((await play('next try', 'deliver', [1, 'Lie to R2'], 'until judged')).outcome).toBe('again');
  const takenBack = await play('next try', [0, 'Lie to R1'], [0, 'Tell R1 the truth'], 'until judged');
  expect(takenBack.outcome).toBe('again');
  expect(ticks()).toEqual([true, false, false]);
});

it.each([0, 1])(
  'R%i can lie to all others, take each lie back, and have its links cut and mended',
  async (liar) => {
    const { play } = await playing('fork-with-two');
    const others = [0, 1, 2, 3].filter((id) => id !== liar);
    const labels = [
      ...others.map((id) => `Lie to R${id}`),
      ...others.map((id) => `Tell R${id} the truth`),
      'Cut its links',
      'Mend its links',
    ];
    expect(movesOf(await play([2, 'Lie to R3'], ...labels.map((label) => [liar, label] as const)))).toBe(9);
  },
);

it('keeps the evidence in the order in which it was asked for, so that no value changes its letter', async () => {
  const { play } = await playing('name-the-liar');
  const first = await play('deliver', 'deliver', 'deliver', [3, 'Ask what it was told']);
  const { statements } = await play([1, 'Ask what it was told']);
  expect(statements.slice(0, first.statements.length)).toEqual(first.statements);
  expect(statements.length).toBeGreaterThan(first.statements.length);
});

const seeds = Array.from({ length: 40 }, (_, seed) => seed);

it.each([0, 1, 2, 3])('three answers convict R%i, and nothing shows it before it is named', async (liar) => {
  const { page, play, now, find } = await playing(
    'name-the-liar',
    seeds.find((seed) => liarOf(seed, 4) === liar),
  );
  await play(...Array.from({ length: 3 }, () => 'deliver' as const), [0, 'Ask what it was told']);
  expect(find(liar, 'Accuse it')?.refused).not.toBeNull();
  const { statements } = await play([1, 'Ask what it was told'], [2, 'Ask what it was told']);
  const twice = statements.filter(({ from }) =>
    hasContradiction(statements.filter((one) => one.from === from)),
  );
  expect(new Set(twice.map(({ from }) => from))).toEqual(new Set([liar]));
  expect((await play([(liar + 1) % 4, 'Accuse it'], [liar, 'See what it knows'])).outcome).toBe('innocent');
  expect(now().frame.replicas.map(({ behaviour }) => behaviour)).not.toContain('equivocate');
  const { session } = now().info;
  expect((await play([liar, 'Accuse it'])).outcome).toBe('solved');
  expect(page.store.getState().frame?.replicas[liar]?.behaviour).toBe('equivocate');
  // The sandbox has an engine of its own.
  expect(await coursePage().engine.open({ kind: 'json', value: session }, 'inline')).toHaveProperty(
    'frame.viewer',
  );
});
