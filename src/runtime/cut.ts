/** Runs the same cut under each protocol, for the page that compares them. */
import type { Snapshot } from '../kernel/application.ts';
import { btc } from '../kernel/assets.ts';
import type { TraceEvent } from '../kernel/trace.ts';
import { balanceOf, readAccount } from '../ledger/account.ts';
import { trieOf } from '../ledger/application.ts';
import { viewOf } from '../ledger/view.ts';
import { type CutRun, cutStory } from '../projection/cut.ts';
import { type Cut, cutProtocols, cutScenario, payees } from '../scenarios/cut.ts';
import type { ScenarioSource } from '../scenarios/schema.ts';
import type { Problem } from './api.ts';
import { assemble, isRefusal } from './assemble.ts';
import { drive } from './drive.ts';
import { openSession, sessionFile } from './page-session.ts';

export async function cutRuns(cut: Cut): Promise<readonly CutRun[] | Problem> {
  const runs: CutRun[] = [];
  for (const protocol of cutProtocols) {
    const run = await cutRun(cutScenario(cut, protocol));
    if ('problem' in run) return run;
    runs.push(run);
  }
  return runs;
}

export async function cutRun(source: ScenarioSource): Promise<CutRun | Problem> {
  const session = openSession({ kind: 'json', value: source });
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
  const story = cutStory(events, {
    isPaid: (receipt) => !isRefusal(application, receipt),
    kept: payees.map((account) => states.some((state) => hasBitcoin(state, account))),
  });
  const { replicas, faults } = plan;
  return {
    ...story,
    protocol: { id: manifest.id, title: manifest.title },
    replicas,
    quorum: manifest.cluster.quorum(replicas, faults),
    session: sessionFile(session),
  };
}

function hasBitcoin(state: Snapshot, account: number): boolean {
  return balanceOf(readAccount(viewOf(trieOf(state)), account), btc.number) > 0n;
}
