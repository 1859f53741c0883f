/**
 * Measures the focus of played steps: which names of a caption it misses, and how much of the picture it
 * takes.
 */
import type { PlayedStep, Shot } from '../../src/features/course/lessons/model/played.ts';

export function shotsOf({ before, shot, answers, proof, after }: PlayedStep): Shot[] {
  return [...before, shot, ...answers.map((answer) => answer.shot), ...(proof?.lines ?? []), ...after];
}

/** "step 3: VIEW-CHANGE" for each name that is not drawn, or not in focus. */
export function gapsOf(played: readonly PlayedStep[]): string[] {
  const gaps = played.flatMap((step, index) =>
    shotsOf(step).flatMap(({ focus }) =>
      (focus?.names ?? [])
        .filter(({ marks }) => !marks.some((key) => focus.marks[key]))
        .map(({ text }) => `step ${index + 1}: ${text}`),
    ),
  );
  return [...new Set(gaps)];
}

/** For each caption that points at something: the share of its picture's marks that stand out. */
export function sharesOf(played: readonly PlayedStep[]): number[] {
  const shots = new Map(played.flatMap(shotsOf).map((shot) => [shot.caption, shot]));
  return [...shots.values()].flatMap(({ focus }) => {
    const marks = Object.values(focus?.marks ?? {});
    return marks.length === 0 ? [] : marks.filter(Boolean).length / marks.length;
  });
}
