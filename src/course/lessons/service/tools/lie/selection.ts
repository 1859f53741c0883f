/** Runs what the learner has selected for each receiver of a lie. */
import { focusSlot } from '../../../../../session/frames/focus.ts';
import type { Problem } from '../../../../../session/open/call.ts';
import { describeRounds } from '../../../../../session/open/run-info-of.ts';
import type { Selection } from '../../../model/gestures.ts';
import type { OfferedLie, PlayedAnswer, PlayedStep } from '../../../model/played.ts';
import { describeLieOutcome, REFUSALS } from '../../../text/attempt.ts';
import { describeProgress, describeRelays, describeSelection } from '../../../text/selection.ts';
import { findAnswerAfter } from '../../answer-after.ts';
import { listCandidates } from '../candidates.ts';
import type { ToolTask } from '../task.ts';
import { createActionShot, listDeciders, reachesGoal } from '../unexpected.ts';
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
  const answer = played.answers[index] ?? (await playSelection(played, task, selection));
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

async function playSelection(played: PlayedStep, task: LieTask, selection: Selection): Promise<PlayedAnswer> {
  const { scene, frame, plan, lie } = task;
  const text = describeSelection(lie, selection);
  const acted = await tellSelection(task, plan, lie.choice, selection);
  const found = await findAnswerAfter(played, task, acted, listCandidates(plan.answers, []));
  if (found) return { ...found.answer, text, selection };
  const end = await runAfterLie(task, plan, acted);
  const isRight = await reachesGoal(task, end);
  const { run, cursor } = end;
  const after = run.frame(cursor);
  const slot = focusSlot(after, played.shot.slot ?? lie.choice.about.slot ?? null);
  const progress = describeProgress(after, slot, (value) => run.recording.log.values.letterAt(value, cursor));
  const isLastRound = selection.round === describeRounds(run).rounds?.count;
  const relays = selection.round === null ? [] : findRelays(task, lie, selection, end);
  const outcome = describeLieOutcome(
    { before: frame, after, lies: [], deciders: listDeciders(end), advice: isRight ? null : 'other' },
    progress,
  );
  const caption = [...describeRelays(relays, isLastRound), outcome].join(' ');
  const shot = await createActionShot(task, end, { from: scene.cursor, caption }, played.shot);
  return task.replay.withLaterBeats(
    { text, replica: null, selection, isNarrated: true, isRight, decidedAt: cursor, shot },
    end,
  );
}
