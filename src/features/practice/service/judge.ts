/** Grades the hand-in of an assigned round. It draws the round of the student's name again. */

import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { accept, type Checked, refuse, show } from '../../../core/scenario/problem.ts';
import { type AskedRule, type Grade, UNPLAYED } from '../../course/challenges/model/grade.ts';
import type { HandIn } from '../../course/challenges/model/hand-in.ts';
import { seedOfName } from '../../course/challenges/model/seed.ts';
import { UNNAMED_ROUND_VERSION } from '../migrations/model/round-versions.ts';
import {
  ASSIGNED_VERSION,
  type AssignedRound,
  countRight,
  readAnswers,
  requestFor,
  roundDigest,
} from '../model/assigned.ts';
import type { PracticeRound } from '../model/round.ts';
import { drawRound } from './round.ts';

export async function judgeRound(file: HandIn, assigned: AssignedRound): Promise<Checked<Grade>> {
  const fail = (because: string) => accept({ ...UNPLAYED, solved: false, because });
  if (file.handIn.challenge !== assigned.id) return fail(`it is for ${show(file.handIn.challenge)}`);
  if (file.handIn.keyHash !== assigned.keyHash) return fail('it was made with another link');
  const { name, seed, turns, rules, roundVersion = UNNAMED_ROUND_VERSION } = file.handIn;
  if (seed !== seedOfName(name, assigned.title)) return fail(`seed ${seed} is not the seed of this name`);
  if (roundVersion !== ASSIGNED_VERSION)
    return refuse(`expected a round of version ${ASSIGNED_VERSION}, found version ${roundVersion}`);
  const drawn = await drawRound(requestFor(assigned, name));
  if (!drawn.ok) return drawn;
  const round = drawn.value;
  if (rules !== roundDigest(round))
    return refuse('expected the situations that this release draws, found others, at /handIn/rules');
  const answers = readAnswers(round, turns);
  const played = answers.length;
  if (played < turns.length)
    return fail(`answer ${played + 1}, ${show(turns[played])}, is not one of the choices`);
  const [right, { length }] = [countRight(round, answers), round.decisions];
  const asked = listAskedRules(round, answers);
  const missed = asked.filter(({ isFailed }) => isFailed).map(({ title }) => `“${title}”`);
  const because = [
    `${right} of ${length} right`,
    played < length ? `${length - played} not answered` : [],
    missed.length > 0 ? `missed ${[...new Set(missed)].join(', ')}` : [],
  ];
  return accept({
    solved: right === length,
    because: because.flat().join('; '),
    share: right / length,
    rules: asked,
    score: null,
    played,
    course: [seed, ...turns].join('\n'),
  });
}

/** Each run opens right after the decision, and follows the replica that made it. */
function listAskedRules({ decisions, session }: PracticeRound, answers: readonly number[]): AskedRule[] {
  const link = encodeLink(session);
  return decisions.slice(0, answers.length).map(({ rule: { id, title, says }, key, cursor, shown }, at) => ({
    id,
    title,
    says,
    isFailed: answers[at] !== key,
    run: `#${link}?at=${cursor}&select=R${shown.self}&follow=R${shown.self}`,
    events: cursor,
  }));
}
