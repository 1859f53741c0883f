/** Adds to a played step what the learner acts with: the tools of its task, or the options of its liar. */
import type { PlayedStep } from '../../model/played.ts';
import { offerLie } from './lie/options.ts';
import { planLie } from './lie/plan.ts';
import type { LieTask } from './lie/selection.ts';
import type { ToolTask } from './task.ts';

export { readToolTask } from './task.ts';

export async function offerTask(
  played: PlayedStep,
  task: ToolTask,
): Promise<{ readonly played: PlayedStep; readonly task: ToolTask | LieTask }> {
  const withTools = { ...played, tools: task.offered };
  const plan = await planLie(task);
  const lie = plan && (await offerLie(task, plan));
  if (plan === null || lie === null) return { played: withTools, task };
  const answers = played.answers.map((answer, index) => {
    const selection = plan.written.get(index);
    return selection === undefined ? answer : { ...answer, selection };
  });
  return { played: { ...withTools, answers, lie }, task: { ...task, plan, lie } };
}
