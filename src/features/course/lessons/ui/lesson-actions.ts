/** Opens the cue of a lesson's address: plays its part of the run, and notes the learner's progress. */

import type { PageServices } from '../../../../app/store/hooks/use-store.ts';
import { isSameData } from '../../../../core/kernel/crypto/canonical.ts';
import type { Problem } from '../../../../session/open/call.ts';
import { type LessonPlace, parseLessonPlace, replacePlace, stepId } from '../../frame/ui/lesson-place.ts';
import { noteOutcome, notePlayed } from '../../path/ui/lesson-progress.ts';
import { type Clip, END, getClipPlayer } from '../../picture/ui/clip-player.ts';
import { type Delivery, formatDeliveries, parseDeliveries } from '../model/accounts.ts';
import {
  type AnswerState,
  answeredAt,
  beatAt,
  cueAfter,
  mainBeat,
  proofLineAt,
  shotAt,
  startOfBeat,
  unexpectedAnswer,
} from '../model/cues.ts';
import type { PlayedAnswer, PlayedStep, Shot } from '../model/played.ts';
import { lessonCalls } from './calls.ts';
import { givenAnswer, hasTried, rememberAnswer } from './given-answers.ts';

export interface OpenStep extends AnswerState {
  readonly place: LessonPlace;
  readonly step: PlayedStep;
  /** The steps of the lesson up to this one. */
  readonly steps: readonly PlayedStep[];
  /** Counted from 1. */
  readonly beat: number;
  /** The line of its proof, counted from 1; 0 for none. */
  readonly line: number;
  readonly clip: Clip;
}

/** The run that leads to a question hurries more, because the learner waits for its end. In ms. */
const BEFORE_QUESTION_MS = 5000;
const SET_UP_MS = 3000;

/** The page describes an action that the file does not foresee, and does so in English. */
export function answerLanguage({ place, step }: OpenStep, answer: PlayedAnswer | null): string {
  return (answer && answer !== unexpectedAnswer(step) && place.outline.language) || 'en';
}

/** The number of an answer in an address. */
export function answerNumber(
  { step }: OpenStep,
  answer: PlayedAnswer | null | undefined,
): number | undefined {
  return answer && answer.number === undefined ? step.answers.indexOf(answer) + 1 : undefined;
}

export function playedStep({ engine }: PageServices, place: LessonPlace, step = place.step, did?: string) {
  const { replicas, seed } = place.ref;
  return lessonCalls(engine).lessonStep(place.outline.text, { replicas, seed }, step, did);
}

/** The steps up to the current one. The engine is asked only for those that are not known yet. */
export async function playedSteps(
  page: PageServices,
  place: LessonPlace,
  known: readonly PlayedStep[] = [],
): Promise<Pick<OpenStep, 'step' | 'steps'> | Problem> {
  const step = await attemptedStep(page, place, place.step, place.cue.did, known[place.step - 1]);
  if ('problem' in step) return step;
  const earlier = await Promise.all(
    Array.from(
      { length: place.step - 1 },
      (_, at) => known[at] ?? attemptedStep(page, place, at + 1, givenAnswer(place, at + 1)?.did),
    ),
  );
  return { step, steps: [...earlier.flatMap((other) => ('problem' in other ? [] : other)), step] };
}

/** The step with the learner's attempt. If an address names an impossible one, the task opens untouched. */
async function attemptedStep(
  page: PageServices,
  place: LessonPlace,
  step: number,
  did: string | undefined,
  known?: PlayedStep,
): Promise<PlayedStep | Problem> {
  const attempted = did && (await playedStep(page, place, step, did));
  if (attempted && !('problem' in attempted)) return attempted;
  return known && !known.attempt ? known : playedStep(page, place, step);
}

/** True while the question is shown and no answer has run. */
export function isAsking({ step, beat, ran }: Pick<OpenStep, 'step' | 'beat' | 'ran'>): boolean {
  return step.question !== null && beat === mainBeat(step) && ran === null;
}

/** The deliveries go into the address, so Undo, Back and a reload need no state of their own. */
export function changeDeliveries(
  { place, beat }: OpenStep,
  edit: (made: readonly Delivery[]) => readonly Delivery[],
): void {
  // After a quick second press, the address is ahead of the screen.
  const current = parseLessonPlace(location.hash);
  if ('problem' in current || current.step !== place.step) return;
  const did = formatDeliveries(edit(parseDeliveries(current.cue.did ?? '')));
  replacePlace(place, { ...startOfBeat(place.step, beat), did: did || undefined });
}

let lastGesture: Promise<void> = Promise.resolve();

/** A quick second click arrives before the first is on the screen, so a task's clicks form a queue. */
export function enqueueGesture(apply: () => Promise<void> | void): Promise<void> {
  lastGesture = lastGesture.then(apply, apply);
  return lastGesture;
}

/** Runs the learner's attempt with all its gestures, also those that are not on the screen yet. */
export function runAttempt({ place }: OpenStep, runShown: () => void): void {
  void enqueueGesture(() => {
    const current = parseLessonPlace(location.hash);
    if ('problem' in current || current.step !== place.step) return;
    if (current.cue.did === place.cue.did) runShown();
    else if (current.cue.choice !== undefined) replacePlace(place, { ...current.cue, ran: true });
  });
}

/** The cue plays. If the learner comes back to it, it shows its end. */
export async function openStep(
  page: PageServices,
  place: LessonPlace,
  from: OpenStep | null = null,
): Promise<OpenStep | Problem> {
  const isSameLesson =
    from?.place.outline.text === place.outline.text && isSameData(from.place.ref, place.ref);
  const played = await playedSteps(page, place, isSameLesson ? from.steps : []);
  if ('problem' in played) return played;
  const [{ step }, { cue }] = [played, place];
  const reached = {
    ...played,
    place,
    beat: beatAt(step, cue),
    line: proofLineAt(step, cue),
    ...answeredAt(step, cue),
  };
  const preview = isAsking(reached) ? (reached.chosen?.preview ?? step.attempt?.shot) : undefined;
  const shot = preview ?? shotAt(step, cue);
  const isSetUp = shot.startsRun && reached.ran === null;
  const clip = isSetUp ? hurried(shot) : isAsking(reached) ? { ...shot, maxMs: BEFORE_QUESTION_MS } : shot;
  const open = { ...reached, clip };
  noteProgress(open);
  const player = getClipPlayer(page);
  // A choice, or the start of presenting, changes only the address.
  const isShown = from?.clip === player.state.getState().clip && from.place.step === place.step;
  if (isShown && isSameData(from.clip, clip)) return { ...open, clip: from.clip };
  // A reload shows the result at once. With reduced motion, nothing plays before the first press.
  const showsEnd = isSameLesson ? isBack(open, from) : player.showsStills || open.ran !== null;
  const followsSlider = sliderShot(open) !== undefined;
  // Words about a card are not about the run that leads to its message.
  const skipsSetUp = isSetUp && shot.card !== null;
  return (
    (await (showsEnd || followsSlider || skipsSetUp ? player.open(clip, END) : player.start(clip))) ?? open
  );
}

/** The result of the number on a task's slider, which the picture shows at once. */
export function sliderShot({ step, beat }: OpenStep): Shot | undefined {
  return step.slider && beat === mainBeat(step) ? step.attempt?.shot : undefined;
}

/** A new scenario hurries through its set-up, and slows down only for its last two highlights. */
function hurried(shot: Shot): Clip {
  return { ...shot, maxMs: SET_UP_MS, highlights: shot.highlights.toSorted((a, b) => a - b).slice(-2) };
}

/** While an answer runs, the caption of its question stays until the answer is marked. */
export function currentShot(open: OpenStep, isMarked: boolean): Shot {
  const { place, step, line, ran } = open;
  const argued = step.proof?.lines[line - 1];
  // The caption of a proof stays, and the names of a line are not in it.
  if (argued)
    return { ...argued, caption: step.shot.caption, focus: argued.focus && { ...argued.focus, names: [] } };
  if (ran === null) return sliderShot(open) ?? shotAt(step, place.cue);
  if (isMarked) return ran.shot;
  // The picture already has the details that the answer needs, but points at nothing.
  const focus = ran.shot.focus && { ...ran.shot.focus, cursor: -1, names: [], words: '' };
  // A table of votes would tell the result at once.
  const { show } = ran.shot.show.includes('votes') ? step.shot : ran.shot;
  return { ...ran.shot, caption: step.shot.caption, show, focus };
}

/**
 * A step counts once its question has run, and one without a question at its last cue. A failed task stays
 * open, because the next step builds on it. It counts as wrong once the learner has seen the solution.
 */
function noteProgress({ place, step, chosen, ran }: OpenStep): void {
  const isTask = step.question?.isTask === true;
  const withoutAnswer = isTask && hasTried(place) ? false : null;
  if (ran !== null) rememberAnswer(place);
  if (isTask && ran?.isRight === false) {
    notePlayed(place.ref);
    return;
  }
  const isDone = step.question === null ? cueAfter(step, place.cue, place.step) === null : ran !== null;
  if (isDone) noteOutcome(place.ref, stepId(place, place.step), chosen?.isRight ?? withoutAnswer);
}

/** In a beat, the question comes first, then the learner's answer, and then the lesson's own. */
function isBack(to: OpenStep, from: OpenStep): boolean {
  const rank = ({ line, chosen, ran }: OpenStep) => (ran === null ? line : chosen === null ? 2 : 1);
  const moment = ({ step }: OpenStep) => step.race?.decisions.length ?? 0;
  const inBeat = rank(to) - rank(from) || moment(to) - moment(from);
  return (to.place.step - from.place.step || to.beat - from.beat || inBeat) <= 0;
}
