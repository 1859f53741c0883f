/** A lesson with questions. In each step the learner predicts, the run plays, and the caption explains. */
import { useLayoutEffect } from 'react';
import { Picture } from '../../../app/picture/picture.tsx';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { NotOpen, type Press } from '../../frame/ui/frame.tsx';
import { LessonFrame } from '../../frame/ui/lesson-frame.tsx';
import { type LessonPlace, onwards, replacePlace } from '../../frame/ui/lesson-place.ts';
import { usePlay } from '../../frame/ui/use-play.ts';
import { type OpenStep, openStep, runStep, stillAsked } from './lesson-actions.ts';
import { Question } from './question.tsx';

export function Lesson({ place }: { readonly place: LessonPlace }) {
  const { ref, step } = place;
  const { state, problem, busy, change } = usePlay<OpenStep>(JSON.stringify([ref, step]), (page, from) =>
    openStep(page, ref, step, from),
  );
  useVeil(state);
  if (state === null) return <NotOpen door="learn" what="lesson" problem={problem} />;
  const { view, answer, grade } = state;
  const choose = (chosen: number) => change(async (_, open) => ({ ...open, answer: chosen }));
  const go = (to: number) => () => replacePlace({ ...place, step: to });
  const run = { label: view.end > view.start ? 'Run and see' : 'Check', act: () => change(runStep) };
  const next: Press =
    view.step < view.steps.length ? { label: 'Next', act: go(view.step + 1) } : onwards(place);
  const again = () => change((page) => openStep(page, ref, step));
  const pointing = view.question.ask === 'replica';
  return (
    <LessonFrame
      place={place}
      steps={view.steps}
      caption={grade?.explanation ?? view.text}
      task={<Question open={state} onChoose={choose} />}
      back={grade !== null ? again : step > 1 ? go(step - 1) : null}
      main={grade === null ? run : next}
      busy={busy}
    >
      <Picture
        onReplica={pointing && grade === null ? choose : undefined}
        marked={pointing ? (grade?.right ?? (answer === null ? [] : [answer])) : []}
      />
    </LessonFrame>
  );
}

/** Tells the picture what to hide, and which slot to show, before it is first painted. */
function useVeil(open: OpenStep | null): void {
  const { store } = usePage();
  useLayoutEffect(() => {
    if (open !== null) store.setState({ asked: stillAsked(open), pinnedSlot: open.view.slot });
    return () => store.setState({ asked: [], pinnedSlot: null });
  }, [store, open]);
}
