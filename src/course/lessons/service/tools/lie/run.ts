/** Runs a selection for which the file has no answer. */
import type { Intervention } from '../../../../../session/branches/intervention.ts';
import { afterCommands } from '../../../../script/service/moves.ts';
import { msAt } from '../../../../script/service/reading.ts';
import { playLines, type ScriptState } from '../../../../script/service/script-state.ts';
import type { ToolTask } from '../task.ts';
import { runAfter, unlessMistake } from '../unexpected.ts';

/**
 * The run lasts at least as long as the solution. Its waits name replicas, and would end too early for a
 * selection that only swaps two of them.
 */
export async function runLie(task: ToolTask, commands: readonly Intervention[]): Promise<ScriptState> {
  const { scene, solution, step } = task;
  const end = await runAfter(task, await afterCommands(scene, commands));
  const left = Math.floor(msAt(solution.end.run, solution.end.cursor) - msAt(end.run, end.cursor));
  if (left <= 0) return end;
  const wait = { key: 'until', text: `${left} ms pass`, line: step.section.line };
  return (await unlessMistake(playLines([wait], end, {}))) ?? end;
}
