/** Names the options of a task's lie by trying each of them on all receivers, and chooses one to begin with. */
import { type Statement, statementOf } from '../../../../../core/kernel/choice.ts';
import type { Digest } from '../../../../../core/kernel/ids.ts';
import { findValue } from '../../../../../session/choices/values.ts';
import type { OptionId } from '../../../../../session/frames/liar-choice.ts';
import type { ScriptState } from '../../../../script/service/script-state.ts';
import { formatGestures, gestureOfSelection } from '../../../model/gestures.ts';
import type { OfferedLie } from '../../../model/played.ts';
import type { ToolTask } from '../task.ts';
import { reachesGoal, unlessMistake } from '../unexpected.ts';
import { commandsFor, findWritten, type LiePlan } from './plan.ts';
import { runLie } from './run.ts';

/** The liar's first message in a run. */
interface Said {
  readonly about: Statement;
  /** The value that it speaks for, and then those in its certificates. */
  readonly values: readonly Digest[];
}

interface Trial {
  readonly id: OptionId;
  readonly said: Said | undefined;
  readonly isRight: boolean;
}

/** Null if no letters tell the options apart, or if each of them would solve the task by itself. */
export async function offerLie(task: ToolTask, plan: LiePlan): Promise<OfferedLie | null> {
  const trials: Trial[] = [];
  for (const { id } of plan.options) trials.push(await tryOnAll(task, plan, id));
  const named = trials
    .flatMap((trial) => nameOption(trial, trials, task) ?? [])
    .sort((one, other) => (one.letter < other.letter ? -1 : 1));
  const [first] = named;
  const [liar, ...fellows] = plan.liars;
  if (first === undefined || liar === undefined) return null;
  if (new Set(named.map(({ letter }) => letter)).size < trials.length) return null;

  const start = named.find(({ isRight }) => !isRight) ?? (await tryOnAll(task, plan, 'silence'));
  if (start.isRight) return null;
  const selection = plan.receivers.map(() => start.id);
  return {
    choice: {
      liar,
      about: first.about,
      kind: 'vote',
      options: [...named.map(({ id, value }) => ({ id, value })), { id: 'silence', value: null }],
      receivers: plan.receivers.map((replica) => ({ replica, hears: start.id })),
      flights: [],
    },
    names: {
      letters: Object.fromEntries(named.map(({ value, letter }) => [value, letter])),
      payments: Object.fromEntries(
        named.flatMap(({ value, payment }) => (payment ? [[value, payment]] : [])),
      ),
    },
    fellows,
    preselected: {
      did: formatGestures([gestureOfSelection(selection)]),
      choice: (findWritten(plan, selection) ?? task.ends.length) + 1,
    },
  };
}

async function tryOnAll(task: ToolTask, plan: LiePlan, id: OptionId): Promise<Trial> {
  const selection = plan.receivers.map(() => id);
  const written = task.ends[findWritten(plan, selection) ?? -1];
  if (written) return { id, said: findSaid(written.end, task, plan), isRight: written.answer.isRight };
  const end = await unlessMistake(runLie(task, commandsFor(plan, selection)));
  if (end === null) return { id, said: undefined, isRight: false };
  return { id, said: findSaid(end, task, plan), isRight: await reachesGoal(task, end) };
}

function findSaid({ run, cursor }: ScriptState, { scene }: ToolTask, plan: LiePlan): Said | undefined {
  const { liars, receivers, lie } = plan;
  const sent = run.recording.slice(scene.cursor, cursor).flatMap((event) => event.sent);
  for (const { from, to, message } of sent) {
    if (from !== liars[0] || !receivers.some((id) => id === to)) continue;
    const summary = run.assembly.manifest.summary(message);
    const value = findValue(run, message);
    if (value !== null && summary.type === (lie.type ?? summary.type))
      return { about: statementOf(summary), values: [value, ...(summary.carried ?? [])] };
  }
  return undefined;
}

/** An option has the letter that its value has in the file's answers, because their texts use that letter. */
function nameOption({ id, said, isRight }: Trial, trials: readonly Trial[], { solution, answers }: ToolTask) {
  const others = trials.flatMap((other) => (other.id === id ? [] : (other.said?.values ?? [])));
  const value = said?.values.find((candidate) => !others.includes(candidate)) ?? said?.values[0];
  if (said === undefined || value === undefined) return null;
  for (const { end } of [solution, ...answers]) {
    const letter = end.run.recording.log.values.letterAt(value, end.cursor);
    if (letter === null) continue;
    const payment = end.run.frame(end.cursor).payments[value];
    return { id, about: said.about, value, letter, payment, isRight };
  }
  return null;
}
