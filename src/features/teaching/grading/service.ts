/** Grades one hand-in of a challenge or a round. The page's call does not change the open run. */

import { gradeSandboxFile } from '../migrations/service/sandbox-judge.ts';
import '../../../assembly/known.ts';
import type { Checked } from '../../../core/scenario/problem.ts';
import { defineCall } from '../../../session/open/call.ts';
import { type Challenge, readChallenge } from '../../course/challenges/model/challenge.ts';
import type { Grade } from '../../course/challenges/model/grade.ts';
import type { HandIn } from '../../course/challenges/model/hand-in.ts';
import { finishGrade, judge } from '../../course/challenges/service/judge.ts';
import type { CourseFile } from '../../course/path/model/path.ts';
import { type AssignedRound, isRound } from '../../practice/model/assigned.ts';
import { judgeRound } from '../../practice/service/judge.ts';
import type { Exercise } from './model/assignment.ts';

export function judgeExercise(file: HandIn, exercise: Exercise | undefined): Promise<Checked<Grade>> {
  const { handIn, original } = file;
  if (exercise === undefined) return judge(file, exercise);
  if (isRound(exercise)) return finishGrade(handIn.name, judgeRound(file, exercise));
  if (original !== undefined) return finishGrade(handIn.name, gradeSandboxFile(original, exercise.id));
  return judge(file, exercise);
}

export function service() {
  /** The judge keeps the scene of a challenge that it gets again. */
  let last: Challenge | undefined;
  return {
    gradeHandIn: defineCall({
      full(file: HandIn, set: CourseFile | AssignedRound | undefined): Promise<Checked<Grade>> {
        if (set !== undefined && isRound(set)) return judgeExercise(file, set);
        if (last?.id !== set?.id || last?.text !== set?.text) last = set && readChallenge(set);
        return judgeExercise(file, last);
      },
      local: 'same',
    }),
  };
}
