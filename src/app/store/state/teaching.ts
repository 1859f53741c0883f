/** The page's state for teaching: what a lesson hides, and the lecture. */

import { canonicalText } from '../../../core/kernel/crypto/canonical.ts';
import type { Note } from '../../../core/scenario/types.ts';
import type { StepFocus } from '../../../session/frames/step-focus.ts';

/** A cue of a lecture in the sandbox, with the session as it was there. */
export interface LectureCue {
  readonly session: unknown;
  readonly notes: readonly Note[];
  readonly cursor: number;
}

export interface LectureState {
  /** True if the lecturer has revealed what happened. */
  readonly revealed: boolean;
  /** True if the diagram is shown instead of the stage. */
  readonly diagram: boolean;
  /** The cue that Esc returns to. */
  readonly cue: LectureCue | null;
}

export interface TeachingState {
  /** A lesson waits for an answer, which the picture must not foretell. */
  readonly isAsking: boolean;
  /** What a lesson's step points at. Null outside a lesson. */
  readonly focus: StepFocus | null;
  /** The keys of the marks under the pointer, or of those that a name under it means. */
  readonly pointed: readonly string[];
  /** The id of the message whose card a lesson shows; null for none. */
  readonly card: string | null;
  /** An embed has scrolled away, or its slide was left. A clip waits meanwhile. */
  readonly isUnseen: boolean;
  /** Null outside a lecture. */
  readonly lecture: LectureState | null;
}

export const INITIAL_TEACHING: TeachingState = {
  isAsking: false,
  focus: null,
  pointed: [],
  card: null,
  isUnseen: false,
  lecture: null,
};

/** Identifies a session's run. Neither notes nor the order of keys change it. */
export function sessionKey(session: unknown): string {
  const file = session as { readonly session?: object } | null | undefined;
  return canonicalText({ ...file?.session, notes: undefined });
}

/** Number of events to show. A lecture hides those after the playhead until they are revealed. */
export function shownUpTo(lecture: LectureState | null, length: number, cursor: number): number {
  return lecture === null || lecture.revealed ? length : cursor;
}
