/** `grade` with hand-ins of an assigned round of practice. */
import { expect, it } from 'vitest';
import { ASSIGNED, answersWith, roundOf } from '../../../../../test/support/assigned-round.ts';
import { grade, linkOf } from '../../../../../test/support/grading.ts';
import { createRoundHandIn, roundDigest } from '../../../practice/model/assigned.ts';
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
