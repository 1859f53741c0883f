/** The call that tells the story of the open run. */
import type { Story } from '../frames/story.ts';
import { defineCall } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { tellPast } from './tell.ts';

export const storyService = (session: OpenSession) => ({
  /** The turning points up to a cursor. Null in a local view, because no replica knows them. */
  story: defineCall({
    full: async (cursor: number): Promise<Story | null> => tellPast(session, session.within(cursor)),
    local: () => null,
  }),
});
