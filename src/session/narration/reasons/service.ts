/** The call behind a click on a replica: why it last acted, or what it waits for. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { ShownReason } from '../../frames/reason.ts';
import { frameAt } from '../../local-view/shown.ts';
import { type Call, defineCall } from '../../open/call.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { createTelling } from '../narrate.ts';
import { replicaReason } from './choose.ts';

type Question = [cursor: number, replica: ReplicaId];

export const reasonService = (session: OpenSession): { reasonOf: Call<Question, ShownReason | null> } => ({
  reasonOf: defineCall<Question, ShownReason | null>({
    full: (cursor, replica) => {
      const frame = frameAt(session, session.within(cursor), false);
      return replicaReason(replica, createTelling(session.run, frame)) ?? null;
    },
    // If the viewer is the hidden liar, its reasons would reveal that.
    local: (view, full, _cursor, replica) => (view.replica === replica && !view.hidesLiar ? full() : null),
  }),
});
