/** Chooses the words and lines of a step from which the focus of its captions follows. */
import type { StepFocus } from '../../../../session/frames/step-focus.ts';
import type { Line } from '../../../script/model/lines.ts';
import type { Scene } from '../../../script/service/scene.ts';
import type { Answer, Step } from '../../model/lesson.ts';
import type { PlayedStep, Shot } from '../../model/played.ts';
import { focusOf } from './focus.ts';
import { hasRing } from './marks.ts';

type Told = Omit<Shot, 'focus'>;

/** Before a question it reads no claim and no `explain:`, because they may hold the answer. */
export function stepFocus(
  step: Step,
  scene: Scene,
  shot: Told,
  question: PlayedStep['question'],
): Promise<StepFocus | null> {
  return focusOf(drawn(scene, shot), {
    caption: shot.caption.join(' '),
    question: question?.text,
    context: wordsOf(step),
    claims: question === null ? claimsOf(step.say, step.scene) : [],
    line: step.focus,
    from: scene.opened ?? shot.from,
  });
}

export function answerFocus(step: Step, answer: Answer, end: Scene, shot: Told): Promise<StepFocus | null> {
  return focusOf(drawn(end, shot), {
    caption: shot.caption.join(' '),
    context: wordsOf(step),
    claims: claimsOf(answer.explain, answer.run),
    line: answer.focus,
    from: shot.from,
  });
}

/** A card takes the place of what stands beside the ring. */
function drawn(scene: Scene, { show, card }: Told): Scene {
  return { ...scene, show: card !== null && hasRing(show) ? 'ring' : show };
}

/** All that the learner can read before an answer. */
function wordsOf({ section, say, question, answers }: Step): string {
  const notes = section.lines.filter(({ key }) => key === 'note');
  return [say, question, ...notes, ...answers.map(({ label }) => label)].map((line) => line?.text).join(' ');
}

/** The blanks of a caption, the last `until:` before it, and the checks of that moment. */
function claimsOf(caption: Line, run: readonly Line[]): string[] {
  const last = Math.max(
    0,
    run.findLastIndex(({ key }) => key === 'until'),
  );
  const claims = run.slice(last).filter(({ key }) => key === 'until' || key === 'check');
  return [...(caption.text.match(/\{[^{}]*\}/g) ?? []), ...claims.map(({ text }) => text)];
}
