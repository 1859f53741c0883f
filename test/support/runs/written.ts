/** Runs a scenario as a person would write it: PBFT with four replicas and one request, and some changes. */
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';

const usual = {
  version: 1,
  id: 'written',
  protocol: { id: 'pbft', replicas: 4 },
  network: { delayMs: 10 },
  workload: { count: 1 },
};

/** The report, the events, and every copy that was sent. Throws the sentence of a refusal. */
export async function runWritten(changes: object) {
  const checked = validateScenario({ ...usual, ...changes }, known);
  if (!checked.ok) throw new Error(checked.problem);
  const events = [];
  const rows = workloadRows(checked.value, null).value;
  const report = await runScenario(checked.value, rows, { onEvent: (event) => events.push(event) });
  return { report, events, sent: events.flatMap(({ sent }) => sent) };
}
