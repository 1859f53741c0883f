/** Finds the answers that a learner's gestures make, and the picture that shows each before it runs. */
import { whyNotTarget } from '../../../../session/frames/fault-tools.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { sessionFile } from '../../../../session/run/session-data.ts';
import { limits } from '../../../script/model/limits.ts';
import { Mistake } from '../../../script/model/mistake.ts';
import { afterCommands, type RunPosition } from '../../../script/service/moves.ts';
import { playLines } from '../../../script/service/script-state.ts';
import {
  chosenReplicas,
  crossedLinks,
  type Gesture,
  lastSelection,
  parseGestures,
} from '../../model/gestures.ts';
import type { PlayedAnswer, PlayedStep, Shot } from '../../model/played.ts';
import { describeGestures, REFUSALS } from '../../text/attempt.ts';
import { findAnswerAfter, startingAt } from '../answer-after.ts';
import { listCandidates } from './candidates.ts';
import { faultCommands, lieCommands, targetOf } from './commands.ts';
import { type LieTask, withSelection } from './lie/selection.ts';
import { linksCutBy, makesAnswer, meets } from './requirements.ts';
import type { ToolAnswer, ToolTask } from './task.ts';
import { playUnexpected } from './unexpected.ts';

/** The step with the learner's attempt. A problem tells the learner why the gestures are not possible. */
export async function withAttempt(
  played: PlayedStep,
  task: ToolTask | LieTask,
  did: string,
): Promise<PlayedStep | Problem> {
  if (did.length > limits.attemptCharacters) return { problem: REFUSALS.tooMany };
  const gestures = parseGestures(did);
  if (gestures.length === 0) return played;
  if (gestures.length > limits.gestures) return { problem: REFUSALS.tooMany };
  const selection = lastSelection(gestures);
  try {
    if ('plan' in task && selection) return await withSelection(played, task, selection);
    const problem = gestures
      .map((gesture, at) => whyRefused(gesture, gestures.slice(0, at), task))
      .find(Boolean);
    if (problem) return { problem };
    return await playAttempt(played, task, gestures);
  } catch (error) {
    if (error instanceof Mistake) return { problem: REFUSALS.impossible };
    throw error;
  }
}

function whyRefused(
  gesture: Gesture,
  earlier: readonly Gesture[],
  { tools, answers, frame }: ToolTask,
): string | null {
  const { tool, target } = gesture;
  if (!tools.includes(tool)) return REFUSALS.impossible;
  if (earlier.some((other) => other.tool === tool && other.target === target)) return REFUSALS.repeated;
  if (answers.some(({ requirements }) => requirements.some((part) => meets(gesture, part)))) return null;
  const ends = crossedLinks([gesture]).flat();
  if (ends.some((id) => id >= frame.replicas.length)) return REFUSALS.cutsNothing;
  const refusal = ends.length > 0 ? null : whyNotTarget(tool, targetOf(gesture, frame), frame);
  const cutsNothing = tool === 'partition' && linksCutBy([...earlier, gesture], frame).length === 0;
  return refusal ?? (cutsNothing ? REFUSALS.cutsNothing : null);
}

async function playAttempt(
  played: PlayedStep,
  task: ToolTask,
  gestures: readonly Gesture[],
): Promise<PlayedStep> {
  const { scene, frame } = task;
  const fitting = task.answers.filter(({ requirements }) => makesAnswer(gestures, requirements, frame));
  // Until the learner has picked one of the answers' lies, the liar is only marked as one.
  const lies =
    fitting.length > 0
      ? chosenReplicas(gestures, 'lie').map((replica) => ({ do: 'behave', replica, as: 'bribed' }))
      : lieCommands(task, gestures);
  // A damaged balance would give the right answer's amount away.
  const shown = gestures.filter(({ tool }) => tool !== 'corrupt' || fitting.length === 0);
  const commands = [...lies, ...faultCommands(task, shown)];
  const acted = commands.length > 0 ? await afterCommands(scene, commands) : scene;
  const answers = [...played.answers];
  for (const one of fitting)
    answers[one.index] = withPreview(answers[one.index] ?? one.answer, played, await afterOpening(one, task));
  if (fitting.length === 0) {
    const chosen = task.tools.flatMap((tool) => chosenReplicas(gestures, tool));
    const found = await findAnswerAfter(played, task, acted, listCandidates(task.answers, chosen));
    const answer = found?.answer ?? (await playUnexpected(task, gestures, acted, played.shot));
    answers.push(withPreview({ ...answer, text: describeGestures(gestures, frame) }, played, acted));
  }
  return {
    ...played,
    answers,
    attempt: { text: describeGestures(gestures, frame), shot: stillAt(acted, played) },
  };
}

/** The run after the last line of an answer that the tools make. */
async function afterOpening(
  { item: { run }, lines, end }: ToolAnswer,
  { scene }: ToolTask,
): Promise<RunPosition> {
  const opening = run.slice(0, run.findLastIndex((line) => lines.includes(line)) + 1);
  return (
    (await playLines(
      opening.filter(({ key }) => key === 'do'),
      { ...scene, names: end.names },
      {},
    )) ?? scene
  );
}

function withPreview(answer: PlayedAnswer, played: PlayedStep, acted: RunPosition): PlayedAnswer {
  return { ...startingAt(answer, acted.cursor), preview: stillAt(acted, played) };
}

function stillAt({ run, cursor }: RunPosition, { shot }: PlayedStep): Shot {
  return {
    ...shot,
    session: sessionFile(run.session),
    from: cursor,
    to: cursor,
    highlights: [],
    point: undefined,
  };
}
