/** The part of `grade` that depends on the kind of assignment, and its implementation for challenges. */

import type { Arguments } from '../../../../cli/arguments.ts';
import { type Cli, createProgress } from '../../../../cli/cli.ts';
import { remembered } from '../../../../core/kernel/maps/remembered.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { type Challenge, inOrder, readChallenge } from '../../../course/challenges/model/challenge.ts';
import { courseFiles, readEarlierTexts } from '../../../course/cli/course-text.ts';
import { type Assignment, challengeFor, inferAssignment, type Titled } from '../model/assignment.ts';
import type { Graded } from '../model/row.ts';
import { hasOnlyCode } from '../model/sources/code.ts';
import type { Submission } from '../model/sources/submission.ts';
import { type Replayer, replaySubmission } from '../service/replay.ts';
import { judgeExercise } from '../service.ts';
import type { ProtocolRow } from './code/protocol-rows.ts';
import { isMissingPath, loadAssignment } from './inputs.ts';

export interface Judge {
  findAssignment(found: readonly Submission[]): Assignment<Titled>;
  /** Decides which files of the download are submissions for this assignment. */
  select(found: readonly Submission[]): Checked<readonly Submission[]>;
  /** Returns one result for each submission, in the same order. */
  judgeAll(submissions: readonly Submission[]): Promise<readonly Judged[]>;
}

export interface Judged extends Graded {
  /** Only for code: the verdict and the attack. */
  readonly trial?: ProtocolRow;
}

const NO_CODE_ASSIGNMENT =
  'expected --stage, or verdicts such as agreement,validity for protocols, found nothing, at --must';

export async function createChallengeJudge(cli: Cli, given: Arguments): Promise<Checked<Judge>> {
  const builtIn = inOrder(courseFiles(cli.root ?? '.', 'challenge'));
  const loaded = await loadAssignment(cli, given, builtIn);
  if (!loaded.ok) return loaded;
  // In a class, a wrong path needs a look and gives nobody 0.
  if (given.has('--gradescope') && given.positionals.every((path) => isMissingPath(cli, path)))
    return refuse(`expected a submission or a folder, found none, at ${given.positionals[0]}`);
  const hasClass = ['--class', '--gradebook'].some(given.has);
  const findAssignment = (found: readonly Submission[]): Assignment =>
    hasClass ? inferAssignment(loaded.value, found) : loaded.value;
  const replayer: Replayer = {
    judge: judgeExercise,
    builtIn,
    loadEarlierTexts: remembered(({ id }: Challenge) =>
      readEarlierTexts(cli.root ?? '.', id).map(readChallenge),
    ),
  };
  return accept({
    findAssignment,
    select(found) {
      // In Gradescope, a student chooses the path, and no teacher reads a remark.
      if (given.has('--gradescope')) return accept(found.map((item) => ({ ...item, sender: { texts: [] } })));
      return !loaded.value.isSet && hasOnlyCode(found) ? refuse(NO_CODE_ASSIGNMENT) : accept(found);
    },
    async judgeAll(submissions) {
      const assignment = findAssignment(submissions);
      const all: Graded[] = [];
      const progress = createProgress(cli);
      for (const item of submissions) {
        const { file } = item;
        const replayed = file.ok
          ? await replaySubmission(file.value, challengeFor(file.value, assignment), replayer)
          : { challenge: undefined, grade: file };
        all.push({ ...item, ...replayed });
        progress(
          () => `Replayed ${groupDigits(all.length)} of ${groupDigits(submissions.length)} submissions.`,
        );
      }
      return all;
    },
  });
}
