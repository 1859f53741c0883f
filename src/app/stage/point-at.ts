/**
 * Handles a click on a figure of the stage. It selects the figure, or answers a lesson that asks for a
 * replica.
 */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { usePage } from '../store/hooks/use-store.ts';
import type { Selection } from '../store/state/selection.ts';
import type { UiState, UiStore } from '../store/state/state.ts';
import { asksForReplica } from '../store/state/teaching.ts';
import { useGestures } from './gestures.ts';

/** The replica that was clicked as an answer; null for none. */
export function answerOnStage(state: UiState): number | null {
  return asksForReplica(state) ? (state.lesson?.answer ?? null) : null;
}

/** What a click or Enter on a replica does on this screen. */
export function useReplicaClick(): (replica: ReplicaId, anchor: Element) => void {
  const { store } = usePage();
  const { editable, onReplica } = useGestures();
  return (replica, anchor) => {
    if (onReplica !== undefined) return onReplica(replica, anchor);
    pointAt(store, { kind: 'replica', replica });
    // While a lie is composed, the click has chosen the version that this replica receives.
    const { composing, actions } = store.getState();
    if (editable && composing === null) actions.openFaultMenu(replica, anchor);
  };
}

export function pointAt(store: UiStore, selection: Selection): void {
  const state = store.getState();
  const { lesson, actions } = state;
  const answers = lesson !== null && selection.kind === 'replica' && asksForReplica(state);
  if (answers && lesson.answer !== selection.replica)
    store.setState({ lesson: { ...lesson, answer: selection.replica } });
  else actions.select(selection);
}
