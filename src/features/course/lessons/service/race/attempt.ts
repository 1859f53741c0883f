/**
 * Plays the learner's decisions in a task with `tools: publish`. There is one selection for each moment of
 * the race, and the last one has not been carried out yet.
 */
import type { Problem } from '../../../../../session/open/call.ts';
import { sessionFile } from '../../../../../session/run/session-data.ts';
import { limits } from '../../../script/model/limits.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import type { RunPosition } from '../../../script/service/moves.ts';
import type { PlayedAnswer, PlayedStep, Shot } from '../../model/played.ts';
import { type Decision, KEEP_SECRET, PUBLISH, parseDecisions, selectionIn } from '../../model/race.ts';
import { REFUSALS } from '../../text/attempt.ts';
import { describePublication } from '../../text/moves.ts';
import { explainMove, startingAt } from '../answer-after.ts';
import { stepFocus } from '../focus/source.ts';
import { decide, findMoment, isRaceOver, type Moment } from './moments.ts';
import type { RaceTask } from './task.ts';

/** How long a liar is watched for a further block after the deadline. */
const LOOK_AHEAD_US = limits.waitMs * 1000;

/** The step at the moment of the last selection. If that one ends the race, an answer has its run. */
export async function withDecisions(
  played: PlayedStep,
  task: RaceTask,
  did: string,
): Promise<PlayedStep | Problem> {
  const decisions = parseDecisions(did);
  if (decisions.length === 0) return played;
  if (decisions.length > limits.gestures) return { problem: REFUSALS.tooMany };

  let moment = task.firstMoment;
  let shownFrom: number | null = null;
  for (const [index, selection] of decisions.entries()) {
    if (!isOffered(selection, moment)) return { problem: REFUSALS.impossible };
    const decided = await decide(moment, selection);
    const isOver = isRaceOver(decided, moment.choice.liar);
    const next = isOver ? null : await findMoment(decided, task.deadline + LOOK_AHEAD_US);
    const goesOn = next !== null && next.event.at <= task.deadline && index + 1 < limits.gestures;
    if (goesOn && index + 1 < decisions.length) {
      moment = next;
      shownFrom = decided.cursor;
      continue;
    }

    const shot = shownFrom === null ? played.shot : await showMoment(played, task, moment, shownFrom);
    const audience = moment.choice.receivers.flatMap(({ replica }, at) =>
      selection[at] === PUBLISH ? replica : [],
    );
    const move = describePublication(audience);
    const answers = goesOn
      ? played.answers
      : await withResult(played, task, decided, next, { preview: shot, move });
    const race = { choice: moment.choice, decisions: decisions.slice(0, index + 1) };
    return { ...played, shot, answers, race, attempt: { text: moment.choice.situation ?? '', shot } };
  }
  return { problem: REFUSALS.impossible };
}

function isOffered(selection: Decision, { choice }: Moment): boolean {
  const isKnown = selection.every((option) => option === PUBLISH || option === KEEP_SECRET);
  return isKnown && selection.length === choice.receivers.length;
}

/** The run up to a moment. Nothing is published in it, whatever the learner has selected. */
async function showMoment(played: PlayedStep, task: RaceTask, moment: Moment, from: number): Promise<Shot> {
  const { run, cursor } = await decide(moment, selectionIn(moment.choice));
  const shot = {
    ...played.shot,
    session: sessionFile(run.session),
    from,
    to: cursor,
    startsRun: false,
    highlights: [],
    point: undefined,
  };
  const scene = { ...task.scene, run, cursor, opened: null };
  const focus = await stepFocus(task.step, scene, shot, played.question, played.answers, undefined);
  return { ...shot, focus };
}

/**
 * The answers, in which the learner's run has replaced the one with the same result.
 * @param unasked the liar's next moment, if the race is not over at the deadline
 */
async function withResult(
  played: PlayedStep,
  task: RaceTask,
  decided: RunPosition,
  unasked: Moment | null,
  own: Pick<PlayedAnswer, 'preview' | 'move'>,
): Promise<readonly PlayedAnswer[]> {
  // The run must end before that moment, or the lie would decide it in the learner's place.
  const cursor = unasked ? unasked.run.recording.log.index.instantStart(unasked.event.index) : decided.cursor;
  const acted = { run: decided.run, cursor };
  const isReplaced = ({ key }: ScriptLine): boolean => key === 'do' || (key === 'until' && unasked !== null);
  const { index, answer } = await explainMove(played, task, acted, isReplaced);
  return played.answers.toSpliced(index, 1, { ...startingAt(answer, decided.cursor), ...own });
}
