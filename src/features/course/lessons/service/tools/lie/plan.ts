/**
 * Finds out whether a task is about what each receiver hears from a given liar. Its answers then show which
 * lie is told, and the learner's selection only changes the receivers of that lie, and perhaps its round.
 */
import { isSameData } from '../../../../../../core/kernel/crypto/canonical.ts';
import type { ReplicaId } from '../../../../../../core/kernel/ids.ts';
import type { Intervention } from '../../../../../../session/branches/intervention.ts';
import type { OptionId } from '../../../../../../session/frames/liar-choice.ts';
import type { ScriptLine } from '../../../../script/model/lines.ts';
import type { Selection } from '../../../model/gestures.ts';
import type { ToolAnswer, ToolTask } from '../task.ts';
import { readTimedAnswers } from './timing.ts';
import { isSilence, readWrittenLie, type WrittenLie } from './written-lie.ts';

export interface LiePlan {
  readonly liars: readonly ReplicaId[];
  readonly receivers: readonly ReplicaId[];
  readonly lie: WrittenLie;
  /** One or two, besides silence. */
  readonly options: readonly { readonly id: OptionId; readonly what: unknown }[];
  /** The rounds in which the liar may speak, in their order, with the waits that lead to each. */
  readonly rounds: ReadonlyMap<number, readonly ScriptLine[]>;
  /** The task's solution. A selection takes the place of its `lines`. */
  readonly solution: ToolAnswer;
  /** The answers that tell their whole lie at one moment. */
  readonly answers: readonly ToolAnswer[];
  /** The selections that the file has an answer for, by the index of that answer. */
  readonly written: ReadonlyMap<number, Selection>;
}

const VERSIONS = ['a', 'b'] as const;

/** Null if the task is about something else: who lies, or how. */
export async function planLie(task: ToolTask): Promise<LiePlan | null> {
  const { tools, answers, frame } = task;
  const liars = liarsOf(task.solution);
  if (tools.length > 1 || answers.some((answer) => !isSameData(liarsOf(answer), liars))) return null;
  const honest = frame.replicas
    .filter(
      ({ id, behaviour, status }) => behaviour === 'honest' && status !== 'crashed' && !liars.includes(id),
    )
    .map(({ id }) => id);
  const timed = await readTimedAnswers(task);
  const solution = timed.find(({ index }) => index === task.solution.index);
  if (solution === undefined) return null;
  const candidates = [solution, ...timed.filter((answer) => answer !== solution)].map((answer) => ({
    answer,
    lie: readWrittenLie(answer.commands, honest),
  }));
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
  const isMadeUp = [...answers, ...timed].some(({ commands }) =>
    commands.some((command) => command.do === 'say'),
  );
  const receivers = honest.filter((id) => !isMadeUp || versions.some(({ to }) => to.includes(id)));

  const written = new Map<number, Selection>();
  for (const { answer, lie: own } of candidates) {
    const hears = answer.commands.every(isSilence)
      ? receivers.map((): OptionId => 'silence')
      : own && alike.includes(own) && readHears(own, { receivers, options });
    const selection = hears && { hears, round: answer.round };
    if (selection && findWritten({ written }, selection) === undefined) written.set(answer.index, selection);
  }
  const rounds = new Map(
    timed
      .flatMap(({ round, waits }) => (round === null ? [] : [[round, waits] as const]))
      .sort(([one], [other]) => one - other),
  );
  return receivers.length > 0 && written.has(solution.index)
    ? { liars, receivers, lie, options, rounds, solution, answers: timed, written }
    : null;
}

/** The index of the answer that a selection makes. */
export function findWritten({ written }: Pick<LiePlan, 'written'>, selection: Selection): number | undefined {
  return [...written].find(([, other]) => isSameData(other, selection))?.[0];
}

/** All receivers hear the same option, as early as possible. */
export function selectForAll({ receivers, rounds }: LiePlan, option: OptionId): Selection {
  const [round = null] = rounds.keys();
  return { hears: receivers.map(() => option), round };
}

export function silenceLiars({ liars }: LiePlan): readonly Intervention[] {
  return liars.map((replica) => ({ do: 'behave', replica, as: 'silent' }));
}

export function commandsFor(plan: LiePlan, { hears }: Selection): readonly Intervention[] {
  const { receivers, lie, options } = plan;
  if (hears.every((option) => option === 'silence')) return silenceLiars(plan);
  return lie.retell(
    options.map(({ id, what }) => ({ what, to: receivers.filter((_, index) => hears[index] === id) })),
  );
}

/** Null if a receiver hears two versions, or one that is no option. */
function readHears(
  { versions }: WrittenLie,
  { receivers, options }: Pick<LiePlan, 'receivers' | 'options'>,
): Selection['hears'] | null {
  const hears = receivers.flatMap((replica): readonly OptionId[] => {
    const [heard, second] = versions.filter(({ to }) => to.includes(replica));
    if (heard === undefined) return ['silence'];
    const option = options.find(({ what }) => isSameData(what, heard.what));
    return option === undefined || second !== undefined ? [] : [option.id];
  });
  return hears.length === receivers.length ? hears : null;
}

function liarsOf({ requirements }: ToolAnswer): readonly ReplicaId[] {
  return [...new Set(requirements.flatMap(({ targets }) => targets.map(Number)))].sort((a, b) => a - b);
}
