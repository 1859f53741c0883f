/** Cuts the future off the open session, for a link that must not give a prediction away. */
import { type ScenarioCommand, type SessionFile, toMicroseconds } from '../../core/scenario/types.ts';
import { commandCursor } from '../../session/branches/carried.ts';
import { defineCall } from '../../session/open/call.ts';
import type { OpenSession } from '../../session/open/open-session.ts';
import type { PageRun } from '../../session/run/page-run.ts';
import { sessionFile } from '../../session/run/session-data.ts';

export const service = (session: OpenSession) => ({
  sessionUpTo: defineCall({
    full: (cursor: number): SessionFile | null => sessionUpTo(session.run, session.within(cursor)),
    // The commands would name a hidden liar.
    local: (view, full) => (view.hidesLiar ? null : full()),
  }),
});

function sessionUpTo(run: PageRun, cursor: number): SessionFile {
  const { scenario, interventions, notes } = run.session;
  const now = run.recording.log.index.timeOf(cursor - 1);
  const isPast = (command: ScenarioCommand): boolean =>
    toMicroseconds(command.atMs) <= now && commandCursor(run, command) < cursor;
  // The title, the texts and the expectations of a prepared run tell how it ends.
  const { captions: _captions, conclusion: _conclusion, ...settings } = scenario;
  const shortened = {
    ...settings,
    commands: scenario.commands.filter(isPast),
    title: 'What happens next?',
    story: [],
    expect: { verdicts: {} },
  };
  return sessionFile({
    ...run.session,
    scenario: shortened,
    fromCatalogue: false,
    interventions: interventions.filter(isPast),
    notes: notes.filter((note) => note.cursor <= cursor),
  });
}
