/** Turns the selection in an open choice into what the command `choose` carries. */
import type { Choice } from '../../core/kernel/choice.ts';
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import { limits } from '../../core/scenario/limits.ts';
import { type ChoiceAnswer, isSide } from '../frames/liar-choice.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Problem } from '../run/problem.ts';
import { createEditedOption, findChosen, findUnedited, type OpenChoice } from './open-choices.ts';

/** The selection of an open choice, with the changes of an answer. */
export function toChoice(
  run: PageRun,
  open: OpenChoice,
  answer?: Pick<ChoiceAnswer, 'hears' | 'edits' | 'editOf'>,
): Choice | Problem {
  const { edits, editOf } = answer ?? {};
  const plain = open.options.filter(({ id }) => id !== 'edited');
  const base = plain.find(({ id }) => id === editOf) ?? findUnedited(plain);
  const options = edits === undefined ? open.options : [...plain, createEditedOption(base?.version, edits)];
  const selected = open.receivers.map(({ replica, hears }) => ({
    replica,
    id: answer?.hears[replica] ?? hears,
  }));
  for (const { replica, id } of selected) {
    const option = options.find((candidate) => candidate.id === id);
    if (option === undefined)
      return { problem: `expected an option of this choice for R${replica}, found "${id}"` };
    if (option.cannot !== undefined) return { problem: option.cannot };
  }
  const hearersOf = (id: string): readonly ReplicaId[] =>
    selected.flatMap((receiver) => (receiver.id === id ? receiver.replica : []));
  const versions = options.flatMap(({ id, version }) => (version ? { to: hearersOf(id), ...version } : []));
  const nothing = hearersOf('silence');
  // The later request may have come in the instant in which the leader began to wait.
  const { putsOff, values: earlier = [] } = findChosen(run, open.spoken) ?? {};
  const values = putsOff ? earlier : listKeptValues(run, open, hearersOf('edited').length > 0);
  return {
    ...open.spoken.about,
    ...(putsOff && { putsOff }),
    versions: versions.filter(({ to }) => to.length > 0),
    ...(nothing.length > 0 && { nothing }),
    ...(values.length > 0 && { values }),
  };
}

/**
 * The values whose letters the answer could change, in the order of their letters. An edited version may
 * leave before the second value does. So may the second value, if the liar has named another one in between.
 * A version that leaves in a later instant could lose its letter to any other value.
 */
function listKeptValues({ recording }: PageRun, open: OpenChoice, isEdited: boolean): readonly Digest[] {
  const { values, index } = recording.log;
  const { event } = open.spoken;
  const offered = open.options.filter(isSide).flatMap(({ value }) => value ?? []);
  const isLate = (digest: Digest): boolean => {
    const named = values.names.find(digest);
    return named === undefined || index.timeOf(named.cursor - 1) > event.at;
  };
  const late = open.kind === 'proposal' ? offered.filter(isLate) : [];
  const sides = offered.flatMap((digest) => (!late.includes(digest) && values.names.find(digest)) || []);
  const numbers = sides.map(({ number }) => number);
  const start = index.instantStart(event.index);
  const between = values.names
    .recentAt(recording.length)
    .filter(({ cursor }) => cursor > start)
    .filter(({ number }) => Math.min(...numbers) < number && number < Math.max(...numbers));
  if (!isEdited && between.length === 0 && late.length === 0) return [];
  const named = [...sides, ...between].sort((one, other) => one.number - other.number);
  return [...named.map(({ digest }) => digest), ...late].slice(0, limits.maxLettersKept);
}
