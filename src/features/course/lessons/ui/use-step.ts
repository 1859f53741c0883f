/** Follows the address of a lesson, and tells the picture what the current cue shows and hides. */
import { useLayoutEffect } from 'react';
import { useActions, useUi } from '../../../../app/store/hooks/use-store.ts';
import { selectCursor } from '../../../../app/store/state/state.ts';
import type { LessonPlace } from '../../frame/ui/lesson-place.ts';
import { type PlayState, usePlay } from '../../frame/ui/use-play.ts';
import { useHasSeen } from '../../picture/ui/clip-controls.tsx';
import { hasPoint, mainBeat, markedAt, shotAt } from '../model/cues.ts';
import type { Shot } from '../model/played.ts';
import { listLaterTerms } from './later-terms.ts';
import { currentShot, type OpenStep, openStep, sliderShot } from './lesson-actions.ts';

interface StepState extends PlayState<OpenStep> {
  /** True once the event that decides the answer has been on the screen. */
  readonly isMarked: boolean;
  /** True while the address is ahead of the screen. A choice alone does not count. */
  readonly isOpening: boolean;
}

export function useStep(place: LessonPlace): StepState {
  const { outline, ref, presenting, cue } = place;
  const key = JSON.stringify([outline.text, ref, presenting, cue]);
  const played = usePlay<OpenStep>(key, (page, from) => openStep(page, place, from));
  const { state } = played;
  const isSeen = useHasSeen(state?.clip, state?.ran ? markedAt(state.step, state.ran) : 0);
  const isMarked = isSeen && state?.ran != null;
  useVeil(state, isMarked);
  useShotCard(state && (state.ran?.shot ?? sliderShot(state) ?? shotAt(state.step, state.place.cue)));
  const isOpening =
    state?.place.step !== cue.step ||
    state.place.cue.did !== cue.did ||
    shotAt(state.step, cue) !== shotAt(state.step, state.place.cue);
  return { ...played, busy: played.busy || isOpening, isMarked, isOpening };
}

/**
 * Tells the picture not to foretell the answer, which slot to show and what is in focus, before it is first
 * painted.
 */
function useVeil(open: OpenStep | null, isMarked: boolean): void {
  const { showLessonStep } = useActions();
  useLayoutEffect(() => {
    const isAtQuestion = open?.step.question != null && open.beat === mainBeat(open.step);
    const isAsking = isAtQuestion && !isMarked && sliderShot(open) === undefined;
    const { slot = null, focus = null } = open ? currentShot(open, isMarked) : {};
    const stepHasPoint = open !== null && hasPoint(open.step);
    const laterTerms = open === null ? [] : listLaterTerms(open);
    showLessonStep({ isAsking, pinnedSlot: slot, focus: focus && { ...focus, stepHasPoint, laterTerms } });
    return () => showLessonStep({ isAsking: false, pinnedSlot: null, focus: null });
  }, [showLessonStep, open, isMarked]);
}

/**
 * Shows the card that the lesson names, in place of one that the learner has opened before.
 * The card belongs to the end of the run, because its message may not exist earlier.
 */
function useShotCard(shot: Shot | null): void {
  const { select, showCard } = useActions();
  const card = useUi((state) => (selectCursor(state) === shot?.to ? shot.card : null));
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new shot also closes the learner's card.
  useLayoutEffect(() => {
    select(null);
    showCard(card);
    return () => showCard(null);
  }, [select, showCard, shot, card]);
}
