/** What the seeds of a class do to a challenge, and the warnings that follow for its author. */
import { formatCount, groupDigits, joinWithAnd } from '../../../../core/text/names.ts';
import type { PlayerTurn } from './challenge-state.ts';

/** The tries of the search for one seed, unless the author asks for more. */
export const SEARCH_TRIES = 50;
/** Without a class list, this many invented ids are tried. */
export const SAMPLE_SIZE = 100;
export const MAX_SEEDS = 2_000;

export interface SeedTrial {
  /** The name or id that gives the seed. */
  readonly name: string;
  readonly seed: number;
  /** `idle`: doing nothing solves it. `mistake`: the challenge does not open with this seed. */
  readonly outcome: 'solved' | 'idle' | 'unsolved' | 'mistake';
  /** The presses that solve it. */
  readonly turns: readonly PlayerTurn[];
  /** The presses of the first solved seed solve this one too. */
  readonly isCopySolved: boolean;
  readonly problem?: string;
}

export interface SeedWarning {
  readonly kind: Exclude<SeedTrial['outcome'], 'solved'> | 'same for all';
  readonly text: string;
}

export const SAME_FOR_ALL =
  'The seed does not change the solution, so students can copy it. ' +
  'Let the seed choose whom to act on, such as the leader.';

/** The maximum number of students that a warning names. */
const MAX_NAMED = 3;

/** Students may type their name or their id, so both are tried. */
export function namesToTry(
  students: readonly { readonly name: string; readonly ids: readonly string[] }[],
): readonly string[] {
  return [...new Set(students.flatMap(({ name, ids }) => [...ids.slice(0, 1), name]))].filter(Boolean);
}

export function sampleNames(count = SAMPLE_SIZE): readonly string[] {
  return Array.from({ length: count }, (_, at) => `student ${at + 1}`);
}

/** The presses that the next seed is tried with; null until one seed is solved. */
export function turnsToCopy(trials: readonly SeedTrial[]): readonly PlayerTurn[] | null {
  return trials.find(({ outcome }) => outcome === 'solved')?.turns ?? null;
}

/** @param tries the budget of the search for each seed */
export function seedWarnings(trials: readonly SeedTrial[], tries: number): readonly SeedWarning[] {
  const warning = (kind: SeedWarning['kind'], words: (who: string, first: SeedTrial) => string) => {
    const all = trials.filter(({ outcome }) => outcome === kind);
    const names = all.slice(0, MAX_NAMED).map(({ name, seed }) => `“${name}” (seed ${seed})`);
    const more = all.length > MAX_NAMED ? [`${groupDigits(all.length - MAX_NAMED)} more`] : [];
    const who =
      `${groupDigits(all.length)} of ${formatCount(trials.length, 'seed')}: ` +
      `${joinWithAnd([...names, ...more])}`;
    return all[0] === undefined ? [] : [{ kind, text: words(who, all[0]) }];
  };
  const { copied, others } = countCopies(trials);
  return [
    ...warning('mistake', (who, { problem }) => `The challenge does not open with ${who}. It ${problem}.`),
    ...warning('idle', (who) => `Doing nothing solves ${who}.`),
    ...warning(
      'unsolved',
      (who) => `No solution was found in ${formatCount(tries, 'try', 'tries')} for ${who}.`,
    ),
    ...(others > 0 && copied === others ? [{ kind: 'same for all', text: SAME_FOR_ALL } as const] : []),
  ];
}

export function seedSummary(trials: readonly SeedTrial[]): string {
  const { copied, others } = countCopies(trials);
  const solved = trials.filter(({ outcome }) => outcome === 'solved').length;
  const found =
    `${groupDigits(solved)} of ${formatCount(trials.length, 'seed')} ` + `need moves and have a solution.`;
  if (others === 0) return found;
  return (
    `${found} The presses of the first also solve ` +
    `${groupDigits(copied)} of the other ${groupDigits(others)}.`
  );
}

function countCopies(trials: readonly SeedTrial[]): { readonly copied: number; readonly others: number } {
  const others = trials.filter(({ outcome }) => outcome === 'solved').slice(1);
  return { copied: others.filter(({ isCopySolved }) => isCopySolved).length, others: others.length };
}
