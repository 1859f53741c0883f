/** Scores the ways to answer without reading, on the answers as the student sees them. */
import type { PlayedAnswer, PlayedStep } from '../../src/features/course/lessons/model/played.ts';

type Shown = readonly Pick<PlayedAnswer, 'text' | 'isRight'>[];

const ofLength = (extreme: typeof Math.max) => (answers: Shown) =>
  answers.filter(({ text }) => text.length === extreme(...answers.map((other) => other.text.length)));

/** Each gives the answers among which it draws one. */
const STRATEGIES: Record<string, (answers: Shown) => Shown> = {
  first: (answers) => answers.slice(0, 1),
  second: (answers) => answers.slice(1, 2),
  last: (answers) => answers.slice(-1),
  longest: ofLength(Math.max),
  shortest: ofLength(Math.min),
};

const shareRight = (answers: Shown) => answers.filter(({ isRight }) => isRight).length / answers.length;

/** A question that asks for a number offers nothing to choose from. */
export function shownChoices(steps: readonly PlayedStep[]): Shown[] {
  return steps
    .filter(({ answers }) => answers.length > 1)
    .map(({ answers, order }) =>
      order.map((at) => ({ text: answers[at].text, isRight: answers[at].isRight })),
    );
}

/** By strategy, in points of 100. */
export function pointsAboveChance(questions: readonly Shown[]): Record<string, number> {
  const points = Object.entries(STRATEGIES).map(([name, choose]) => {
    const gain = questions.reduce((sum, all) => sum + shareRight(choose(all)) - shareRight(all), 0);
    return [name, Math.round((1000 * gain) / questions.length) / 10];
  });
  return Object.fromEntries(points);
}

/** The lengths of the answers, with the right ones in brackets: "31 [48] 29". */
export function formatLengths(answers: Shown): string {
  return answers.map(({ text, isRight }) => (isRight ? `[${text.length}]` : text.length)).join(' ');
}
