/** Puts a task's choice on the ring. The options appear when the run has reached the question. */
import { useLayoutEffect } from 'react';
import { usePage, useUi } from '../../../../../app/store/hooks/use-store.ts';
import type { TaskChoice } from '../../../../../app/store/state/choosing.ts';
import { selectCursor } from '../../../../../app/store/state/state.ts';
import type { OpenStep } from '../lesson-actions.ts';

export function useChoiceOnRing({ step }: OpenStep, taskChoice: TaskChoice | null): void {
  const { store } = usePage();
  const hasArrived = useUi((state) => selectCursor(state) >= step.shot.to);
  useLayoutEffect(() =>
    store.setState({ taskChoice: hasArrived && taskChoice ? { ...taskChoice, isAlone: true } : null }),
  );
  // A later clean-up would remove the options of the task that follows.
  useLayoutEffect(() => () => store.setState({ taskChoice: null }), [store]);
}
