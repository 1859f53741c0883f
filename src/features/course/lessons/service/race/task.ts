/** Reads a task with `tools: publish`, in which the learner decides when a secret chain is published. */
import type { TimeUs } from '../../../../../core/kernel/ids.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { expectedError, Mistake } from '../../../script/model/mistake.ts';
import type { RunPosition } from '../../../script/service/moves.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';
import type { LessonStep } from '../../model/lesson.ts';
import type { PlayedStep } from '../../model/played.ts';
import { selectionIn } from '../../model/race.ts';
import type { AnswerEnd } from '../answers.ts';
import { hasRing } from '../focus/marks.ts';
import { asDrawn } from '../focus/source.ts';
import type { Task } from '../picture-task.ts';
import type { Replay } from '../shot.ts';
import { findMoment, type Moment } from './moments.ts';

export interface RaceTask extends Task {
  /** The moment of the question. */
  readonly firstMoment: Moment;
  /** The end of the longest answer. The learner is not asked after it. */
  readonly deadline: TimeUs;
}

export async function readRaceTask(
  { line }: ScriptLine,
  step: LessonStep,
  scene: ScriptState,
  ends: readonly AnswerEnd[],
  replay: Replay,
): Promise<RaceTask> {
  const { show } = asDrawn(scene);
  if (!hasRing(show)) throw expectedError('a picture with the ring for "tools:"', show, line);
  const repeated = step.answers.find((answer) => answer.for !== undefined)?.for;
  if (repeated)
    throw expectedError('an answer without "for:" with "tools: publish"', repeated.text, repeated.line);
  const { run } = scene;
  const cursor = run.recording.log.index.instantStart(Math.max(0, scene.cursor - 1));
  const firstMoment = await findMoment({ run, cursor }, timeAt(scene));
  if (firstMoment === null)
    throw new Mistake('expected a liar that has just added a block to its secret chain, found none', line);
  return { step, scene, replay, firstMoment, deadline: Math.max(...ends.map(({ end }) => timeAt(end))) };
}

/** The liar's options take the place of the fault tools. */
export function offerRace(played: PlayedStep, { firstMoment: { choice } }: RaceTask): PlayedStep {
  return { ...played, tools: [], race: { choice, decisions: [selectionIn(choice)] } };
}

function timeAt({ run, cursor }: RunPosition): TimeUs {
  return run.recording.log.index.timeOf(cursor - 1);
}
