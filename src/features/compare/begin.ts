/** Sets up one run of a comparison, together with the session file that plays it again. */
import { assemble } from '../../assembly/assemble.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import { readSession } from '../../session/run/page-session.ts';
import { sessionFile } from '../../session/run/session-data.ts';

/** A run on the page is given up after this many events, which take a few seconds. */
export const pageEvents = 300_000;

export async function begin(value: ScenarioSource, maxEvents: number, onEvent: (event: TraceEvent) => void) {
  const session = readSession({ kind: 'json', value });
  if ('problem' in session) return session;
  const { scenario, rows, seed } = session;
  const source = { scenario, rows, seed, commands: scenario.commands, openEnded: false };
  const assembly = await assemble({ ...source, maxEvents }, onEvent, { hashes: false });
  return { assembly, session: sessionFile(session) };
}
