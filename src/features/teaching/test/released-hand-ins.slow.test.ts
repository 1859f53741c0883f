/** Hand-ins of version 1 keep the rules of their release. Only those that show a cheat lose their grade. */

import { describe, expect, it } from 'vitest';
import { gradeFile } from '../../../../test/support/challenges.ts';
import { goldenWords } from '../../../../test/support/golden-words.ts';
import { hiddenLiar } from '../../../core/scenario/hidden.ts';
import { checkHandIn } from '../../course/challenges/model/hand-in.ts';
import { decisionFor } from '../grading/model/decisions.ts';

const says = goldenWords();

const act = (done: string, replica: number, more = {}) => ({ atMs: 0, do: done, replica, ...more });
const crash = (replica: number) => act('crash', replica);
const lie = (replica: number, more = {}) =>
  act('behave', replica, { as: 'equivocate', a: [1], b: [2, 3], ...more });
const collude = (replica: number) =>
  act('behave', replica, { as: 'collude', with: [1 - replica], a: [2], b: [3] });
const cutClient = [0, 1, 2, 3].map((to) => ({ atMs: 0, do: 'cut', from: 'c0', to }));

function grade(challenge: string, runs: readonly object[][], attempt = {}, more = {}) {
  const attempts = runs.map((commands) => ({ seed: 42, commands, ...attempt }));
  const handIn = {
    name: 'Ada',
    challenge,
    attempts,
    predictions: { liar: hiddenLiar(42, 4) },
    verdict: 'solved',
  };
  return gradeFile({ version: 1, handIn: { ...handIn, ...more } });
}

async function expectGrade(solved: boolean, ...given: Parameters<typeof grade>): Promise<void> {
  const found = await grade(...given);
  expect(found).toMatchObject({ solved });
  says(found.because);
}

it.each([
  ['stop-progress', [[crash(1), crash(2)]]],
  ['name-the-liar', [[]]],
  ['break-with-one', [[lie(0)], [lie(1)], [lie(2)]]],
  ['fork-with-two', [[collude(0), collude(1)]]],
])('%s is solved by a run that was played, and not by one that was not', async (id, runs) => {
  await expectGrade(true, id, runs, { playedMs: 1_000 });
  expect(await grade(id, runs, { playedMs: 0 })).toMatchObject({ solved: false });
  expect(await grade(id, [])).toMatchObject({ solved: false });
});

describe('stop progress', () => {
  const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '1' };
  const resumed = [act('pause', 3), { ...act('resume', 3), atMs: 50 }];

  it.each([
    ['two pauses', true, [act('pause', 1), act('pause', 2)]],
    ['two crashes after a third replica was paused for a while', true, [...resumed, crash(1), crash(2)]],
    [
      'a split',
      true,
      [
        {
          atMs: 0,
          do: 'partition',
          groups: [
            [0, 1],
            [2, 3],
          ],
        },
      ],
    ],
    ['two crashes beside a cut client', true, [...cutClient, crash(1), crash(2)]],
    ['one crash', false, [crash(1)]],
    ['three crashes', false, [1, 2, 3].map(crash)],
    ['four pauses', false, [0, 1, 2, 3].map((id) => act('pause', id))],
    ['a cut client', false, cutClient],
    ['a request just before the end', false, [{ atMs: 19_999, do: 'submit', row }]],
    ['a lie', false, [act('behave', 0, { as: 'silent' }), crash(1)]],
  ])('%s: %s', (_what, solved, commands) => expectGrade(solved, 'stop-progress', [commands]));

  it('needs a name', () => expectGrade(false, 'stop-progress', [[crash(1), crash(2)]], {}, { name: '' }));
});

it('one liar needs three different lies, and since the second release in time', async () => {
  await expectGrade(false, 'break-with-one', [[lie(0)], [lie(1)], [lie(1)]]);
  const late = [0, 1, 2].map((id) => [lie(id, { atMs: 15_000 })]);
  await expectGrade(false, 'break-with-one', late, { playedMs: 20_000 });
  await expectGrade(true, 'break-with-one', late);
  const silent = [0, 1, 2].map((id) => [act('behave', id, { as: 'silent' })]);
  await expectGrade(false, 'break-with-one', silent);
});

it('a fork can be composed by hand, and needs both liars', async () => {
  const told = (replica: number, types: readonly string[]) => {
    const lies = types.map((type) => ({ type, slot: 2, versions: [{ to: [3], edits: { digest: 'c0/1' } }] }));
    return act('behave', replica, { atMs: 40, as: 'tell', lies });
  };
  const leader = told(0, ['PRE-PREPARE', 'COMMIT']);
  await expectGrade(true, 'fork-with-two', [[leader, told(1, ['PREPARE', 'COMMIT'])]]);
  await expectGrade(false, 'fork-with-two', [[leader]]);
});

it('only the liar of the seed can be named', () =>
  expectGrade(false, 'name-the-liar', [[]], {}, { predictions: { liar: (hiddenLiar(42, 4) + 1) % 4 } }));

it.each([
  ['an unknown challenge', grade('win', []), /"win", at \/handIn\/challenge$/],
  [
    'a command that is none',
    grade('stop-progress', [[act('win', 0)]]),
    /at \/handIn\/attempts\/0\/commands\/0/,
  ],
  ['a newer version', gradeFile({ version: 3, handIn: {} }), /found 3, at \/version$/],
  ['nothing', gradeFile(null), /found null, at \/$/],
])('%s is refused in one sentence', async (_what, found, sentence) => {
  expect(await found).toEqual({ problem: expect.stringMatching(sentence) });
});

it('an upgraded hand-in keeps the checksum by which saved decisions find it', () => {
  const attempts = [{ seed: 42, commands: [] }];
  const handIn = { name: 'Ada', challenge: 'stop-progress', attempts, verdict: 'solved' };
  const found = { source: 'ada.json', sender: { texts: [] }, file: checkHandIn({ version: 1, handIn }) };
  expect(decisionFor(found, null, null).check).toBe('h6631aae489');
});
