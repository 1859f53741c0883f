/**
 * Runs and judges an action that no answer of the task describes. The action takes the place of the tools'
 * lines in the right answer, and the rest of that answer runs as far as it still applies.
 */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import { limits } from '../../../script/model/limits.ts';
import { type ScriptLine, singleLine } from '../../../script/model/lines.ts';
import { unlessMistake } from '../../../script/model/mistake.ts';
import type { RunPosition } from '../../../script/service/moves.ts';
import { msAt } from '../../../script/service/reading.ts';
import { claimHolds, type ScriptState } from '../../../script/service/script-state.ts';
import { playAsFarAsPossible } from '../narrator/rest.ts';
import type { ToolTask } from './task.ts';

/** A wait may take this many times as long as the task's longest answer, and at least `MIN_WAIT_MS`. */
const WAIT_FACTOR = 2;
const MIN_WAIT_MS = 100;

/** Runs the rest of the right answer after an action. */
export async function runAfter(task: ToolTask, acted: RunPosition, it?: ReplicaId): Promise<ScriptState> {
  const { scene, solution } = task;
  const names = new Map(solution.end.names);
  if (it !== undefined) names.set('it', [it]);
  const start = { ...scene, ...acted, names, since: scene.cursor };
  return playAsFarAsPossible(remainingLines(task), start, longestWait(task));
}

export async function reachesGoal(task: ToolTask, end: ScriptState): Promise<boolean> {
  const goal = goalOf(task);
  return goal !== undefined && (await unlessMistake(claimHolds(end, goal))) === true;
}

export function goalOf({ step, solution }: ToolTask): ScriptLine | undefined {
  return singleLine(step.section.lines, 'right if') ?? solution.item.rightIf;
}

/** A further action on a named replica belongs to the solution, unless all answers take it. */
function remainingLines({ solution: { item, lines }, ends }: ToolTask): readonly ScriptLine[] {
  const isShared = (text: string): boolean =>
    ends.every((end) => end.item.run.some((line) => line.text === text));
  return item.run
    .filter((line) => !lines.includes(line))
    .filter(({ key, text }) => key !== 'do' || !/^(?!pay).*\bR\d/.test(text) || isShared(text));
}

function longestWait({ scene, answers }: ToolTask): number {
  const longest =
    Math.max(...answers.map(({ end }) => msAt(end.run, end.cursor))) - msAt(scene.run, scene.cursor);
  return Math.min(limits.waitMs, Math.max(MIN_WAIT_MS, Math.ceil(WAIT_FACTOR * longest)));
}
