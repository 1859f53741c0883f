/** What a learner does in a lesson: open a step, and run an answer to see what it leads to. */
import { runOf } from '../../../app/store/state/teaching.ts';
import type { Problem } from '../../../session/open/call.ts';
import type { LessonPlace } from '../../frame/ui/lesson-place.ts';
import { goTo, momentNow, openRun, type Stage } from '../../frame/ui/moment.ts';
import { noteOutcome } from '../../path/ui/lesson-progress.ts';
import { type Answered, answeredAt } from '../model/cues.ts';
import type { PlayedAnswer, PlayedStep, Shot } from '../model/played.ts';

export interface OpenStep extends Answered {
  readonly place: LessonPlace;
  readonly step: PlayedStep;
}

/** The number of an answer in an address. */
export function choiceOf({ step }: OpenStep, answer: PlayedAnswer | null | undefined): number | undefined {
  return answer ? step.answers.indexOf(answer) + 1 : undefined;
}

export function playedStep({ engine }: Stage, place: LessonPlace, step = place.step) {
  const { replicas, seed } = place.ref;
  return engine.lessonStep(place.outline.text, { replicas, seed }, step);
}

/** The run plays on from the step or the cue before. From anywhere else it jumps. */
export async function openStep(
  page: Stage,
  place: LessonPlace,
  from: OpenStep | null = null,
): Promise<OpenStep | Problem> {
  const step = await playedStep(page, place);
  if ('problem' in step) return step;
  const { chosen, ran } = answeredAt(step, place.presenting ? place.cue : { step: place.step });
  const { shot } = ran ?? step;
  const isOnward = from?.place.step === (ran === null ? place.step - 1 : place.step);
  const problem = await play(page, isOnward ? shot : { ...shot, from: shot.to });
  if (step.question === null || ran !== null) noteOutcome(place.ref, place.step, chosen?.isRight ?? null);
  return problem ?? { place, step, chosen, ran };
}

/** Without a choice, the learner sees the first right answer. */
export async function runStep(page: Stage, open: OpenStep): Promise<OpenStep | Problem> {
  const { place, step, chosen } = open;
  const ran = chosen ?? step.answers.find(({ isRight }) => isRight) ?? null;
  const problem = ran && (await play(page, ran.shot));
  noteOutcome(place.ref, place.step, chosen?.isRight ?? null);
  return problem ?? { ...open, ran };
}

export async function play(page: Stage, { session, from, to, viewer, card }: Shot): Promise<Problem | null> {
  if (card !== page.store.getState().card) page.store.setState({ card: null });
  const now = momentNow(page);
  const isThere = runOf(now.session) === runOf(session) && now.cursor === from;
  const problem = isThere ? null : await openRun(page, { kind: 'json', value: session }, from);
  // What one replica cannot know must not show on the way.
  if (problem === null && viewer !== null) await page.store.getState().actions.setLocalView(viewer);
  return problem ?? goTo(page, { session, cursor: to, viewer: viewer ?? undefined });
}
