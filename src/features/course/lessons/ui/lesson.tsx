/** A lesson. Its steps are told in beats. At a question the learner predicts or acts, and sees the result. */

import { Play } from 'lucide-react';
import { type ReactNode, useMemo, useRef } from 'react';
import type { PicturePart } from '../../../../app/store/hooks/use-description.ts';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { lazyPart } from '../../../../app/widgets/lazy-part.tsx';
import { LIVE_TEXT } from '../../../../app/widgets/live-text.ts';
import { useNamed } from '../../../../app/widgets/names.ts';
import { NotOpen, type Press } from '../../frame/ui/frame.tsx';
import { LessonFrame } from '../../frame/ui/lesson-frame.tsx';
import { type LessonPlace, lastButton, replacePlace } from '../../frame/ui/lesson-place.ts';
import type { Cue } from '../../path/model/path.ts';
import { firstPosition } from '../../path/model/step-path.ts';
import { wasRevised } from '../../path/ui/lesson-progress.ts';
import { getClipPlayer } from '../../picture/ui/clip-player.ts';
import { withSetting } from '../../script/model/figures/names.ts';
import {
  answeredAt,
  beatsOf,
  cueOnPathAfter,
  keepsDock,
  keepsRoomForPoint,
  startOfBeat,
} from '../model/cues.ts';
import type { PlayedAnswer } from '../model/played.ts';
import { formatNextMoment, type OfferedRace, PUBLISH } from '../model/race.ts';
import { backCue } from './given-answers.ts';
import {
  answerNumber,
  changeDeliveries,
  currentShot,
  isAsking,
  type OpenStep,
  runAttempt,
} from './lesson-actions.ts';
import { Question } from './question.tsx';
import { StepPicture } from './step-picture.tsx';
import { StepText } from './step-text.tsx';
import { useSlider } from './tools/use-slider.ts';
import { useReading } from './use-reading.ts';
import { useStep } from './use-step.ts';

interface LessonProps {
  readonly place: LessonPlace;
  /** Stands beside the button Present. */
  readonly tool: ReactNode;
}

const SizesPicture = lazyPart(
  () => import('./sizes-picture.tsx'),
  'SizesPicture',
  <div className="picture" aria-busy />,
);

const TaskSlider = lazyPart(() => import('./tools/task-slider.tsx'), 'TaskSlider', <div aria-busy />);

export function Lesson({ place, tool }: LessonProps) {
  const page = usePage();
  const named = useNamed();
  const { state, problem, busy, isMarked, isOpening } = useStep(place);
  const numberForm = useRef<HTMLFormElement>(null);
  const reading = useReading(state, isMarked);
  const [position, setPosition] = useSlider(state, isOpening);
  // Opening a step can count as progress, so this is read before it opens.
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is read again at each step.
  const isRevised = useMemo(() => wasRevised(place.outline), [place.outline.id, place.step]);
  if (state === null) return <NotOpen navPage="learn" what="lesson" problem={problem} />;
  const { step, chosen, ran } = state;
  const shot = currentShot(state, isMarked);
  // A press counts only for the cue that is on the screen.
  const go = (cue: Cue): void => void (isOpening || replacePlace(place, cue));
  const choose = (answer: PlayedAnswer | undefined): void =>
    answer && go({ step: place.step, choice: answerNumber(state, answer) });
  const forwards = (cue: Cue): void => (numberForm.current ? numberForm.current.requestSubmit() : go(cue));
  const main: Press =
    ran !== null && !isMarked
      ? { label: 'Show the result', act: () => void getClipPlayer(page).finish() }
      : mainButton(isOpening ? state : { ...state, place }, forwards, position);
  const back = backCue(state.place, state.steps);
  const hasTools = step.tools !== undefined && !place.presenting;
  const isPointing =
    isAsking(state) && !hasTools && step.answers.some(({ replica, mark }) => replica !== null && !mark);
  const isDelivering = step.hasDeliveries && isAsking(state) && !place.presenting;
  const slider = isAsking(state) && !place.presenting ? step.slider : undefined;
  const value = position ?? slider?.start;
  return (
    <LessonFrame
      place={isOpening ? state.place : place}
      share={state.beat / beatsOf(step).length}
      head={
        <StepText open={state} isMarked={isMarked} isRevised={isRevised} reading={reading}>
          <Question open={state} onCue={go} numberForm={numberForm} />
        </StepText>
      }
      back={back && (() => go(back))}
      main={reading.readOn ? { label: 'Continue', act: reading.readOn } : main}
      second={isMarked && !reading.readOn ? secondButton(state, go) : undefined}
      tool={tool}
      busy={busy}
    >
      {step.hasSizes && shot.show.startsWith('quorums') ? (
        <SizesPicture open={state} show={shot.show} />
      ) : (
        <StepPicture
          shot={slider ? { ...shot, show: withSetting(shot.show, slider.name, value ?? slider.min) } : shot}
          control={
            slider && (
              <TaskSlider
                slider={slider}
                value={value}
                language={place.outline.language}
                onChange={setPosition}
              />
            )
          }
          first={isAsking(state) ? partForTask(state, reading.readOn !== null) : undefined}
          keepsRoom={keepsRoomForPoint(step, shot)}
          keepsDock={keepsDock(step)}
          playsLiars={step.tools?.some(({ tool }) => tool === 'lie') === true}
          onReplica={
            isPointing ? (id) => choose(step.answers.find(({ replica }) => replica === id)) : undefined
          }
          onDeliver={
            isDelivering ? (delivery) => changeDeliveries(state, (made) => [...made, delivery]) : undefined
          }
          marked={chosen?.mark || step.attempt ? [] : [chosen?.replica ?? []].flat()}
        />
      )}
      {isDelivering && (
        <p className="visually-hidden" {...LIVE_TEXT}>
          {named(step.attempt?.text)}
        </p>
      )}
    </LessonFrame>
  );
}

/**
 * A race is decided by looking at the chains. Other moves are made on the ring, or where the focus is.
 * @param isReading true while the text above the task fills the column
 */
export function partForTask({ step }: OpenStep, isReading: boolean): PicturePart | undefined {
  if (step.race !== undefined) return 'board';
  if (step.tools !== undefined) return isReading && step.shot.focus?.hasBlocks ? 'board' : 'ring';
  return step.answers.some(({ mark }) => mark) ? (step.shot.focus?.part ?? 'ring') : undefined;
}

/** After a task, the learner may try something else, or ask for the lesson's solution. */
function secondButton(open: OpenStep, go: (cue: Cue) => void): Press | undefined {
  const { place, step, chosen } = open;
  if (!step.question?.isTask || place.presenting) return undefined;
  const showSolution = (): void => {
    // This button disappears while the solution plays.
    document.querySelector<HTMLElement>('.course-buttons > .primary')?.focus({ preventScroll: true });
    go({ step: place.step, ran: true });
  };
  if (chosen?.isRight === false) return { label: 'Show me how', act: showSolution };
  const label = chosen === null ? 'Try it myself' : step.lie ? 'Try another lie' : 'Try another';
  return { label, act: () => go(cueOfNextTry(open)) };
}

/** A liar's options stay as they were, because the next try seldom changes all of them. */
function cueOfNextTry({ place, step, beat }: OpenStep): Cue {
  const keepsOptions = (step.lie ?? step.race ?? step.hasSizes ?? step.slider) && step.attempt;
  return keepsOptions ? { ...place.cue, ran: false } : startOfBeat(place.step, beat);
}

/** @param position the number on the task's slider, once the learner has moved it */
function mainButton(open: OpenStep, go: (cue: Cue) => void, position: number | null): Press {
  const { place, step, ran } = open;
  const isTask = step.question?.isTask;
  if (isTask && ran?.isRight === false) return { label: 'Try again', act: () => go(cueOfNextTry(open)) };
  const next = cueOnPathAfter(step, place.cue, place.outline);
  const { steps } = place.outline;
  if (steps[place.step - 1]?.isReplaced && next?.step !== place.step)
    return { label: 'Today’s lesson', act: () => go({ step: firstPosition(steps) }) };
  if (next === null) return lastButton(place);
  const act = (): void => go(next);
  if (ran?.isNarrated) return { label: 'Show the lesson’s move', act };
  if (!isAsking(open)) return { label: 'Continue', act };
  if ((step.hasDeliveries || step.hasSizes) && !place.presenting) {
    const own = step.answers.find(({ preview }) => preview);
    if (own === undefined) return { label: 'Show me how', isHelp: true, act };
    const cue = { step: place.step, did: place.cue.did, choice: answerNumber(open, own), ran: true };
    return { label: step.hasSizes ? 'Check' : 'Run it and see', act: () => go(cue) };
  }
  if (step.slider && !place.presenting) {
    if (position === null) return { label: 'Show me how', isHelp: true, act };
    const cue = { step: place.step, did: `${position}`, choice: step.order.length + 1, ran: true };
    // This press also counts while the picture is still catching up with the slider.
    return { label: 'Check', act: () => replacePlace(place, cue) };
  }
  if (step.race && !place.presenting && (step.attempt || !answeredAt(step, place.cue).chosen))
    return raceButton(open, step.race, go);
  if (isTask) {
    const { lie, tools } = step;
    const runPreselected = lie ? () => go({ step: place.step, ...lie.preselected, ran: true }) : null;
    // A presenter's remote control cannot choose.
    const runShown = answeredAt(step, place.cue).chosen || place.presenting ? act : runPreselected;
    return { label: tools ? 'Run it and see' : 'Do it', act: runShown && (() => runAttempt(open, runShown)) };
  }
  const hasRun = step.answers.some(({ shot }) => shot.to > shot.from);
  return hasRun ? { label: 'Run it and see', icon: Play, act } : { label: 'Check', act };
}

/** Carries out the selection. That leads to the next moment of the race, or to its result. */
function raceButton(open: OpenStep, race: OfferedRace, go: (cue: Cue) => void): Press {
  const { step, cue } = open.place;
  const result = open.step.answers.find(({ preview }) => preview);
  const next = result
    ? { step, did: cue.did, choice: answerNumber(open, result), ran: true }
    : { step, did: formatNextMoment(race) };
  const label = race.decisions.at(-1)?.includes(PUBLISH) ? 'Run it and see' : 'Keep mining';
  return { label, act: () => go(next) };
}
