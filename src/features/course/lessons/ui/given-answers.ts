/** Remembers the learner's latest answer to each question while the tab is open, so that Back can show it. */
import { readJson, tabStorage, tryWrite } from '../../../../app/store/state/web-storage.ts';
import { type LessonPlace, stepId } from '../../frame/ui/lesson-place.ts';
import type { Cue } from '../../path/model/path.ts';
import { progressOf } from '../../path/ui/lesson-progress.ts';
import { figureNameOf } from '../../script/model/figures/names.ts';
import {
  answeredAt,
  beatsOf,
  cueBefore,
  isSameShot,
  mainBeat,
  startOfBeat,
  withMove,
} from '../model/cues.ts';
import type { PlayedStep, Shot } from '../model/played.ts';

export function rememberAnswer(place: LessonPlace): void {
  const [key, answer] = [keyOf(place, place.step), [place.cue.choice, place.cue.guess, place.cue.did]];
  tryWrite(() => tabStorage.setItem(key, JSON.stringify(answer)));
}

/** True if the latest run of the open step was the learner's own answer, and not the lesson's. */
export function hasTried(place: LessonPlace): boolean {
  const stored = readJson(keyOf(place, place.step), tabStorage);
  return Array.isArray(stored) && stored.some((part) => part !== null);
}

/** The cue that shows the result of this step's question; null if the learner has not run it. */
export function givenAnswer(place: LessonPlace, step: number): Cue | null {
  const key = keyOf(place, step);
  const stored = readJson(key, tabStorage);
  // On a course site, the tab may still hold the answers of another student.
  if (!progressOf(place.ref)[stepId(place, step)]) return null;
  if (!Array.isArray(stored)) return null;
  const [choice, guess] = stored.map((value) => (typeof value === 'number' ? value : undefined));
  return { step, choice, guess, did: typeof stored[2] === 'string' ? stored[2] : undefined, ran: true };
}

/** Where Back leads. Outside a lecture, it does not reveal an answer that the learner has not seen. */
export function backCue(place: LessonPlace, steps: readonly PlayedStep[]): Cue | null {
  const cue = cueBefore(steps, place.cue);
  const played = cue && steps[cue.step - 1];
  if (!played) return cue;
  if (cue.step !== place.step && place.outline.steps[place.step - 1]?.isReplaced) return null;
  if (wasSkipped(place, played, cue.step)) return startOfBeat(cue.step, mainBeat(played));
  if (cue.choice || cue.did) return cue;
  const given = givenAnswer(place, cue.step);
  if (!cue.ran) return given && cue.step < place.step ? withMove(played, cue, given) : cue;
  return given ?? (place.presenting ? cue : startOfBeat(cue.step, mainBeat(played)));
}

/** The paragraphs of a step up to a beat. An explanation is among them only if the learner has seen it. */
export function toldShots(
  place: LessonPlace,
  played: PlayedStep,
  step: number,
  beat = Infinity,
): readonly Shot[] {
  const last = wasSkipped(place, played, step) ? mainBeat(played) : beat;
  const isCurrent = step === place.step;
  const given =
    isCurrent && place.cue.choice ? { ...place.cue, beat: undefined, ran: true } : givenAnswer(place, step);
  const beats = beatsOf(played, isCurrent ? place.cue : given).slice(0, last);
  if (last <= mainBeat(played)) return beats;
  // A written answer must not take the place of the learner's own move.
  const explained = given && (!given.did || played.attempt) && answeredAt(played, given).ran?.shot;
  return beats.toSpliced(mainBeat(played), 0, ...(explained ? [explained] : (played.proof?.lines ?? [])));
}

/** The task whose written solution the current beat goes on from, if the learner has made another move. */
export function findReplacedTask(
  place: LessonPlace,
  steps: readonly PlayedStep[],
  beat: number,
): PlayedStep | undefined {
  const current = steps.at(-1);
  if (current === undefined || beatsOf(current)[beat - 1]?.startsRun) return undefined;
  if (beat === mainBeat(current) + 1)
    return current.answers[(place.cue.choice ?? 0) - 1]?.after === null ? current : undefined;
  const position = steps.slice(0, -1).findLastIndex(({ isOptional }) => !isOptional) + 1;
  const task = steps[position - 1];
  if (beat > 1 || !task?.question?.isTask || figureNameOf(task.shot.show) !== null) return undefined;
  if (task.after.some(({ startsRun }) => startsRun)) return undefined;
  const chosen = task.answers[(givenAnswer(place, position)?.choice ?? 0) - 1];
  const solution = task.answers.find(({ isRight }) => isRight);
  if (!chosen || !solution || isSameShot(chosen.shot, solution.shot)) return undefined;
  return chosen.text !== task.solution && chosen.after !== null ? task : undefined;
}

/** True for an earlier question that the learner has never run. The beats after it would tell its answer. */
function wasSkipped(place: LessonPlace, { question }: PlayedStep, step: number): boolean {
  return (
    question !== null && step < place.step && !place.presenting && !progressOf(place.ref)[stepId(place, step)]
  );
}

function keyOf(place: LessonPlace, step: number): string {
  const { lesson, replicas, seed } = place.ref;
  return ['quorumscope.answer', lesson, replicas, seed, stepId(place, step)].join('.');
}
