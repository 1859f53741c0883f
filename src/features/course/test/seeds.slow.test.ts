/** The author of a challenge learns whether the seeds of a class are fair. */
import { expect, it } from 'vitest';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { QUIET } from '../../../../test/support/custom-challenge.ts';
import { reviewText } from '../../teaching/editor/service/review.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { seedOfName } from '../challenges/model/seed.ts';
import { type SeedTrial, sampleNames, seedWarnings, turnsToCopy } from '../challenges/model/seed-trial.ts';
import { beginGame } from '../challenges/service/begin.ts';
import { judge } from '../challenges/service/judge.ts';
import { trySeed } from '../challenges/service/seeds.ts';

/** The seed chooses the leader. */
const withGoal = (claim: string, rest = '## Solution\nmove: {first}: Crash') => `# Leaders
scenario: raft-first
with: no load
seed: by name
until: somebody leads
let: first = leader
task: Go.
end: 10 ms
wait: 10 ms
par: 1 move
success: Done.
## Goal
- Done
  now: ${claim}
## Acts
- Crash
  for: all
  do: crash {it}
  most: 1
${rest}`;

const NAMES = sampleNames(6);

async function trySeeds(text: string) {
  const challenge = readChallenge({ id: 'a', text });
  const trials: SeedTrial[] = [];
  for (const name of NAMES) trials.push(await trySeed(challenge, name, turnsToCopy(trials), 10));
  const outcomes = trials.map(({ outcome }) => outcome);
  return { challenge, trials, outcomes, warnings: seedWarnings(trials, 10).map(({ kind }) => kind) };
}

async function leaders(): Promise<number[]> {
  const challenge = readChallenge({ id: '', text: withGoal('n = 0') });
  const games = await Promise.all(NAMES.map((name) => beginGame(challenge, seedOfName(name, 'Leaders'))));
  return games.map(({ scene }) => scene.names.get('first')[0]);
}

it.each([
  ['a solution for every seed', undefined],
  ['a solution for one seed', '## Solution\nmove: R0: Crash'],
  ['no solution', ''],
])('a fair challenge with %s gets no warning, and the presses that are found solve it', async (_, rest) => {
  const { challenge, trials, warnings } = await trySeeds(withGoal('{first} is down', rest));
  expect(warnings).toEqual([]);
  for (const { name, seed, turns } of trials) {
    const handIn = { name, challenge: 'a', title: '', seed, turns, hints: 0 };
    expect(await judge({ version: 2, handIn }, challenge)).toMatchObject({ value: { solved: true } });
  }
});

it.each([
  ['idle', (id) => withGoal(`{first} is down or first = R${id}`)],
  ['unsolved', (id) => withGoal(`{first} is down and first != R${id}`)],
  ['mistake', (id) => withGoal('{first} is down').replace('task:', `check: first != R${id}\ntask:`)],
])('names exactly the seeds that are %s', async (kind, textOf) => {
  const firsts = await leaders();
  const { outcomes, warnings } = await trySeeds(textOf(firsts[0]));
  expect(outcomes).toEqual(firsts.map((id) => (id === firsts[0] ? kind : 'solved')));
  expect([warnings[0], new Set(outcomes).size]).toEqual([kind, 2]);
});

it('the editor warns by itself if the seed does not change the solution', async () => {
  expect((await trySeeds(QUIET)).warnings).toEqual(['same for all']);
  expect((await reviewText('challenge', QUIET)).findings).toMatchObject([{ kind: 'seed', line: 3 }]);
  expect((await reviewText('challenge', QUIET.replace('by name', 'any'))).findings).toEqual([]);
  expect((await reviewText('challenge', withGoal('{first} is down'))).findings).toEqual([]);
});

it('play tries the name and the id of each student of a class list', async () => {
  const files = {
    a: withGoal('n > 0'),
    b: withGoal('{first} is down'),
    'class.csv': 'Name,ID\nAda Day,1001\n',
  };
  const { code, err } = await sim(['play', 'a', '--class', 'class.csv'], files);
  expect([code, err]).toEqual([1, expect.stringMatching(/nothing.*2 of 2.*1001.*Ada Day/)]);
  expect(await sim(['play', 'b', '--seeds', '6'], files)).toMatchObject({ code: 0, err: '' });
  for (const args of [
    ['--seeds', '0'],
    ['--seeds', '2001'],
    ['--seeds', '2', '--seed', '1'],
    ['--class', 'none'],
  ])
    expect((await sim(['play', 'b', ...args], files)).code).toBe(2);
  const fixed = { c: files.b.replace('by name', 'any') };
  expect((await sim(['play', 'c', '--seeds', '2'], fixed)).err).toContain('by name');
});
