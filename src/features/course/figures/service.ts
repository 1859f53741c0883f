/** The call of the figure Time. Its run is separate from the one that the page has open. */
import { runScenario } from '../../../assembly/run.ts';
import type { ReplicaEvent } from '../../../core/kernel/trace.ts';
import { loadSession } from '../../../session/loading/load-session.ts';
import { defineCall, type Problem } from '../../../session/open/call.ts';
import { type TimeRun, type TimeValues, timeScenario, traceTimes } from '../script/model/figures/time.ts';

export function service() {
  return { timeFigure: defineCall({ full: runTimeFigure, local: 'same' }) };
}

export async function runTimeFigure(values: TimeValues): Promise<TimeRun | Problem> {
  const session = await loadSession({ kind: 'json', value: timeScenario(values) });
  if ('problem' in session) return session;
  const events: ReplicaEvent[] = [];
  const { verdicts } = await runScenario(session.scenario, session.rows, {
    hashes: false,
    onEvent: (event) => event.kind === 'replica' && events.push(event),
  });
  const isSafe = verdicts.some(({ property, verdict }) => property === 'agreement' && verdict === 'holds');
  return { ...traceTimes(events), values, isSafe };
}
