/** The calls behind the picture of a loop. A single replica cannot see that the whole cluster is in one. */

import type { Slot } from '../../core/kernel/ids.ts';
import type { LoopEnding, LoopRemedy } from '../frames/loop.ts';
import { frameAt } from '../local-view/shown.ts';
import { defineCall } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';

export const loopService = (session: OpenSession) => ({
  loopPeriod: defineCall({
    full: async (cursor: number) =>
      (await import('./period.ts')).explainPeriod(
        session.run,
        frameAt(session, session.within(cursor), false),
      ),
    local: () => null,
  }),
  /** The open run must already have the remedy. The playhead does not move. */
  loopEnding: defineCall({
    full: async (cursor: number, remedy: LoopRemedy, executed: readonly Slot[]): Promise<LoopEnding | null> =>
      (await import('./ending.ts')).findEnding(session.run, session.within(cursor), remedy, executed),
    local: () => null,
  }),
});
