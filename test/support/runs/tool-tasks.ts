/**
 * Solves a lesson's task as a learner does, with clicks where they are enough and otherwise with a stroke.
 */
import { formatGestures } from '../../../src/features/course/lessons/model/gestures.ts';
import { makesAnswer } from '../../../src/features/course/lessons/service/tools/requirements.ts';

export function gesturesFor({ requirements }, { frame }): string {
  const links = requirements.filter(({ tool }) => tool === 'partition').flatMap(({ targets }) => targets);
  const clicks = requirements
    .filter(({ tool }) => tool !== 'partition')
    .map(({ tool, targets }) => ({ tool, target: targets.at(-1) }));
  const sides = frame.replicas
    .map(({ id }) =>
      links
        .map((link) => link.split('-'))
        .filter((ends) => ends.includes(`${id}`))
        .flat()
        .filter((end) => end !== `${id}`),
    )
    .sort((a, b) => a.length - b.length);
  const gestures = [...sides, [links.join('.')]]
    .map((targets) => [...clicks, ...targets.map((target) => ({ tool: 'partition', target }))])
    .find((candidate) => makesAnswer(candidate, requirements, frame));
  return [...new Set(formatGestures(gestures).split(','))].join(',');
}

const LYING_LINE = /^(make (?!.* honest$)|\S+ says |alter )|"do": "(behave|say|alter)"/;

/**
 * The answers of a task among which the learner would have to pick a lie by its text. A task without tools
 * may list one lie as a wrong answer, if it compares that with other kinds of faults.
 */
export function findWrittenLies(played, step, task): string[] {
  if (!played.question?.isTask || played.lie || played.race || played.hasDeliveries) return [];
  if (played.hasSizes || played.slider) return [];
  if (task === undefined) {
    const lies = step.answers.filter(({ run }) =>
      run.some(({ key, text }) => key === 'do' && LYING_LINE.test(text)),
    );
    const labels = lies.map(({ label }) => label.text);
    const isSolution = played.answers.some(({ isRight, text }) => isRight && labels.includes(text));
    return lies.length > 1 || isSolution ? labels : [];
  }
  // The page lists the answers if the same gestures make several of them.
  const lies = task.answers.filter(({ requirements }) => requirements.some(({ tool }) => tool === 'lie'));
  const gestures = lies.map((lie) => gesturesFor(lie, task).split(',').sort().join());
  return lies
    .filter((_, at) => gestures.indexOf(gestures[at]) !== gestures.lastIndexOf(gestures[at]))
    .map(({ answer }) => answer.text);
}
