/** `grade` with hand-ins of an assigned round of practice. */
import { describe, expect, it } from 'vitest';
import { ASSIGNED, answersWith, roundOf } from '../../../../../test/support/assigned-round.ts';
import { grade, gradeFiles, linkOf } from '../../../../../test/support/grading.ts';
import { readPlace } from '../../../../app/routes/place.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { createRoundHandIn, roundDigest } from '../../../practice/model/assigned.ts';
import { mayReview } from '../../../practice/model/review.ts';
import { judgeRound } from '../../../practice/service/judge.ts';
import { drawRound } from '../../../practice/service/round.ts';

const rounds = { Ada: await roundOf('Ada'), Ben: await roundOf('Ben'), 'Ada.': await roundOf('Ada.') };

function handIn(name: string, right: number, changes = {}) {
  const file = createRoundHandIn(ASSIGNED, name, rounds[name], answersWith(rounds[name], right));
  return { ...file, handIn: { ...file.handIn, ...changes } };
}

const gradeRound = (files, ...args) => grade(files, '--challenge', ASSIGNED.id, ...args);

it('each name has its own situations, and each right decision gives a sixth of the points', async () => {
  expect(roundDigest(rounds.Ada)).not.toBe(roundDigest(rounds.Ben));
  const files = { a: handIn('Ada', 6), book: 'Name,ID\nAda,1\nBen,2\n' };
  const link = linkOf(handIn('Ben', 4, { verdict: 'solved' }));
  const flags = ['--csv', '--gradebook', 'book', '--out', 'out', '--points', '12'];
  const { rows, store } = await gradeRound(files, 'a', link, ...flags);
  expect(rows.slice(0, 2)).toMatchObject([
    { name: 'Ada', status: 'solved', points: '12' },
    { name: 'Ben', status: 'not solved', points: '8' },
  ]);
  expect(rows[1].because).toContain(rounds.Ben.decisions[5].rule.title);
  expect(Buffer.from(store.get('out')).toString()).toMatch(/Ada,1,,12\nBen,2,,8\n/);
});

it('the lowest complete hand-in counts, also in Gradescope', async () => {
  const begun = handIn('Ada', 1, { turns: handIn('Ada', 1).handIn.turns.slice(0, 1) });
  const files = { a: handIn('Ada', 6), b: handIn('Ada', 3), c: begun };
  const link = 'https://example.org/#/practice/pbft/follower?assigned=1';
  const { out } = await grade(files, 'a', 'b', 'c', '--challenge', link, '--gradescope');
  expect(JSON.parse(out).score).toBe(0.5);
});

it('the file is the same for right and wrong answers, except for its turns', () => {
  expect(handIn('Ada', 6, { turns: [] })).toEqual(handIn('Ada', 0, { turns: [] }));
});

it('the report counts each student once for each rule, and releases only the rounds that were graded', async () => {
  const files = { a: handIn('Ada', 2), again: handIn('Ada', 6), b: handIn('Ben', 4) };
  const { out } = await gradeRound(files, ...Object.keys(files));
  const tallies = [...out.matchAll(/^ {2}(.+?) +(\d+) of (\d+) /gm)];
  const titles = (name: string, from: number) =>
    rounds[name].decisions.slice(from).map(({ rule }) => rule.title);
  const count = (title: string, ...lists: string[][]) => lists.filter((list) => list.includes(title)).length;
  const expected = [...new Set([...titles('Ada', 0), ...titles('Ben', 0)])].map((title) => [
    title,
    `${count(title, titles('Ada', 2), titles('Ben', 4))}`,
    `${count(title, titles('Ada', 0), titles('Ben', 0))}`,
  ]);
  expect(tallies.map((match) => match.slice(1)).sort()).toEqual(expected.sort());
  const failures = tallies.map(([, , failed]) => Number(failed));
  expect(failures).toEqual(failures.toSorted().reverse());
  const [, codes] = out.match(/&review=(\w+)/);
  expect(['ada', 'Ben', 'Cy'].map((name) => mayReview(codes, ASSIGNED, name))).toEqual([true, true, false]);
});

it('the run of a rule opens at its decision', async () => {
  const { rules } = (await judgeRound(handIn('Ada', 2), ASSIGNED)).value;
  const [link, query] = rules[3].run.split('?');
  const { cursor, shown } = rounds.Ada.decisions[3];
  expect(link).toBe(`#${encodeLink(rounds.Ada.session)}`);
  expect(readPlace(query)).toMatchObject({
    remark: null,
    place: { at: cursor, selection: { replica: shown.self } },
  });
});

describe('on Gradescope', () => {
  async function submit(file: object, ...earlier: object[]) {
    const previous_submissions = earlier
      .map((results, day) => ({ submission_time: `2026-10-0${day + 1}T10:00:00-07:00`, results }))
      .reverse();
    const meta = { users: [{ name: 'Ada' }], previous_submissions };
    const flags = ['--challenge', ASSIGNED.id, '--class', 'meta', '--points', '12', '--gradescope'];
    return JSON.parse((await gradeFiles({ a: file, meta }, 'a', ...flags)).out);
  }

  it('the results differ only in a score that is hidden', async () => {
    const results = [await submit(handIn('Ada', 6)), await submit(handIn('Ada', 0, { verdict: 'solved' }))];
    expect(results.map(({ score, tests }) => [score, tests[0].visibility])).toEqual([
      [12, 'after_published'],
      [0, 'after_published'],
    ]);
    const [right, wrong] = results.map((result) => JSON.stringify(result).replace(/"score":\d+/g, ''));
    expect(right).toBe(wrong);
  });

  it('a name that does not count reveals nothing either', async () => {
    const result = await submit(handIn('Ben', 6));
    expect(result).toEqual(await submit(handIn('Ben', 1)));
    expect(result.score).toBeUndefined();
  });

  it.each([0, 2])('the first attempt counts, with %i right answers', async (right) => {
    const first = await submit(handIn('Ada', right));
    expect((await submit(handIn('Ada', 6), first)).score).toBe(2 * right);
    expect((await submit({}, first)).score).toBe(2 * right);
  });

  it('a wrong file, a wrong name and a failed autograder are no attempts', async () => {
    const earlier = [await submit({}), await submit(handIn('Ben', 1)), null];
    expect((await submit(handIn('Ada', 5), ...earlier)).score).toBe(10);
  });

  it('the first attempt may have been graded by an earlier release, with other points', async () => {
    const earlier = [3, 6].map((score) => ({ tests: [{ name: ASSIGNED.title, score, max_score: 6 }] }));
    expect((await submit(handIn('Ada', 6), ...earlier)).score).toBe(6);
  });
});

it('a late round does not displace one that was in time', async () => {
  const files = { 'ada_311_1_a.json': handIn('Ada', 6), 'ada_LATE_311_2_a.json': handIn('Ada.', 3) };
  const { rows } = await gradeRound(files, ...Object.keys(files), '--csv');
  expect(Object.fromEntries(rows.map(({ name, points }) => [name, points]))).toEqual({
    Ada: '1',
    'Ada.': '0',
  });
});

it('the seed of a hand-in draws another round in free practice', async () => {
  const { seed, rules } = handIn('Ada', 6).handIn;
  const free = await drawRound({ protocol: ASSIGNED.protocol, role: ASSIGNED.role, seed });
  expect(roundDigest(free.value)).not.toBe(rules);
});

it.each([
  ['a friend’s file', { name: 'Cy' }, 'not solved', /seed/, '0'],
  ['another round', { challenge: 'practice-pbft-leader' }, 'not solved', /practice-pbft-leader/, ''],
  ['an answer that was not offered', { turns: ['Dance'] }, 'not solved', /1, "Dance"/, '0'],
  ['a seventh answer', { turns: [...handIn('Ada', 6).handIn.turns, 'Wait'] }, 'not solved', /7/, '0'],
  ['the situations of another release', { rules: '0' }, 'unreadable', /handIn\/rules/, ''],
])('%s gets no points', async (_, changes, status, because, points) => {
  const { rows } = await gradeRound({ a: handIn('Ada', 6, changes) }, 'a', '--csv');
  expect(rows).toMatchObject([{ status, points, because: expect.stringMatching(because) }]);
});

it('a round that does not exist is refused with the nearest one', async () => {
  const { code, err } = await grade({}, 'a', '--challenge', `${ASSIGNED.id}x`);
  expect([code, err]).toEqual([2, expect.stringMatching(`nearest \\w+ ${ASSIGNED.id}[,)]`)]);
});
