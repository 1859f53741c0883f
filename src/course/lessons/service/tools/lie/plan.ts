/**
 * Finds out whether a task is about what each receiver hears from a given liar. Its answers then show which
 * lie is told, and the learner's selection only changes the receivers of that lie.
 */
import { isSameData } from '../../../../../core/kernel/crypto/canonical.ts';
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { Intervention } from '../../../../../session/branches/intervention.ts';
import type { OptionId } from '../../../../../session/frames/liar-choice.ts';
import type { Selection } from '../../../model/gestures.ts';
import type { ToolAnswer, ToolTask } from '../task.ts';
import { isSilence, readWrittenLie, type WrittenLie } from './written-lie.ts';

export interface LiePlan {
  readonly liars: readonly ReplicaId[];
  readonly receivers: readonly ReplicaId[];
  readonly lie: WrittenLie;
  /** One or two, besides silence. */
  readonly options: readonly { readonly id: OptionId; readonly what: unknown }[];
  /** The selections that the file has an answer for, by the index of that answer. */
  readonly written: ReadonlyMap<number, Selection>;
}

const VERSIONS = ['a', 'b'] as const;
const LYING = ['behave', 'say', 'alter'];

/** Null if the task is about something else: who lies, how or when. */
export function planLie(task: ToolTask): LiePlan | null {
  const { tools, answers, solution, frame } = task;
  const liars = liarsOf(solution);
  if (tools.length > 1 || answers.some((answer) => !isSameData(liarsOf(answer), liars))) return null;
  const honest = frame.replicas
    .filter(
      ({ id, behaviour, status }) => behaviour === 'honest' && status !== 'crashed' && !liars.includes(id),
    )
    .map(({ id }) => id);
  const candidates = [solution, ...answers.filter((answer) => answer !== solution)]
    .filter((answer) => !liesLater(answer, task))
    .map((answer) => ({ answer, lie: readWrittenLie(answer.commands, honest) }));
  const lies = candidates.flatMap(({ lie }) => lie ?? []);
  const [lie] = lies;
  if (lie === undefined) return null;

  const alike = lies.filter(({ outline }) => isSameData(outline, lie.outline));
  const versions = alike.flatMap((other) => other.versions);
  const distinct = versions.filter(
    ({ what }, index) => versions.findIndex((other) => isSameData(other.what, what)) === index,
  );
  const options = VERSIONS.slice(0, distinct.length).map((id, index) => ({
    id,
    what: distinct[index]?.what,
  }));
  // A message that the liar makes up may be meant for only some replicas, such as the lieutenants.
  const isMadeUp = answers.some(({ commands }) => commands.some((command) => command.do === 'say'));
  const receivers = honest.filter((id) => !isMadeUp || versions.some(({ to }) => to.includes(id)));

  const written = new Map<number, Selection>();
  for (const { answer, lie: own } of candidates) {
    const selection = answer.commands.every(isSilence)
      ? receivers.map((): OptionId => 'silence')
      : own && alike.includes(own) && selectionOf(own, { receivers, options });
    if (selection && findWritten({ written }, selection) === undefined) written.set(answer.index, selection);
  }
  return receivers.length > 0 && written.has(solution.index)
    ? { liars, receivers, lie, options, written }
    : null;
}

/** The index of the answer that a selection makes. */
export function findWritten({ written }: Pick<LiePlan, 'written'>, selection: Selection): number | undefined {
  return [...written].find(([, other]) => isSameData(other, selection))?.[0];
}

export function commandsFor({ liars, receivers, lie, options }: LiePlan, selection: Selection) {
  if (selection.every((option) => option === 'silence'))
    return liars.map((replica): Intervention => ({ do: 'behave', replica, as: 'silent' }));
  return lie.retell(
    options.map(({ id, what }) => ({ what, to: receivers.filter((_, index) => selection[index] === id) })),
  );
}

/** Null if a receiver hears two versions, or one that is no option. */
function selectionOf(
  { versions }: WrittenLie,
  { receivers, options }: Pick<LiePlan, 'receivers' | 'options'>,
): Selection | null {
  const selection = receivers.flatMap((replica): readonly OptionId[] => {
    const [heard, second] = versions.filter(({ to }) => to.includes(replica));
    if (heard === undefined) return ['silence'];
    const option = options.find(({ what }) => isSameData(what, heard.what));
    return option === undefined || second !== undefined ? [] : [option.id];
  });
  return selection.length === receivers.length ? selection : null;
}

function liarsOf({ requirements }: ToolAnswer): readonly ReplicaId[] {
  return [...new Set(requirements.flatMap(({ targets }) => targets.map(Number)))].sort((a, b) => a - b);
}

/** True if the answer's lie goes on after its first wait. */
function liesLater({ commands, end }: ToolAnswer, { scene }: ToolTask): boolean {
  const added = end.run.session.interventions.slice(scene.run.session.interventions.length);
  return added.filter((command) => LYING.includes(command.do)).length > commands.length;
}
