/** The calls behind "Try every lie". The page asks for one lie at a time, so no call holds up the engine. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { ChoiceAnswer } from '../frames/liar-choice.ts';
import { defineCall, type Moved, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { LieResult } from './model/groups.ts';

const NO_FUTURE: Problem = { problem: 'A replica cannot know what another lie would lead to' };

export const everyLieService = (session: OpenSession) => ({
  /** How the run would end after this answer to the open choice. The open run stays as it is. */
  tryLie: defineCall({
    full: async (cursor: number, answer: ChoiceAnswer): Promise<LieResult | Problem> =>
      (await import('./try-lie.ts')).tryLie(session, session.within(cursor), answer),
    local: () => NO_FUTURE,
  }),
  /** Lets a further replica join the lie from its beginning, and returns to the liars' first proposal. */
  addLiar: defineCall({
    full: async (cursor: number, liar: ReplicaId, added: ReplicaId): Promise<Moved | Problem> =>
      (await import('./add-liar.ts')).addLiar(session, session.within(cursor), liar, added),
    local: () => NO_FUTURE,
  }),
});
