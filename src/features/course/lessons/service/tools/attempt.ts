/** Finds the answers that a learner's gestures make, and the picture that shows each before it runs. */

import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import { endpointNames } from '../../../../../core/text/names.ts';
import type { Intervention } from '../../../../../session/branches/intervention.ts';
import { whyNotTarget } from '../../../../../session/frames/fault-tools.ts';
import type { Problem } from '../../../../../session/open/call.ts';
import { sessionFile } from '../../../../../session/run/session-data.ts';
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
import { REFUSALS } from '../../text/attempt.ts';
import { describeGestures } from '../../text/moves.ts';
import { findAnswerAfter, startingAt } from '../answer-after.ts';
import { narrate } from '../narrator/narrate.ts';
import { nameMessage, settingOf } from '../narrator/words.ts';
import { describeAddedFaults } from './added.ts';
import { listCandidates } from './candidates.ts';
import { faultCommands, lieCommands, targetOf } from './commands.ts';
import { type LieTask, withSelection } from './lie/selection.ts';
import { linksCutBy, makesAnswer, meets } from './requirements.ts';
import type { ToolAnswer, ToolTask } from './task.ts';
import { goalOf, runAfter } from './unexpected.ts';

const RULES = ['drop-all', 'delay-all', 'link'];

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
  const words = describeGestures(gestures, frame, (type) => nameMessage(type, settingOf(task)));
  const isMessage = ({ target }: Gesture): boolean => frame.inFlight.some(({ id }) => id === target);
  const hasMessage = gestures.some(isMessage);
  const fitting = task.answers
    .filter(({ requirements }) => makesAnswer(gestures, requirements, frame))
    .filter((answer) => !(hasMessage && needsSender(answer)));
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
  for (const one of fitting) {
    // A click on a message does not make a rule for later messages.
    const own = one.commands.filter((command) => !(hasMessage && RULES.includes(command.do)));
    const isAsClicked =
      gestures.every(isMessage) || one.lines.every(({ text }) => /^(crash|isolate|split) /.test(text));
    const answer = {
      ...(answers[one.index] ?? one.answer),
      ...(isAsClicked && scene.language === undefined && { move: words.move }),
      added: one.end.opened === null ? describeAddedFaults(scene, one.end, own) : '',
    };
    answers[one.index] = withPreview(answer, played, await afterOpening(one, task));
  }
  if (fitting.length === 0) {
    const answer = await playOwnMove(played, task, gestures, acted);
    answers.push(withPreview({ ...answer, ...words }, played, acted));
  }
  return { ...played, answers, attempt: { text: words.text, shot: stillAt(acted, played) } };
}

/** True for a rule about all receivers of a sender. In a file without `when:`, one message stands for it. */
function needsSender({ item, commands }: ToolAnswer): boolean {
  const isAboutSender = ({ do: name, from, to }: Intervention): boolean =>
    RULES.includes(name) && to === undefined && [from].flat().every((end) => typeof end === 'number');
  return item.when !== undefined && commands.some(isAboutSender);
}

async function playOwnMove(
  played: PlayedStep,
  task: ToolTask,
  gestures: readonly Gesture[],
  acted: RunPosition,
): Promise<PlayedAnswer> {
  const chosen = task.tools.flatMap((tool) => chosenReplicas(gestures, tool));
  const found = await findAnswerAfter(played, task, acted, listCandidates(task.answers, chosen));
  const end = found?.end ?? (await runAfter(task, acted, chosen[0]));
  const answer =
    found?.answer ?? (await narrate(played, task, end, goalOf(task), describeLies(gestures, end)));
  return { ...answer, added: describeAddedFaults(acted, end) };
}

/** The learner has chosen only the liars, and not their lies. */
function describeLies(gestures: readonly Gesture[], { run, cursor }: RunPosition): readonly string[] {
  const { replicas } = run.frame(cursor);
  const byLie = groupBy(
    chosenReplicas(gestures, 'lie'),
    (id) => run.assembly.manifest.behaviours[replicas[id]?.behaviour ?? ''],
  );
  return [...byLie].flatMap(([lie, liars]) =>
    lie ? `${liars.length > 1 ? 'Each of ' : ''}${endpointNames(liars)} now ${lie.title}` : [],
  );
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
