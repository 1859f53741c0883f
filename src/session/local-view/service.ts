/** The calls that show a run as one replica knows it. */

import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Frame } from '../frames/frame.ts';
import { evenCursors, type WayBeside } from '../frames/way.ts';
import { defineCall, LIAR_HIDDEN, noSuchReplica, type Problem, refuseOtherReplica } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { frameAt } from './shown.ts';
import { localInfo, visibleFrame } from './visible.ts';

export const localViewService = (session: OpenSession) => ({
  /** From now on, the page learns only what this replica knows; null shows everything. */
  setLocalView: defineCall({
    full(replica: ReplicaId | null, cursor: number, keepsLetters?: boolean): Frame | Problem {
      const wrong = replica === null ? null : noSuchReplica(session.run, replica);
      if (wrong !== null) return wrong;
      session.localView ??= { localInfo, visibleFrame };
      session.viewFrom(replica, keepsLetters);
      return frameAt(session, session.within(cursor));
    },
    local: ({ hidesLiar }, full, replica) => (hidesLiar && replica === null ? LIAR_HIDDEN : full()),
  }),
  /**
   * The open run as this replica knows it, between two cursors: at most `max` frames, the last one for the
   * end. What the page shows otherwise does not change.
   */
  localFrames: defineCall({
    full(replica: ReplicaId, from: number, to: number, max: number): WayBeside | Problem {
      const { run } = session;
      const seen = (cursor: number) => visibleFrame({ replica, run, hidesLiar: false }, run.frame(cursor));
      const cursors = evenCursors(session.within(from), session.within(to), max);
      return noSuchReplica(run, replica) ?? { frames: cursors.map(seen) };
    },
    local: (view, full, replica) =>
      refuseOtherReplica(view, replica) ?? (view.hidesLiar ? LIAR_HIDDEN : full()),
  }),
});
