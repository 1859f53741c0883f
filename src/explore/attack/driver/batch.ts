/** Makes the runs of one batch, in this thread. */
import { reloadCustomProtocol } from '../../../assembly/known.ts';
import { Reach } from '../../covered/reach.ts';
import type { ViolatingRun } from '../harness.ts';
import { limits } from '../limits.ts';
import { trySimpleRuns } from '../simple-runs.ts';
import type { SearchTotals } from '../text/progress.ts';
import { forkInTwoViews } from '../walk/two-views.ts';
import type { Searcher } from './method.ts';
import { methods, type SearchBatch } from './plan.ts';

export interface BatchResult {
  readonly tally: SearchTotals;
  readonly finding: ViolatingRun | null;
  /** The limit that ended it before its last run. */
  readonly cut: 'time' | 'memory' | null;
}

/**
 * @param onProgress the batch waits for its result, so it can let the thread read its messages
 * @param now a clock in milliseconds
 */
export async function runBatch(
  batch: SearchBatch,
  onProgress: (tally: SearchTotals) => unknown,
  now = () => performance.now(),
): Promise<BatchResult> {
  const started = now();
  // The result must not depend on which batches this thread has made before.
  reloadCustomProtocol();
  const reach = new Reach();
  const searcher: Searcher = batch.isSimple
    ? { run: () => (batch.by === 'walk' ? forkInTwoViews(batch, reach) : trySimpleRuns(batch, reach)) }
    : await methods[batch.by](batch, batch.maxBytes, reach);
  const endReason = () => searcher.progress?.().ended ?? null;
  let [runs, reported] = [0, Number.NEGATIVE_INFINITY];
  const tally = (): SearchTotals => ({
    exhaustive: searcher.progress?.() ?? null,
    tried: [{ method: batch.by, replicas: batch.by === 'swarm' ? null : batch.replicas, runs }],
    reached: reach.reached,
  });
  while (runs < batch.runs && endReason() === null) {
    const elapsed = now() - started;
    if (elapsed >= 1000 * batch.seconds) return { tally: tally(), finding: null, cut: 'time' };
    if (elapsed >= reported + limits.reportMs) {
      reported = elapsed;
      await onProgress(tally());
    }
    const finding = await searcher.run();
    runs++;
    if (finding !== null) return { tally: tally(), finding, cut: null };
  }
  // Only here does the memory of the machine limit a budget.
  const isCut = endReason() === 'memory' && batch.budget !== null && batch.method === 'exhaustive';
  return { tally: tally(), finding: null, cut: isCut ? 'memory' : null };
}
