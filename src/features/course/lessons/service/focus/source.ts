/** Chooses the words and lines of a step from which the focus of its captions follows. */
import type { StepFocus } from '../../../../../session/frames/step-focus.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import type { ScriptState } from '../../../script/service/script-state.ts';
import type { Beat, LessonStep, Passage } from '../../model/lesson.ts';
import type { PlayedStep, Shot } from '../../model/played.ts';
import { computeFocus } from './focus.ts';
import { hasRing } from './marks.ts';

type UnfocusedShot = Omit<Shot, 'focus'>;

/** Before a question it reads no claim and no `explain:`, because they may hold the answer. */
export function stepFocus(
  step: LessonStep,
  scene: ScriptState,
  shot: UnfocusedShot,
  question: PlayedStep['question'],
  answers: PlayedStep['answers'],
  rightEnd: ScriptState | undefined,
): Promise<StepFocus | null> {
  const places = answers.flatMap(({ mark }) => mark ?? []);
  return computeFocus(asDrawn(scene), {
    caption: shot.caption,
    // The names in the question would light the place that it asks for.
    question: places.length > 0 ? undefined : question?.text,
    places,
    context: visibleText(step),
    claims: question === null ? collectClaims(step.say, step.scene) : [],
    line: step.focus,
    details: step.details,
    point: shot.point,
    slot: shot.slot,
    from: scene.opened ?? shot.from,
    later: rightEnd?.opened === null ? rightEnd : undefined,
  });
}

/** The focus of a beat that has no question. */
export function beatFocus(beat: Beat, scene: ScriptState, shot: UnfocusedShot): Promise<StepFocus | null> {
  return computeFocus(asDrawn(scene), {
    caption: shot.caption,
    context: `${beat.say.text} ${shot.note ?? ''}`,
    claims: collectClaims(beat.say, beat.scene),
    line: beat.focus,
    details: beat.details,
    point: shot.point,
    slot: shot.slot,
    from: shot.from,
  });
}

/** A line of a proof must point at something, even if that is a detail which would be left out. */
export async function passageFocus(
  step: LessonStep,
  passage: Passage,
  end: ScriptState,
  shot: UnfocusedShot,
): Promise<StepFocus | null> {
  const source = {
    caption: shot.caption,
    context: visibleText(step),
    claims: collectClaims(passage.explain, passage.run),
    line: passage.focus,
    details: passage.details,
    point: shot.point,
    slot: shot.slot,
    from: shot.from,
  };
  const focus = await computeFocus(asDrawn(end), source);
  const isEmpty = step.proof && !focus?.words && !shot.point;
  return isEmpty ? computeFocus(asDrawn(end), { ...source, showsAll: true }) : focus;
}

/** A card takes the place of the ring, or of what stands beside it. */
export function asDrawn(scene: ScriptState): ScriptState {
  const { show, card } = scene;
  if (card?.withBoard) return { ...scene, show: 'board' };
  return card && hasRing(show) ? { ...scene, show: 'ring' } : scene;
}

/** All that the learner can read before an answer. All lines of a proof keep the same details. */
function visibleText({ note, say, question, answers, proof }: LessonStep): string {
  const offered = answers.flatMap(({ label, at }) => [label, at]);
  const argued = proof?.lines.flatMap(({ explain, focus }) => [explain, focus]) ?? [];
  return [say, question, note, ...offered, ...argued].map((line) => line?.text).join(' ');
}

/** The blanks of a caption, the last `until:` before it, and the checks of that moment. */
function collectClaims(caption: ScriptLine, run: readonly ScriptLine[]): string[] {
  const last = Math.max(
    0,
    run.findLastIndex(({ key }) => key === 'until'),
  );
  const claims = run.slice(last).filter(({ key }) => key === 'until' || key === 'check');
  return [...(caption.text.match(/\{[^{}]*\}/g) ?? []), ...claims.map(({ text }) => text)];
}
