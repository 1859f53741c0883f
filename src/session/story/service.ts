/** The call that tells the story of the open run. */
import type { Story } from '../frames/story.ts';
import { defineCall } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { listWritten, loadScript, markDeciding } from './written.ts';

export const storyService = (session: OpenSession) => ({
  /** The turning points up to a cursor. Null in a local view, because no replica knows them. */
  story: defineCall({
    full: async (cursor: number): Promise<Story | null> => tellStory(session, session.within(cursor)),
    local: () => null,
  }),
});

/** A prepared run that nobody has changed or harmed has only its written moments, and loads no watchers. */
async function tellStory(session: OpenSession, upTo: number): Promise<Story> {
  const script = await loadScript(session);
  const { run, choices } = session;
  const isUnchanged = run.session.interventions.length === 0 && choices === null;
  const isUnharmed = run.assembly.engine.state.monitor.firstViolation() === null;
  if (!script.captions?.length || !isUnchanged || !isUnharmed)
    return (await import('./tell.ts')).tellPast(session, upTo);
  await session.told?.settle(upTo);
  const written = listWritten(run, script).filter(({ cursor }) => cursor <= upTo);
  return { points: markDeciding(written, run, script).sort((a, b) => a.cursor - b.cursor), remark: null };
}
