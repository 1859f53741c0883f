/**
 * Upgrades progress in the lessons to today's steps. The old storage keys are read each time and never
 * written, because an older copy of the page on the same host may still use them.
 */
import { releasedSteps } from './released-steps.ts';

/** By lesson, and then by the id of the step. */
type Outcomes<Outcome> = Readonly<Record<string, Readonly<Record<string, Outcome>>>>;

interface Heading {
  readonly id: string;
  readonly stepCount: number;
}

/** Progress as a release stored it. */
export interface EarlierProgress<Outcome> {
  readonly lessons: Outcomes<Outcome>;
  /** The editions in which the work was done, in their order. */
  readonly editions: readonly number[];
}

/** What the releases stored, each with the last edition that wrote it. */
const OLD_KEYS = [
  { key: 'quorumscope.lessons.1', edition: 2 },
  { key: 'quorumscope.lessons.2', edition: 3 },
  { key: 'quorumscope.lessons.3', edition: 6 },
  { key: 'quorumscope.lessons.4', edition: 7 },
  { key: 'quorumscope.lessons.5', edition: 8 },
];

/** The third release was the first to export progress, and wrote no edition into the file. */
export const UNNAMED_FILE_EDITION = 3;

/** How many steps the lessons had in the first two releases. */
const FIRST_RELEASE_STEPS = new Map([
  ['one-decision', 7],
  ['primary-dies', 6],
  ['wrong-balance', 7],
]);

export function readOldKeys<Outcome>(
  read: (key: string) => Outcomes<Outcome>,
): readonly EarlierProgress<Outcome>[] {
  return OLD_KEYS.map(({ key, edition }) => ({ lessons: read(key), editions: [edition] }));
}

/** A lesson that was finished in a release stays finished: the steps that it has gained count as seen. */
export function upgradeProgress<Outcome>(
  { lessons, editions }: EarlierProgress<Outcome>,
  headings: readonly Heading[],
): Outcomes<Outcome | 'seen'> {
  let upgraded: Outcomes<Outcome | 'seen'> = lessons;
  for (const edition of editions) upgraded = keepFinished(upgraded, edition, headings);
  return upgraded;
}

function keepFinished<Outcome>(
  stored: Outcomes<Outcome>,
  edition: number,
  headings: readonly Heading[],
): Outcomes<Outcome | 'seen'> {
  const lessons = Object.entries(stored).map(([key, outcomes]) => {
    const [id = ''] = key.split('?');
    const stepCount = headings.find((lesson) => lesson.id === id)?.stepCount ?? 0;
    const ids = Array.from({ length: stepCount }, (_, at) => at + 1);
    const stepsThen = releasedSteps(id, edition);
    const countThen = edition < 3 ? FIRST_RELEASE_STEPS.get(id) : stepsThen?.length;
    const pathThen = ids.slice(0, countThen).filter((step) => stepsThen?.[step - 1] !== '-');
    const isFinished = pathThen.every((step) => outcomes[step]);
    const seen = isFinished ? Object.fromEntries(ids.map((step) => [step, 'seen'])) : {};
    return [key, { ...seen, ...outcomes }];
  });
  return Object.fromEntries(lessons);
}

/** The ids of the steps on the path that this lesson had at the time. Undefined if it has today's steps. */
export function earlierPath(
  { editions }: EarlierProgress<unknown>,
  id: string,
): readonly number[] | undefined {
  const steps = releasedSteps(id, Math.max(...editions));
  return steps === undefined ? undefined : [...steps].flatMap((step, at) => (step === '-' ? [] : at + 1));
}
