/** The calls that make captions and Deliver keep to a replica or a payment, and the board to a slot. */
import type { Slot } from '../../core/kernel/ids.ts';
import type { Frame } from '../frames/frame.ts';
import type { Followed } from '../frames/narration.ts';
import { frameAt } from '../local-view/shown.ts';
import { defineCall, noSuchReplica, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';

export const followService = (session: OpenSession) => ({
  /** Null ends it. */
  follow: defineCall({
    full(followed: Followed | null, cursor: number): Frame | Problem {
      const problem = followed && findProblem(followed, session.run);
      if (problem) return problem;
      session.followed = followed;
      return frameAt(session, session.within(cursor));
    },
    local: 'same',
  }),
  /** From now on, the board holds this slot. Null ends it. */
  pinSlot: defineCall({
    full(slot: Slot | null): null {
      session.pinnedSlot = slot ?? undefined;
      return null;
    },
    local: 'same',
  }),
});

function findProblem(followed: Followed, run: PageRun): Problem | null {
  if ('replica' in followed) return noSuchReplica(run, followed.replica);
  const { client, timestamp } = followed;
  const count = run.assembly.plan.clients.length;
  const isKnown = Number(client.slice(1)) < count && timestamp > 0;
  return isKnown
    ? null
    : { problem: `expected a request of this run, found request ${timestamp} of ${client}` };
}
