/** The replica and the slot that the page shows: those that the user has chosen, or the step's subject. */
import type { ReplicaId, Slot } from '../../../core/kernel/ids.ts';
import { focusSlot } from '../../../session/frames/focus.ts';
import type { StepSubject } from '../../../session/frames/frame.ts';
import { selectOpenChoice } from './choosing.ts';
import type { UiState } from './state.ts';

/** During a move, the replica of the last step stays, so that Inside does not flicker. */
export function selectSubjectReplica({ frame, landed, selection, side, isAfterStep }: UiState): ReplicaId {
  if (frame?.viewer !== undefined) return frame.viewer;
  if (selection?.kind === 'replica') return selection.replica;
  // The caption stays with the first replica of a delivery, but a replica at work must show each Step.
  const stepped = landed?.line?.where;
  if (side === 'machine' && isAfterStep && typeof stepped === 'number') return stepped;
  return landed?.subject?.replica ?? 0;
}

/** False in a lesson or a lab, whose own text need not be about the same thing as the narrator's. */
export function selectIsNarrated({ captioned, skipsRoutine }: UiState): boolean {
  return captioned || skipsRoutine;
}

/** Lessons and challenges count plain rounds, and a replica's seat shows too little to follow anything. */
export function selectCanFollow({ skipsRoutine, frame }: UiState): boolean {
  return skipsRoutine && frame?.viewer === undefined;
}

export function selectToldSubject(state: UiState): StepSubject | undefined {
  return selectIsNarrated(state) ? state.frame?.subject : undefined;
}

export function selectToldSlot(state: UiState): Slot | null {
  if (!selectIsNarrated(state)) return null;
  // The subject knows only the first of a liar's choices.
  const chosen = state.choosing.index > 0 ? selectOpenChoice(state)?.about.slot : undefined;
  return state.beside?.slot ?? chosen ?? state.frame?.subject?.slot ?? null;
}

export function selectSubjectSlot(state: UiState): Slot {
  return state.frame === null ? 1 : focusSlot(state.frame, state.pinnedSlot ?? selectToldSlot(state));
}

/**
 * The subject if it waits or nobody does, and otherwise the first replica that waits. Liars are left out,
 * because they need not follow the rules that make a replica wait.
 */
export function selectWaitingReplica(state: UiState): ReplicaId {
  const shown = selectSubjectReplica(state);
  const waiting = (state.frame?.replicas ?? [])
    .filter(({ status, behaviour, waiting }) => status === 'up' && behaviour === 'honest' && waiting !== null)
    .map(({ id }) => id);
  return waiting.includes(shown) ? shown : (waiting[0] ?? shown);
}
