/**
 * Keeps the number on a task's slider. The address, and with it the picture, follows one run at a time, and
 * skips the numbers that the slider has passed meanwhile.
 */
import { useEffect, useState } from 'react';
import { replacePlace } from '../../../frame/ui/lesson-place.ts';
import { readPosition } from '../../model/slider.ts';
import { isAsking, type OpenStep } from '../lesson-actions.ts';

/**
 * The number is null until the learner has touched the slider.
 * @param isOpening true while the address is ahead of the screen
 */
export function useSlider(
  open: OpenStep | null,
  isOpening: boolean,
): readonly [number | null, (value: number) => void] {
  const key = open && `${open.place.ref.lesson}/${open.place.step}`;
  const [moved, setMoved] = useState<{ readonly key: typeof key; readonly value: number }>();
  const given = open?.step.slider ? readPosition(open.step.slider, open.place.cue.did) : null;
  const wanted = moved?.key === key ? moved.value : null;
  useEffect(() => {
    if (open === null || isOpening || wanted === null) return;
    if (wanted === given || !isAsking(open)) setMoved(undefined);
    else replacePlace(open.place, { step: open.place.step, did: String(wanted) });
  }, [open, isOpening, wanted, given]);
  return [wanted ?? given, (value) => setMoved({ key, value })];
}
