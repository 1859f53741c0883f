/** Runs what the learner has selected for each receiver of a lie. */
import type { Problem } from '../../../../../../session/open/call.ts';
import { describeRounds } from '../../../../../../session/open/run-info-of.ts';
import type { Selection } from '../../../model/gestures.ts';
import type { OfferedLie, PlayedAnswer, PlayedStep } from '../../../model/played.ts';
import { REFUSALS } from '../../../text/attempt.ts';
import { describeRelays, describeSelection } from '../../../text/selection.ts';
import { findAnswerAfter } from '../../answer-after.ts';
import { narrate } from '../../narrator/narrate.ts';
import { describeAddedFaults, describeLieAndFaults } from '../added.ts';
import { listCandidates } from '../candidates.ts';
import type { ToolTask } from '../task.ts';
import { goalOf } from '../unexpected.ts';
import { findWritten, type LiePlan } from './plan.ts';
import { findRelays } from './relays.ts';
import { runAfterLie, tellSelection } from './run.ts';

export interface LieTask extends ToolTask {
  readonly plan: LiePlan;
  readonly lie: OfferedLie;
}

/** The picture stays at the question, because nothing is sent until the learner runs the selection. */
export async function withSelection(
  played: PlayedStep,
  task: LieTask,
  selection: Selection,
): Promise<PlayedStep | Problem> {
  if (!isOffered(selection, task.lie)) return { problem: REFUSALS.impossible };
  const index = findWritten(task.plan, selection) ?? played.answers.length;
  const { text, move } = describeSelection(task.lie, selection);
  const written = task.plan.answers.find((other) => other.index === index);
  const answer = written
    ? {
        ...(played.answers[index] ?? written.answer),
        ...(task.scene.language === undefined
          ? describeLieAndFaults(move, task.lie.choice, task.scene, written.end, written.commands)
          : { added: describeAddedFaults(task.scene, written.end, written.commands) }),
      }
    : { ...(await playSelection(played, task, selection, move)), text, selection };
  return {
    ...played,
    answers: played.answers.toSpliced(index, 1, { ...answer, preview: played.shot }),
    attempt: { text: answer.text, shot: played.shot },
  };
}

function isOffered({ hears, round }: Selection, { choice, rounds }: OfferedLie): boolean {
  const hasRound = round === null ? rounds.length === 0 : rounds.includes(round);
  const hasOptions = hears.every((option) => choice.options.some(({ id }) => id === option));
  return hasRound && hasOptions && hears.length === choice.receivers.length;
}

async function playSelection(
  played: PlayedStep,
  task: LieTask,
  selection: Selection,
  move: string,
): Promise<PlayedAnswer> {
  const { plan, lie } = task;
  const acted = await tellSelection(task, plan, lie.choice, selection);
  const found = await findAnswerAfter(played, task, acted, listCandidates(plan.answers, []));
  const end = found?.end ?? (await runAfterLie(task, plan, acted));
  const words = describeLieAndFaults(move, lie.choice, acted, end);
  if (found) return { ...found.answer, ...words };
  const isLastRound = selection.round === describeRounds(end.run).rounds?.count;
  const relays = selection.round === null ? [] : findRelays(task, lie, selection, end);
  return {
    ...(await narrate(played, task, end, goalOf(task), describeRelays(relays, isLastRound))),
    ...words,
  };
}
