/**
 * Finds a small case that still fails. It removes groups of items, then single items, then simplifies what is
 * left, and repeats while that helps. At the end it leaves out each item once more, with a trial of full
 * length, so the result is 1-minimal: no single item can be removed.
 */
import { ddmin, type Trials } from './ddmin.ts';

/** The shrink candidates of a case. Every simpler form must weigh less, so that the search ends. */
export interface Candidates<C, T> {
  items(of: C): readonly T[];
  withItems(of: C, items: readonly T[]): C;
  /** Groups items that belong together, such as a crash and its recovery. Keeps their order. */
  groups(items: readonly T[]): readonly (readonly T[])[];
  /** Places that can be simplified. Each lists its simpler forms, the largest step first. */
  places(of: C): readonly ((of: C) => readonly C[])[];
  weight(of: C): number;
}

/**
 * How long a trial may take. `short`: a simpler form must fail as early as before. `long`: a case with fewer
 * items may fail later. `full`: the final check that no item can be removed.
 */
export type TrialLength = 'short' | 'long' | 'full';

export interface TrialRequest<C> {
  readonly candidate: C;
  readonly trialLength: TrialLength;
}

/** Yields cases to try and receives `true` when a case still fails. */
export type TrialGenerator<C> = Generator<TrialRequest<C>, C, boolean>;

/** The case `start` must fail. */
export function* minimise<C, T>(start: C, candidates: Candidates<C, T>): TrialGenerator<C> {
  let current = start;
  for (;;) {
    const before = current;
    current = yield* fewestItems(current, candidates);
    current = yield* simplest(current, candidates);
    if (current === before) current = yield* confirmMinimal(current, candidates);
    if (current === before) return current;
  }
}

function* fewestItems<C, T>(start: C, candidates: Candidates<C, T>): TrialGenerator<C> {
  const groups = candidates.groups(candidates.items(start));
  const inGroups = yield* reduceCase(start, candidates, ddmin(groups), (some) => some.flat());
  return yield* reduceCase(inGroups, candidates, ddmin(candidates.items(inGroups)), (some) => some);
}

/** Turns the trials of a ddmin over parts of a case into trials of whole cases. Items keep their order. */
function* reduceCase<C, T, P>(
  start: C,
  candidates: Candidates<C, T>,
  trials: Trials<P>,
  itemsOf: (parts: readonly P[]) => readonly T[],
): TrialGenerator<C> {
  const items = candidates.items(start);
  const only = (parts: readonly P[]): C => {
    const chosen = new Set(itemsOf(parts));
    return chosen.size === items.length
      ? start
      : candidates.withItems(
          start,
          items.filter((item) => chosen.has(item)),
        );
  };
  for (let trial = trials.next(); ;) {
    if (trial.done === true) return only(trial.value);
    trial = trials.next(yield { candidate: only(trial.value), trialLength: 'long' });
  }
}

/** Simplifies each place as far as possible, and repeats until no place changes. */
function* simplest<C, T>(start: C, candidates: Candidates<C, T>): TrialGenerator<C> {
  let current = start;
  for (;;) {
    const before = current;
    for (const place of candidates.places(before)) {
      for (let next: C | null = current; next !== null;) {
        current = next;
        next = yield* firstSimpler(current, place, candidates);
      }
    }
    if (current === before) return current;
  }
}

function* firstSimpler<C, T>(
  current: C,
  place: (of: C) => readonly C[],
  { weight }: Candidates<C, T>,
): Generator<TrialRequest<C>, C | null, boolean> {
  const max = weight(current);
  for (const candidate of place(current)) {
    if (weight(candidate) < max && (yield { candidate, trialLength: 'short' })) return candidate;
  }
  return null;
}

/** Leaves out each item once, with a trial of full length. Returns the first case that still fails. */
function* confirmMinimal<C, T>(current: C, candidates: Candidates<C, T>): TrialGenerator<C> {
  const items = candidates.items(current);
  for (const left of items) {
    const candidate = candidates.withItems(
      current,
      items.filter((item) => item !== left),
    );
    if (yield { candidate, trialLength: 'full' }) return candidate;
  }
  return current;
}
