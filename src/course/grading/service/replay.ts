/**
 * Grades a submission by the text that it was played on. Older submissions do not name their rules, so
 * each released text is tried until one reproduces the game. All texts come from the grader.
 */
import type { Checked } from '../../../core/scenario/problem.ts';
import type { Challenge } from '../../challenges/model/challenge.ts';
import type { Grade } from '../../challenges/model/grade.ts';
import type { HandIn, ReleasedHandIn } from '../../challenges/model/hand-in.ts';
import { likeliestFirst } from '../../challenges/model/versions.ts';
import { isRound } from '../../practice/model/assigned.ts';
import type { Exercise } from '../model/assignment.ts';
import type { Graded } from '../model/row.ts';

export interface Replayer {
  judge(file: HandIn | ReleasedHandIn, exercise: Exercise | undefined): Promise<Checked<Grade>>;
  loadEarlierTexts(challenge: Challenge): readonly Challenge[] | Promise<readonly Challenge[]>;
}

type Replayed = Pick<Graded, 'challenge' | 'grade'>;

/** If no text gives the verdict that the submission states, the one that accepts most of its turns counts. */
export async function replaySubmission(
  file: HandIn | ReleasedHandIn,
  current: Exercise | undefined,
  { judge, loadEarlierTexts }: Replayer,
): Promise<Replayed> {
  if (file.version === 1 || current === undefined || isRound(current))
    return { challenge: current, grade: await judge(file, current) };
  const { title, rules, turns, verdict } = file.handIn;
  const texts = likeliestFirst(current, await loadEarlierTexts(current), rules);
  const tried: Replayed[] = [];
  for (const challenge of texts.toSorted((a, b) => Number(b.title === title) - Number(a.title === title))) {
    const grade = await judge(file, challenge);
    if (grade.ok && grade.value.played === turns.length && grade.value.solved === (verdict === 'solved'))
      return { challenge, grade };
    tried.push({ challenge, grade });
  }
  return tried.reduce((best, next) => (countPlayed(next) > countPlayed(best) ? next : best));
}

function countPlayed({ grade }: Replayed): number {
  return grade.ok ? grade.value.played : -1;
}
