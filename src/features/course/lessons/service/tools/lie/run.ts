/** Runs a selection for which the file has no answer. */
import type { Intervention } from '../../../../../../session/branches/intervention.ts';
import type { LiarChoice } from '../../../../../../session/frames/liar-choice.ts';
import { unlessMistake } from '../../../../script/model/mistake.ts';
import { afterCommands, type RunPosition } from '../../../../script/service/moves.ts';
import { msAt } from '../../../../script/service/reading.ts';
import { playLines, type ScriptState } from '../../../../script/service/script-state.ts';
import type { Selection } from '../../../model/gestures.ts';
import type { ToolTask } from '../task.ts';
import { runAfter } from '../unexpected.ts';
import { commandsFor, type LiePlan, silenceLiars } from './plan.ts';

/**
 * A command `choose` goes with the lie for two reasons. A receiver that is to hear nothing must not get the
 * message as a resend. And letters follow the order of sending, so B would be called A if nobody heard A.
 */
export function tellSelection(
  task: ToolTask,
  plan: LiePlan,
  { about, options }: Pick<LiarChoice, 'about' | 'options'>,
  selection: Selection,
): Promise<RunPosition> {
  const nothing = plan.receivers.filter((_, index) => selection.hears[index] === 'silence');
  const hasOwnNames = task.frame.task !== undefined || task.frame.valueNames !== undefined;
  const values = hasOwnNames ? [] : options.flatMap(({ value }) => value ?? []);
  const choices = plan.liars.map((replica) => ({
    do: 'choose',
    replica,
    ...about,
    versions: [],
    nothing,
    values,
  }));
  return tellLie(task, plan, selection, choices);
}

export async function tellLie(
  task: ToolTask,
  plan: LiePlan,
  selection: Selection,
  choices: readonly Intervention[] = [],
): Promise<RunPosition> {
  const start = await waitForRound(task, plan, selection);
  return afterCommands(start, [...commandsFor(plan, selection), ...choices]);
}

/**
 * The run lasts at least as long as the solution. Its waits name replicas, and would end too early for a
 * selection that only swaps two of them.
 */
export async function runAfterLie(
  task: ToolTask,
  { solution }: LiePlan,
  acted: RunPosition,
): Promise<ScriptState> {
  const end = await runAfter({ ...task, solution }, acted);
  const left = Math.floor(msAt(solution.end.run, solution.end.cursor) - msAt(end.run, end.cursor));
  if (left <= 0) return end;
  const wait = { ...task.step.say, key: 'until', text: `${left} ms pass` };
  return (await unlessMistake(playLines([wait], end, {}))) ?? end;
}

/** The liars are silent until the selected round. */
async function waitForRound({ scene }: ToolTask, plan: LiePlan, { round }: Selection): Promise<RunPosition> {
  const waits = round === null ? undefined : plan.rounds.get(round);
  if (waits === undefined || waits.length === 0) return scene;
  const silent = { ...scene, ...(await afterCommands(scene, silenceLiars(plan))) };
  return (await playLines(waits, silent, {})) ?? silent;
}
