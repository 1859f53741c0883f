/** A seed still gives the practice round that it gave in a release, and right answers keep their grade. */

import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { checkHandIn } from '../../src/features/course/challenges/model/hand-in.ts';
import {
  ASSIGNED_VERSION,
  createRoundHandIn,
  requestFor,
  roundDigest,
} from '../../src/features/practice/model/assigned.ts';
import { listAssignedRounds } from '../../src/features/practice/model/assigned-list.ts';
import { mayReview } from '../../src/features/practice/model/review.ts';
import { DECISIONS } from '../../src/features/practice/model/round.ts';
import { listPractice } from '../../src/features/practice/service/protocols.ts';
import { drawRound } from '../../src/features/practice/service/round.ts';
import { practiceRoute, ruleName } from '../../src/features/practice/ui/route.ts';
import { judgeExercise } from '../../src/features/teaching/grading/service.ts';
import { computeResult, parseWork } from '../../src/features/teaching/sites/model/work.ts';
import { readFrozen } from '../support/released.ts';
import { everyNth } from '../support/suite.ts';

const exercises = listAssignedRounds(await listPractice());
const isKnown = ({ protocol }) => protocol in known.protocols;
const grade = (file) =>
  judgeExercise(
    checkHandIn(file).value,
    exercises.find(({ id }) => id === file.handIn.challenge),
  );

const assigned = readFrozen('assigned-rounds').filter(isKnown);
const free = readFrozen('free-rounds').filter(isKnown);

it.each(assigned)('the submissions for $id of edition $edition keep full marks', async ({ handIns }) => {
  for (const file of everyNth(handIns, 20))
    expect(await grade(file)).toMatchObject({ value: { solved: true, share: 1 } });
});

it.each(assigned.filter(({ review }) => review))(
  'the link to the review of $id from edition $edition opens for those who handed in',
  ({ id, review }) => {
    const { protocol, role, review: codes } = practiceRoute.read(review.link).value;
    const round = exercises.find((exercise) => exercise.protocol === protocol && exercise.role === role);
    const admitted = [...review.students, 'Somebody Else'].filter((name) => mayReview(codes, round, name));
    expect([round.id, admitted]).toEqual([id, review.students]);
  },
);

it.each(assigned.filter(({ site }) => site))(
  'a course site’s data for $id from edition $edition keep their answers, and tell no score',
  ({ id, handIns, site }) => {
    const parts = [{ id, asks: Array(DECISIONS).fill(true), isRound: true }];
    const work = parseWork(site.suspendData, parts, site.student);
    expect([work.handIns, computeResult(parts, work)]).toEqual([handIns, site.result]);
  },
);

it.each(free)('the $protocol rounds of edition $edition keep their keys', async ({ protocol, rounds }) => {
  for (const { drawn, address, ...request } of everyNth(rounds, 12)) {
    const { value } = await drawRound({ protocol, ...request });
    expect(`${roundDigest(value)} ${value.decisions.map(({ key }) => key).join('')}`).toBe(drawn);
    if (address === undefined) continue;
    const { missed, ...named } = request;
    const rules = missed?.map(ruleName).join();
    expect(practiceRoute.read(address).value).toEqual({ protocol, ...named, rules });
  }
});

it('a new submission names its version, and an unknown version gets no grade', async () => {
  const { value: round } = await drawRound(requestFor(exercises[0], 'Ada'));
  const file = createRoundHandIn(
    exercises[0],
    'Ada',
    round,
    round.decisions.map(({ key }) => key),
  );
  expect(file.handIn.roundVersion).toBe(ASSIGNED_VERSION);
  expect((await grade(file)).value.solved).toBe(true);
  expect((await grade({ ...file, handIn: { ...file.handIn, roundVersion: 99 } })).problem).toContain('99');
});
