/** Asks the lab's service for runs: those of a comparison, and those of the table of all protocols. */
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { useAskEach } from '../../../app/store/hooks/use-ask-each.ts';
import { featureCalls } from '../../../engine/feature-calls.ts';
import type { ProtocolTableRow } from '../model/rows.ts';
import type { CompareScript } from '../model/script.ts';
import type { FaultFreeRuns } from '../model/situation.ts';
import type { RunExtras, service } from '../service.ts';
import { compareWords } from '../text/compare.ts';

export const calls = featureCalls<typeof service>;

/** The earlier results stay until all new ones have arrived. */
export function useResults(ids: readonly string[], scripts: readonly CompareScript[], wanted: RunExtras) {
  const runs = scripts.flatMap((script) => ids.map((id) => ({ id, script })));
  const asked = useAskEach(JSON.stringify([runs, wanted]), runs, (engine, run) =>
    calls(engine, 'compare').run(run.id, run.script, wanted),
  );
  const { answers, complete, problem, loading, simulated } = asked;
  const progress = compareWords.progress(answers.length, runs.length);
  return { results: complete, problem, loading: loading || ids.length === 0, progress, simulated };
}

export interface Table {
  readonly rows: readonly ProtocolTableRow[];
  readonly calm: FaultFreeRuns;
  readonly isBusy: boolean;
}

/** The rows of the table, and their measures as they arrive. A run that fails leaves its cells empty. */
export function useTable(replicas: number): Table {
  const rows = useAsk(`${replicas}`, (engine) => calls(engine, 'compare').rows(replicas)).value ?? [];
  const size = rows[0]?.replicas;
  const { answers, loading } = useAskEach(`${size}`, rows, async (engine, { id, trials }) => {
    const run = typeof trials.calm === 'object' && (await calls(engine, 'compare').measured(id, trials.calm));
    return run && !('problem' in run) ? [[id, run] as const] : [];
  });
  return { rows, calm: Object.fromEntries(answers.flat()), isBusy: loading || size !== replicas };
}
