/**
 * A verdict waits longer for a protocol with long timers or with coins. That can be longer than any run of
 * the search. So the simplest faults get all the time that a scenario can have.
 */
import { getManifest } from '../../assembly/loaded.ts';
import { limits } from '../../core/scenario/limits.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import type { ViolatingRun } from '../attack/harness.ts';
import { tryScenario } from '../attack/swarm-runs.ts';
import type { SearchQuestion } from '../attack/text/progress.ts';
import type { Reach } from '../covered/reach.ts';

/** The first or the last replica is down from the start. `first` is the scenario without faults. */
export async function findLateStall(
  first: Scenario,
  question: SearchQuestion,
  reach?: Reach,
): Promise<ViolatingRun | null> {
  const { id, replicas } = first.protocol;
  const { spec, cluster } = getManifest(id);
  if (!spec?.values || question.goal !== 'any' || cluster.faultsOf(replicas) === 0) return null;
  for (const replica of [0, replicas - 1]) {
    const scenario: Scenario = { ...first, commands: [{ atMs: 0, do: 'crash', replica }] };
    const { report } = await tryScenario(scenario, question, reach);
    if (!report.verdicts.some(({ verdict }) => verdict === 'pending')) continue;
    const { finding } = await tryScenario(
      { ...scenario, until: { quiet: true, ms: limits.untilMs } },
      question,
    );
    if (finding !== null) return finding;
  }
  return null;
}
