/** After the last step: the result, the same lesson with more replicas, or free play from here. */
import { usePage } from '../../../app/store/hooks/use-store.ts';
import type { OpenLesson } from '../../../app/store/state/teaching.ts';
import { progressOf } from '../../path/ui/lesson-progress.ts';
import { openStep, playFreely } from './lesson-actions.ts';

/** Seven replicas tolerate two faults. */
const MORE_REPLICAS = 7;

interface LessonEndProps {
  readonly lesson: OpenLesson;
  readonly onProblem: (problem: string | null) => void;
}

export function LessonEnd({ lesson, onProblem }: LessonEndProps) {
  const page = usePage();
  const { ref, view } = lesson;
  const right = Object.values(progressOf(ref)).filter((outcome) => outcome === 'right').length;
  return (
    <div className="lesson-end">
      <p className="lesson-text">
        That was the lesson. You predicted {right} of {view.steps.length}.
      </p>
      {view.replicas !== MORE_REPLICAS && (
        <button
          type="button"
          className="button"
          onClick={() => void openStep(page, { ...ref, replicas: MORE_REPLICAS }, 1).then(onProblem)}
        >
          Again, with seven replicas
        </button>
      )}
      <button type="button" className="button" onClick={() => playFreely(page)}>
        Play freely from here
      </button>
    </div>
  );
}
