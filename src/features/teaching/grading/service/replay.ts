/**
 * Grades a submission by the text that it was played on. Older submissions do not name their rules, so
 * each released text is tried until one reproduces the game. All texts come from the grader.
 */
import { type Checked, refuse } from '../../../../core/scenario/problem.ts';
import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import { DELIVER, WAIT } from '../../../course/challenges/model/challenge-state.ts';
import type { Grade } from '../../../course/challenges/model/grade.ts';
import type { HandIn } from '../../../course/challenges/model/hand-in.ts';
import { likeliestFirst, rulesId } from '../../../course/challenges/model/versions.ts';
import { isCustomId } from '../../../course/path/model/custom-file.ts';
import { isRound } from '../../../practice/model/assigned.ts';
import { type Exercise, needsLink } from '../model/assignment.ts';
import type { Graded } from '../model/row.ts';

export interface Replayer {
  judge(file: HandIn, exercise: Exercise | undefined): Promise<Checked<Grade>>;
  loadEarlierTexts(challenge: Challenge): readonly Challenge[] | Promise<readonly Challenge[]>;
  /** A submission may name the rules of a built-in challenge that was not assigned. */
  readonly builtIn?: readonly Challenge[];
}

type Replayed = Pick<Graded, 'challenge' | 'grade' | 'rulesMismatch' | 'isPublished'>;

export async function replaySubmission(
  file: HandIn,
  current: Exercise | undefined,
  replayer: Replayer,
): Promise<Replayed> {
  if (current === undefined && needsLink(file))
    return { challenge: current, grade: refuse('expected the link of its assignment, found none') };
  if (current === undefined && isCustomId(file.handIn.challenge)) {
    const problem = `it was played on your own challenge "${file.handIn.challenge}", so add that file`;
    return { challenge: current, grade: refuse(problem) };
  }
  if (!file.hasFixedRules && current !== undefined && !isRound(current)) {
    const replayed = await replayChallenge(file, current, replayer);
    return { ...replayed, isPublished: isSolved(replayed) && hasPublishedMoves(file, replayed, replayer) };
  }
  const grade = await replayer.judge(file, current);
  // The judge refuses a challenge that it lacks, and a round whose situations it cannot draw.
  const isUnknown = !grade.ok && (await namesUnknownRules(file, replayer));
  return { challenge: current, grade, ...(isUnknown && { rulesMismatch: 'unknown' }) };
}

async function replayChallenge(file: HandIn, current: Challenge, replayer: Replayer): Promise<Replayed> {
  const { rules, roundVersion } = file.handIn;
  const texts = likeliestFirst(current, await replayer.loadEarlierTexts(current), rules);
  const replayed = await replayOnTexts(file, texts, replayer);
  const named = texts.filter((text) => rulesId(text) === rules);
  if (named.length === 0) {
    // The digest of a round stands for its situations, so no challenge has it.
    const isUnknown = roundVersion === undefined && (await namesUnknownRules(file, replayer));
    return isUnknown ? { ...replayed, rulesMismatch: 'unknown' } : replayed;
  }
  if (!isSolved(replayed) || named.some((text) => text === replayed.challenge)) return replayed;
  const onNamedRules = await replayOnTexts(file, named, replayer);
  return isSolved(onNamedRules) ? replayed : { ...replayed, rulesMismatch: 'solves others' };
}

/** If no text gives the verdict that the submission states, the one that accepts most of its turns counts. */
async function replayOnTexts(
  file: HandIn,
  texts: readonly Challenge[],
  { judge }: Replayer,
): Promise<Replayed> {
  const { title, turns, verdict } = file.handIn;
  const tried: Replayed[] = [];
  for (const challenge of texts.toSorted((a, b) => Number(b.title === title) - Number(a.title === title))) {
    const grade = await judge(file, challenge);
    if (grade.ok && grade.value.played === turns.length && grade.value.solved === (verdict === 'solved'))
      return { challenge, grade };
    tried.push({ challenge, grade });
  }
  return tried.reduce((best, next) => (countPlayed(next) > countPlayed(best) ? next : best));
}

/** Only built-in challenges publish their solutions, but a teacher may have assigned an edited copy. */
function hasPublishedMoves({ handIn }: HandIn, { challenge }: Replayed, { builtIn = [] }: Replayer): boolean {
  if (challenge === undefined || isRound(challenge)) return false;
  const moves = joinMoves(handIn.turns);
  const isSolution = ({ solution }: Challenge): boolean =>
    moves === joinMoves(solution?.lines.filter(({ key }) => key === 'move').map(({ text }) => text) ?? []);
  // An earlier text of a built-in challenge had its own solution.
  const published = builtIn.some(({ id }) => id === challenge.id) ? [challenge, ...builtIn] : builtIn;
  return moves !== '' && published.some((text) => text.protocol === challenge.protocol && isSolution(text));
}

/** How long the player waits between two moves makes no difference. */
function joinMoves(turns: readonly string[]): string {
  return turns.filter((turn) => turn !== DELIVER && turn !== WAIT).join('\n');
}

function countPlayed({ grade }: Replayed): number {
  return grade.ok ? grade.value.played : -1;
}

function isSolved({ grade }: Replayed): boolean {
  return grade.ok && grade.value.solved;
}

async function namesUnknownRules(
  { handIn }: HandIn,
  { builtIn = [], loadEarlierTexts }: Replayer,
): Promise<boolean> {
  if (handIn.rules === undefined) return false;
  const played = builtIn.find(({ id }) => id === handIn.challenge);
  if (played === undefined) return true;
  const texts = [played, ...(await loadEarlierTexts(played))];
  return texts.every((text) => rulesId(text) !== handIn.rules);
}
