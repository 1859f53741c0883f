/** Restricts a liar's options to those that the task's answers use, and chooses one to begin with. */

import type { LiarChoice, OptionId } from '../../../../../../session/frames/liar-choice.ts';
import { unlessMistake } from '../../../../script/model/mistake.ts';
import { type Heard, hearNext } from '../../../../script/service/hearing.ts';
import { restrictOptions } from '../../../../script/service/restricted.ts';
import { formatGestures, gestureOfSelection } from '../../../model/gestures.ts';
import type { OfferedLie } from '../../../model/played.ts';
import { namePayments } from '../../accounts/accounts.ts';
import type { ToolTask } from '../task.ts';
import { reachesGoal } from '../unexpected.ts';
import { findWritten, type LiePlan, selectForAll } from './plan.ts';
import { runAfterLie, tellLie, tellSelection } from './run.ts';

type Trial = Heard & { readonly id: OptionId };

/** Null if the options do not have distinct letters, or if no option is a wrong answer to start with. */
export async function offerLie(task: ToolTask, plan: LiePlan): Promise<OfferedLie | null> {
  const trials: Trial[] = [];
  const [liar, ...fellows] = plan.liars;
  if (liar === undefined) return null;
  for (const { id } of plan.options) {
    const heard = await tryOnAll(task, plan, liar, id);
    if (heard === null) return null;
    trials.push({ ...heard, id });
  }
  const restricted = restrictOptions([
    ...trials.map((trial) => nameAsInFile(trial, trials, task)),
    'silence',
  ]);
  if (restricted === null || restricted.options.length <= trials.length) return null;
  const { options, names } = restricted;
  const about = trials.find(({ id }) => id === options[0]?.id)?.about;
  if (about === undefined) return null;
  const hears = await findFailingOption(task, plan, { about, options });
  if (hears === null) return null;
  const selection = selectForAll(plan, hears);
  const receivers = plan.receivers.map((replica) => ({ replica, hears }));
  return {
    choice: { liar, about, kind: 'vote', options, receivers },
    names,
    fellows,
    rounds: [...plan.rounds.keys()],
    preselected: {
      did: formatGestures([gestureOfSelection(selection)]),
      choice: (findWritten(plan, selection) ?? task.ends.length) + 1,
    },
  };
}

async function tryOnAll(task: ToolTask, plan: LiePlan, liar: number, id: OptionId): Promise<Heard | null> {
  const selection = selectForAll(plan, id);
  const written = task.ends[findWritten(plan, selection) ?? -1];
  const told = written ? null : await unlessMistake(tellLie(task, plan, selection));
  const end = written ? written.end : told && (await unlessMistake(runAfterLie(task, plan, told)));
  const isLie = ({ to, value, about }: Heard): boolean =>
    plan.receivers.includes(to) && value !== null && about.type === (plan.lie.type ?? about.type);
  return end && hearNext({ run: end.run, cursor: task.scene.cursor }, liar, isLie, end.cursor);
}

/** The first option that fails if all receivers hear it. With `when:`, every lie may complete the task. */
async function findFailingOption(
  task: ToolTask,
  plan: LiePlan,
  choice: Pick<LiarChoice, 'about' | 'options'>,
): Promise<OptionId | null> {
  for (const { id } of choice.options) {
    const selection = selectForAll(plan, id);
    const written = task.ends[findWritten(plan, selection) ?? -1];
    if (written?.answer.isRight === false) return id;
    const told = written ? null : await unlessMistake(tellSelection(task, plan, choice, selection));
    const end = told && (await unlessMistake(runAfterLie(task, plan, told)));
    if (end !== null && !(await reachesGoal(task, end))) return id;
  }
  return task.step.answers.some(({ when }) => when) ? (choice.options[0]?.id ?? null) : null;
}

/** An option has the letter that its value has in the file's answers, because their texts use that letter. */
function nameAsInFile({ label: _label, ...trial }: Trial, trials: readonly Trial[], task: ToolTask): Trial {
  const others = trials.flatMap(({ id, value, carried }) => (id === trial.id ? [] : [value, ...carried]));
  const value = [trial.value, ...trial.carried].find((one) => !others.includes(one)) ?? trial.value;
  for (const { end } of [task.solution, ...task.answers]) {
    const letter = value && end.run.recording.log.values.letterAt(value, end.cursor);
    if (!value || !letter) continue;
    const payment = namePayments(end)[letter] ?? end.run.frame(end.cursor).payments[value];
    return { ...trial, value, letter, payment };
  }
  return { ...trial, letter: undefined };
}
