/**
 * Changes the learner's attempt at a task. Each gesture that the engine accepts goes into the address, so
 * Undo, Back and a reload need no state of their own.
 */
import { useEffect, useRef, useState } from 'react';
import { usePage } from '../../../../../app/store/hooks/use-store.ts';
import { replacePlace } from '../../../frame/ui/lesson-place.ts';
import { startOfBeat } from '../../model/cues.ts';
import { formatGestures, type Gesture, parseGestures } from '../../model/gestures.ts';
import { enqueueGesture, type OpenStep, playedStep } from '../lesson-actions.ts';

type Edit = (gestures: readonly Gesture[]) => readonly Gesture[];

interface Attempt {
  readonly change: (edit: Edit) => Promise<void>;
  readonly undo: () => void;
  /** Why the last gesture was refused; null if it was not. */
  readonly refusal: string | null;
  readonly clearRefusal: () => void;
}

export function useAttempt({ place, step, beat }: OpenStep): Attempt {
  const page = usePage();
  const did = (step.attempt && place.cue.did) ?? '';
  const [refusal, setRefusal] = useState<string | null>(null);
  const queue = useRef({ did, isOpen: true });
  useEffect(() => {
    Object.assign(queue.current, { did, isOpen: true });
    return () => {
      queue.current.isOpen = false;
    };
  }, [did]);
  const change = (edit: Edit): Promise<void> => {
    const apply = async (): Promise<void> => {
      const next = formatGestures(edit(parseGestures(queue.current.did)));
      const played = await playedStep(page, place, place.step, next);
      setRefusal('problem' in played ? played.problem : null);
      if ('problem' in played || !queue.current.isOpen) return;
      queue.current.did = next;
      const [choice, other] = played.answers.flatMap(({ preview }, at) => (preview ? at + 1 : []));
      replacePlace(place, {
        ...startOfBeat(place.step, beat),
        did: next || undefined,
        choice: other ? undefined : choice,
      });
    };
    return enqueueGesture(apply);
  };
  return {
    change,
    undo: () => void change((gestures) => gestures.slice(0, -1)),
    refusal,
    clearRefusal: () => setRefusal(null),
  };
}
