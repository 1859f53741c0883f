/**
 * Measures the focus of played steps: which names of a caption it misses, and how much of the picture it
 * takes.
 */
import { readLesson } from '../../src/course/lessons/model/lesson.ts';
import type { PlayedStep, Shot } from '../../src/course/lessons/model/played.ts';

function shotsOf({ shot, answers }: PlayedStep): Shot[] {
  return [shot, ...answers.map((answer) => answer.shot)];
}

/**
 * "why-commit/3 VIEW-CHANGE" for each name that is not drawn, or not in focus although no line chooses it.
 */
export function gapsOf(id: string, text: string, played: readonly PlayedStep[]): string[] {
  const gaps = readLesson(text).steps.flatMap((step, index) => {
    const isWritten = [step, ...step.answers].some(({ focus }) => focus !== undefined);
    return shotsOf(played[index]).flatMap(({ focus }) =>
      (focus?.names ?? [])
        .filter(({ marks }) => !marks.some((key) => isWritten || focus.marks[key]))
        .map((name) => `${id}/${index + 1} ${name.text.replace(/(?<=[A-Z])s$/, '')}`),
    );
  });
  return [...new Set(gaps)];
}

/** For each caption that points at something: the share of its picture's marks that stand out. */
export function sharesOf(played: readonly PlayedStep[]): number[] {
  const shots = new Map(played.flatMap(shotsOf).map((shot) => [shot.caption.join(' '), shot]));
  return [...shots.values()].flatMap(({ focus }) => {
    const marks = Object.values(focus?.marks ?? {});
    return marks.length === 0 ? [] : marks.filter(Boolean).length / marks.length;
  });
}
