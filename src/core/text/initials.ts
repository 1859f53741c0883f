/** The labels of replicas where a name does not fit, as on a seat. No two replicas get the same one. */
import type { DisplayNames, ReplicaId } from '../kernel/ids.ts';
import { getOrInsert } from '../kernel/maps/remembered.ts';

type Names = NonNullable<DisplayNames['replicas']>;

interface Spelling {
  readonly id: ReplicaId;
  readonly letters: readonly string[];
  readonly first: string;
  /** The first letter of the last word. */
  readonly last: string;
  /** The digits at the end. */
  readonly number: string;
}

/** No run has more replicas, but a file may list more names. */
const MAX_NAMES = 128;

/** A replica takes the first form that is not empty, and that it shares with nobody. */
const FORMS: readonly ((name: Spelling, all: readonly Spelling[]) => string)[] = [
  ({ number, first, id }) => number || first || String(id),
  ({ number, first }) => number && first + number,
  (name, all) => name.first + findDistinctLetter(name, all),
  ({ last, number }) => last + number,
  ({ first, id }) => first + id,
];

const labelsByNames = new WeakMap<Names, ReadonlyMap<ReplicaId, string>>();

/** "3" for S3, "P" for Paris, "Pa" if there is also Prague, and "u1" for us-east-1 beside eu-west-1. */
export function replicaInitial(replica: ReplicaId, names: DisplayNames | undefined): string {
  if (names?.replicas === undefined) return String(replica);
  const labels = getOrInsert(labelsByNames, names.replicas, chooseLabels);
  const taken = [...labels.values()];
  const free = [`${replica}`, `R${replica}`].find((label) => !taken.includes(label));
  return labels.get(replica) ?? free ?? `#${replica}`;
}

function chooseLabels(names: Names): ReadonlyMap<ReplicaId, string> {
  const all = Object.entries(names).slice(0, MAX_NAMES).map(spell);
  const labels = new Map<ReplicaId, string>();
  for (const form of FORMS) {
    const candidates = all
      .filter(({ id }) => !labels.has(id))
      .map((name) => ({ id: name.id, label: form(name, all) }));
    const claimed = [...labels.values(), ...candidates.map(({ label }) => label)];
    for (const { id, label } of candidates)
      if (label !== '' && claimed.indexOf(label) === claimed.lastIndexOf(label)) labels.set(id, label);
  }
  return labels;
}

function spell([id, name]: readonly [string, string]): Spelling {
  const letters = name.match(/\p{L}/gu) ?? [];
  const wordStarts = name.match(/(?<![\p{L}\p{M}])\p{L}/gu) ?? [];
  return {
    id: Number(id),
    letters,
    first: letters[0] ?? '',
    last: wordStarts.at(-1) ?? '',
    number: name.match(/\d{1,3}$/)?.[0] ?? '',
  };
}

function findDistinctLetter({ id, first, letters }: Spelling, all: readonly Spelling[]): string {
  const rivals = all.filter((other) => other.id !== id && other.first === first);
  return letters.find((letter, at) => rivals.every((rival) => rival.letters[at] !== letter)) ?? '';
}
