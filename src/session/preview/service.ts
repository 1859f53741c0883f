/** The calls of the diagram that shows the open run to its end. No replica knows the future. */
import type { Gesture } from '../frames/gesture.ts';
import { defineCall, type Moved, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { RunPicture, WholeRun } from './run-picture.ts';

const UNKNOWN: Problem = { problem: 'a single replica does not know the future: press “What is true” first' };

export const previewService = (session: OpenSession) => ({
  wholeRun: defineCall({
    full: async (): Promise<WholeRun | Problem> => (await import('./preview.ts')).showWholeRun(session),
    local: () => UNKNOWN,
  }),
  /** The run as it would be after a gesture. The open run stays as it is. */
  previewGesture: defineCall({
    full: async (cursor: number, gesture: Gesture): Promise<RunPicture | Problem> =>
      (await import('./preview.ts')).previewGesture(session, session.within(cursor), gesture),
    local: () => UNKNOWN,
  }),
  applyGesture: defineCall({
    full: async (cursor: number, gesture: Gesture): Promise<Moved | Problem> =>
      (await import('./preview.ts')).applyGesture(session, session.within(cursor), gesture),
    local: () => UNKNOWN,
  }),
});
