/** A lesson. In each step the learner predicts or acts, the run plays, and the caption explains. */
import { type ReactNode, useLayoutEffect } from 'react';
import { Shown } from '../../../app/lab/shown.tsx';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { NotOpen, type Press } from '../../frame/ui/frame.tsx';
import { LessonFrame } from '../../frame/ui/lesson-frame.tsx';
import { type LessonPlace, onwards, replacePlace } from '../../frame/ui/lesson-place.ts';
import { type Play, usePlay } from '../../frame/ui/use-play.ts';
import type { PlayedAnswer, Shot } from '../model/played.ts';
import { choiceOf, type OpenStep, openStep, runStep } from './lesson-actions.ts';
import { Question } from './question.tsx';
import { walk } from './walk.ts';

interface LessonProps {
  readonly place: LessonPlace;
  /** Stands beside the dots. */
  readonly tool: ReactNode;
}

export function Lesson({ place, tool }: LessonProps) {
  const page = usePage();
  const { state, problem, busy, change } = useStep(place);
  if (state === null) return <NotOpen door="learn" what="lesson" problem={problem} />;
  const { step, chosen, ran } = state;
  const { caption, show } = (ran ?? step).shot;
  const { choose, run, again } = place.presenting ? inAddress(place, state) : inState(place, change);
  const before = place.step > 1 ? () => replacePlace({ ...place, step: place.step - 1 }) : null;
  const isPointing = ran === null && step.answers.some(({ replica }) => replica !== null);
  return (
    <LessonFrame
      place={{ ...place, cue: { step: place.step, choice: choiceOf(state, chosen), ran: ran !== null } }}
      caption={caption}
      task={<Question open={state} onChoose={choose} />}
      back={ran === null ? before : again}
      main={mainOf(place, state, { run, again })}
      onWalk={(isBack) => walk(page, isBack)}
      tool={tool}
      busy={busy}
    >
      <Shown
        name={show}
        onReplica={
          isPointing ? (id) => choose(step.answers.find(({ replica }) => replica === id)) : undefined
        }
        marked={[chosen?.replica ?? []].flat()}
      />
    </LessonFrame>
  );
}

/** The step of this address, with its run in the store. */
export function useStep(place: LessonPlace): Play<OpenStep> {
  const key = JSON.stringify([place.outline.text, place.ref, place.presenting ? place.cue : place.step]);
  const played = usePlay<OpenStep>(key, (page, from) => openStep(page, place, from));
  useVeil(played.state);
  useShotCard(played.state && (played.state.ran ?? played.state.step).shot);
  return played;
}

interface Acts {
  readonly choose: (answer: PlayedAnswer | undefined) => void;
  readonly run: () => void;
  readonly again: () => void;
}

function inState(place: LessonPlace, change: Play<OpenStep>['change']): Acts {
  return {
    choose: (answer) => answer && change(async (_, open) => ({ ...open, chosen: answer })),
    run: () => change(runStep),
    again: () => change((page) => openStep(page, place)),
  };
}

/** A presented lesson keeps all in its address, which a second window can follow. */
function inAddress(place: LessonPlace, open: OpenStep): Acts {
  return {
    choose: (answer) => replacePlace(place, { step: open.place.step, choice: choiceOf(open, answer) }),
    run: () => replacePlace(place, { ...place.cue, ran: true }),
    again: () => replacePlace(place),
  };
}

function mainOf(
  place: LessonPlace,
  { step: { question, answers }, chosen, ran }: OpenStep,
  { run, again }: Omit<Acts, 'choose'>,
): Press {
  if (question === null || (ran !== null && (ran.isRight || !question.isTask))) return onwards(place);
  if (ran !== null) return { label: 'Try again', act: again };
  // A presenter's remote control cannot choose.
  if (question.isTask) return { label: 'Do it', act: chosen !== null || place.presenting ? run : null };
  return { label: answers.some(({ shot }) => shot.to > shot.from) ? 'Run and see' : 'Check', act: run };
}

/**
 * Tells the picture not to foretell the answer, which slot to show and what is in focus, before it is first
 * painted.
 */
function useVeil(open: OpenStep | null): void {
  const { store } = usePage();
  useLayoutEffect(() => {
    const isAsking = open?.step.question != null && open.ran === null;
    const focus = (open?.ran ?? open?.step)?.shot.focus ?? null;
    store.setState({ isAsking, pinnedSlot: open?.step.slot ?? null, focus, pointed: [] });
    return () => store.setState({ isAsking: false, pinnedSlot: null, focus: null });
  }, [store, open]);
}

/** Shows the card that the lesson names, in place of one that the learner has opened before. */
function useShotCard(shot: Shot | null): void {
  const { store } = usePage();
  useLayoutEffect(() => {
    store.setState({ card: shot?.card ?? null, selection: null });
    return () => store.setState({ card: null });
  }, [store, shot]);
}
