/** Runs the same cut under each protocol, for the page that compares them. */

import '../../assembly/known.ts';
import { assemble, isRefusal } from '../../assembly/assemble.ts';
import { logPacks, whyNoLog } from '../../assembly/logs.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { hasBitcoin } from '../../core/ledger/application.ts';
import { drive } from '../../core/run/drive.ts';
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import type { CutSettings } from '../../protocols/pack.ts';
import { defineCall, type Problem } from '../../session/open/call.ts';
import { readSession } from '../../session/run/page-session.ts';
import { sessionFile } from '../../session/run/session-data.ts';
import { type Cut, cutScenario, payees } from './model/cut.ts';
import { type CutRun, type CutSummary, summariseCut } from './model/outcome.ts';
import { cutCaptions } from './text/captions.ts';

export const service = () => ({
  runs: defineCall({ full: cutRuns, local: 'same' }),
  whyNot: defineCall({ full: whyExcluded, local: 'same' }),
});

/** Why a protocol is not among the runs, in a clause. */
export function whyExcluded(id: string): string {
  return whyNoLog(id) ?? 'it waits for a quorum, so a cut would show nothing new';
}

export async function cutRuns(cut: Cut): Promise<readonly CutRun[] | Problem> {
  const runs: CutRun[] = [];
  for (const { definition, underCut = {} } of logPacks) {
    if (underCut === false) continue;
    const run = await cutRun(cutScenario(cut, definition.id, underCut), underCut.tentative);
    if ('problem' in run) return run;
    runs.push({ ...run, remark: underCut.remark });
  }
  return runs;
}

export async function cutRun(
  source: ScenarioSource,
  tentative?: CutSettings['tentative'],
): Promise<CutRun | Problem> {
  const session = readSession({ kind: 'json', value: source });
  if ('problem' in session) return session;
  const { scenario, rows, seed } = session;
  const events: TraceEvent[] = [];
  const { commands } = scenario;
  const assembly = await assemble(
    { scenario, rows, seed, commands, openEnded: false },
    (event) => events.push(event),
    { hashes: false },
  );
  const { engine, host, application, manifest, plan } = assembly;
  await drive(engine, host, () => true);
  const states = engine.state.replicas.map((_, id) => host.lastMemory(id).application);
  const story = summariseCut(
    events,
    {
      isPaid: (receipt) => !isRefusal(application, receipt),
      kept: payees.map((account) => states.some((state) => hasBitcoin(state, account))),
    },
    tentative,
  );
  const told = readSession({
    kind: 'json',
    value: { ...source, captions: cutCaptions(story, undoing(events)) },
  });
  if ('problem' in told) return told;
  const { replicas, faults } = plan;
  return {
    ...story,
    protocol: { id: manifest.id, title: manifest.title },
    replicas,
    quorum: manifest.cluster.quorum(replicas, faults),
    opensAt: openingCursor(story, events),
    instants: events.flatMap(({ at }, index) =>
      events[index + 1]?.at === at ? [] : { at, cursor: index + 1 },
    ),
    session: sessionFile(told),
  };
}

function openingCursor({ payments, mended }: CutSummary, events: readonly TraceEvent[]): number {
  const times = payments.flatMap(({ answer }) => (answer && answer.at < mended.at ? [answer.at] : []));
  return times.length === 0 ? mended.cursor : events.findIndex(({ at }) => at > Math.max(...times));
}

/** The rule by which the replica of an event goes back to an earlier state. */
function undoing(events: readonly TraceEvent[]): (cursor: number) => string | undefined {
  return (cursor) => {
    const event = events[cursor - 1];
    const effects = event?.kind === 'replica' ? event.effects : [];
    const before = effects.slice(
      0,
      effects.findIndex(({ kind }) => kind === 'restore'),
    );
    return before.findLast((effect) => effect.kind === 'cite')?.rule;
  };
}
