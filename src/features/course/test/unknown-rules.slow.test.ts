/** A submission that names rules which the grader does not have never gets 0, and wins only by its replay. */
import { expect, it } from 'vitest';
import { challenge, solutionOf } from '../../../../test/support/challenges.ts';
import { sim } from '../../../../test/support/cli/fake-cli.ts';
import { findReleased, challenges as released } from '../../../../test/support/released.ts';
import { PUBLISHED } from '../../teaching/grading/model/remarks.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { rulesId } from '../challenges/model/versions.ts';

const UNKNOWN = '0123456789abcdef';
const NEW_MOVES = { turns: ['R1: Unplug it'] };
const WORKSHEET =
  'Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,' +
  'Last modified (submission),Last modified (grade)\nParticipant 1,Ada,Submitted for grading,,10.00,Yes,-,-\n';

async function createHandIn(id, changes = {}) {
  const played = challenge(id);
  const own = { name: 'Ada', challenge: id, title: played.title, rules: rulesId(played), hints: 0 };
  const handIn = { ...own, ...(await solutionOf(played)), verdict: 'solved', ...changes };
  return JSON.stringify({ version: 2, handIn });
}

async function grade(submissions, ...flags) {
  const args = ['grade', ...Object.keys(submissions), '--challenge', 'stop-progress', ...flags];
  return (await sim(args, { ...submissions, 'sheet.csv': WORKSHEET })).out;
}

it.each([
  ['wins under unknown rules', { rules: UNKNOWN }, 1],
  ['has unknown moves', { rules: UNKNOWN, ...NEW_MOVES }, undefined],
  ['only claims to win', { rules: UNKNOWN, turns: [] }, undefined],
  ['admits a failure under unknown rules', { rules: UNKNOWN, turns: [], verdict: 'not solved' }, undefined],
  ['fails under known rules', NEW_MOVES, 0],
  ['fails and names no rules', { rules: undefined, ...NEW_MOVES }, 0],
])('a submission that %s', async (_, changes, score) => {
  const files = { a: await createHandIn('stop-progress', changes) };
  const [row] = JSON.parse(await grade(files, '--json'));
  expect(row).toMatchObject({ outcome: score === undefined ? 'needs a look' : 'graded', points: score ?? 0 });
  expect(JSON.parse(await grade(files, '--gradescope')).score).toBe(score);
  const [, cell] = /^Ada \(Participant 1\) +- +(\S+)/m.exec(await grade(files, '--gradebook', 'sheet.csv'));
  expect(cell).toBe(score === undefined ? '-' : String(10 * score));
  expect((await grade(files, '--csv')).split('\n')[1].split(',')[6]).toBe(String(score ?? ''));
});

it('does not let a known failure hide a submission under unknown rules', async () => {
  const a = await createHandIn('stop-progress', { turns: [], verdict: 'not solved' });
  const b = await createHandIn('stop-progress', { rules: UNKNOWN, ...NEW_MOVES });
  const rows = JSON.parse(await grade({ a, b }, '--json'));
  expect(rows).toMatchObject([{ outcome: 'duplicate' }, { outcome: 'needs a look', hasUnknownRules: true }]);
});

it('knows the rules of a built-in challenge that was not assigned', async () => {
  const a = await createHandIn('stop-progress');
  const b = await createHandIn('pay-twice', { name: 'Bo', turns: [], verdict: 'not solved' });
  const [, row] = JSON.parse(await grade({ a, b }, '--json'));
  expect(row).toMatchObject({ outcome: 'needs a look', playedInstead: challenge('pay-twice').title });
  expect(row).not.toHaveProperty('hasUnknownRules');
});

it('does not blame the version for a teacher’s own challenge that was not assigned', async () => {
  const own = { challenge: 'own-split', title: 'Split them', rules: UNKNOWN, ...NEW_MOVES };
  const [row] = JSON.parse(await grade({ a: await createHandIn('stop-progress', own) }, '--json'));
  expect(row).toMatchObject({ outcome: 'needs a look', playedInstead: own.title, remarks: [] });
});

it.each([
  ['changed', {}],
  ['new', { challenge: 'halt-it', title: 'Halt it' }],
])('leaves a %s challenge without a score beside a solved one', async (_, changes) => {
  const a = await createHandIn('stop-progress', { rules: UNKNOWN, ...NEW_MOVES, ...changes });
  const b = await createHandIn('pay-twice');
  const results = JSON.parse(await grade({ a, b }, '--challenge', 'pay-twice', '--gradescope'));
  expect([results.score, ...results.tests.map(({ score }) => score)]).toEqual([1, undefined, 1]);
});

it('keeps the grade of moves that solve only an earlier text, and adds a remark', async () => {
  const { text, handIn } = findReleased(released, 'pay-twice', 7);
  const gradeUnder = async (named) => {
    const a = JSON.stringify({ ...handIn, handIn: { ...handIn.handIn, rules: rulesId(named) } });
    const [{ points, remarks }] = JSON.parse((await sim(['grade', 'a', '--json'], { a })).out);
    return [points, remarks.filter((remark) => remark !== PUBLISHED).length];
  };
  expect(await gradeUnder(readChallenge({ id: '', text }))).toEqual([1, 0]);
  expect(await gradeUnder(challenge('pay-twice'))).toEqual([1, 1]);
});
