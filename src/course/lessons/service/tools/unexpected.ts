/**
 * Runs and judges an action that no answer of the task describes. The action takes the place of the tools'
 * lines in the right answer, and the rest of that answer runs as far as it still applies.
 */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { sessionFile } from '../../../../session/run/session-data.ts';
import { limits } from '../../../script/model/limits.ts';
import { type ScriptLine, singleLine } from '../../../script/model/lines.ts';
import { unlessMistake } from '../../../script/model/mistake.ts';
import { parseClaim } from '../../../script/service/expressions.ts';
import type { RunPosition } from '../../../script/service/moves.ts';
import { msAt, replicaIds } from '../../../script/service/reading.ts';
import { claimHolds, playLines, type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import { chosenReplicas, type Gesture } from '../../model/gestures.ts';
import type { PlayedAnswer, Shot } from '../../model/played.ts';
import { type Advice, describeGestures, describeOutcome } from '../../text/attempt.ts';
import { computeFocus } from '../focus/focus.ts';
import { asDrawn } from '../focus/source.ts';
import { findHighlights } from '../highlights.ts';
import type { ToolTask } from './task.ts';

/** A wait may take this many times as long as the task's longest answer, and at least `MIN_WAIT_MS`. */
const WAIT_FACTOR = 2;
const MIN_WAIT_MS = 100;

/** Runs the rest of the right answer after an action. */
export async function runAfter(task: ToolTask, acted: RunPosition, it?: ReplicaId): Promise<ScriptState> {
  const { scene, solution } = task;
  const names = new Map(solution.end.names);
  if (it !== undefined) names.set('it', [it]);
  let end: ScriptState = { ...scene, ...acted, names, since: scene.cursor };
  for (const line of remainingLines(task)) end = await playIfPossible(line, end, longestWait(task));
  return end;
}

export async function reachesGoal(task: ToolTask, end: ScriptState): Promise<boolean> {
  const goal = goalOf(task);
  return goal !== undefined && (await unlessMistake(claimHolds(end, goal))) === true;
}

function goalOf({ step, solution }: ToolTask): ScriptLine | undefined {
  return singleLine(step.section.lines, 'right if') ?? solution.item.rightIf;
}

/** @param asked the shot of the question, whose view the run keeps */
export async function playUnexpected(
  task: ToolTask,
  gestures: readonly Gesture[],
  acted: RunPosition,
  asked: Shot,
): Promise<PlayedAnswer> {
  const { frame, tools } = task;
  const [it] = tools.flatMap((tool) => chosenReplicas(gestures, tool));
  const end = await runAfter(task, acted, it);
  const isRight = await reachesGoal(task, end);
  const { run, cursor: to } = end;
  const after = run.frame(to);
  const caption = describeOutcome({
    before: frame,
    after,
    lies: chosenReplicas(gestures, 'lie').flatMap((liar) => {
      const lie = run.assembly.manifest.behaviours[after.replicas[liar]?.behaviour ?? ''];
      return lie ? { liar, title: lie.title } : [];
    }),
    advice: isRight ? null : adviceFor(gestures, task),
    deciders: listDeciders(end),
  });
  const shot = await createActionShot(task, end, { from: acted.cursor, caption }, asked);
  const text = describeGestures(gestures, frame);
  return task.replay.withLaterBeats(
    { text, replica: null, isNarrated: true, isRight, decidedAt: to, shot },
    end,
  );
}

/** The honest replicas that have decided something since the question. */
export function listDeciders(end: ScriptState): readonly ReplicaId[] {
  const holds = (claim: string): boolean => parseClaim(claim, end)(stretchOf(end));
  return replicaIds(end.run).filter((id) => holds(`R${id} decides and not R${id} lies`));
}

export async function createActionShot(
  task: ToolTask,
  end: ScriptState,
  { from, caption }: Pick<Shot, 'from' | 'caption'>,
  asked: Shot,
): Promise<Shot> {
  const { run, cursor: to } = end;
  const goal = goalOf(task);
  const focus = await computeFocus(asDrawn(end), {
    caption,
    context: asked.caption,
    claims: [],
    slot: asked.slot,
    line: undefined,
    from,
  });
  const highlights = findHighlights(end, from, caption, goal ? [goal] : []);
  return {
    ...asked,
    session: sessionFile(run.session),
    from,
    to,
    startsRun: false,
    highlights,
    caption,
    point: undefined,
    focus,
  };
}

/** Compares a failed attempt with the solution. The links of a partition say little about its size. */
function adviceFor(gestures: readonly Gesture[], { solution: { requirements } }: ToolTask): Advice {
  const needed = new Set(requirements.map(({ tool, targets }) => `${tool} ${targets.at(-1)}`)).size;
  const isComparable = gestures.every(
    ({ tool }) => tool !== 'partition' && requirements.some((part) => part.tool === tool),
  );
  if (!isComparable || gestures.length === needed) return 'other';
  return gestures.length > needed ? 'fewer' : 'more';
}

/** A further action on a named replica belongs to the solution, unless all answers take it. */
function remainingLines({ solution: { item, lines }, ends }: ToolTask): readonly ScriptLine[] {
  const isShared = (text: string): boolean =>
    ends.every((end) => end.item.run.some((line) => line.text === text));
  const last = item.run.findIndex(({ key }) => key === 'scenario');
  return item.run
    .slice(0, last < 0 ? undefined : last)
    .filter((line) => ['do', 'until', 'let'].includes(line.key) && !lines.includes(line))
    .filter(({ key, text }) => key !== 'do' || !/^(?!pay).*\bR\d/.test(text) || isShared(text));
}

function longestWait({ scene, answers }: ToolTask): number {
  const longest =
    Math.max(...answers.map(({ end }) => msAt(end.run, end.cursor))) - msAt(scene.run, scene.cursor);
  return Math.min(limits.waitMs, Math.max(MIN_WAIT_MS, Math.ceil(WAIT_FACTOR * longest)));
}

/**
 * A wait ends after `waitMs` at the latest. Any other line is skipped if the action has made it impossible.
 */
async function playIfPossible(line: ScriptLine, scene: ScriptState, waitMs: number): Promise<ScriptState> {
  const play = (text: string): Promise<ScriptState | null> => playLines([{ ...line, text }], scene, {});
  if (line.key !== 'until') return (await unlessMistake(play(line.text))) ?? scene;
  const timeout = `${waitMs} ms pass`;
  const bounded = /deliver(y|ies)$/.test(line.text) ? line.text : `${line.text} or ${timeout}`;
  return (await unlessMistake(play(bounded))) ?? (await play(timeout)) ?? scene;
}
