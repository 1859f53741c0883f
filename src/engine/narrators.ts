/** Loads the narrators that features have for a run. */
import { listModules } from '../assembly/ledger.ts';
import type { RunPlan } from '../core/sim/plan.ts';
import { features } from '../registry/features.ts';
import type { Narrator } from '../session/run/narrator.ts';

/** A feature's narrator loads only for a run that has its ledger module. */
export function loadNarrators(plan: RunPlan): Promise<readonly Narrator[]> {
  const modules = listModules(plan);
  const narrating = features.filter(
    ({ ledger, hasNarrator }) => hasNarrator && ledger && modules.includes(ledger),
  );
  return Promise.all(
    narrating.map(async ({ id }) => (await import(`../features/${id}/narrator.ts`)).narrator),
  );
}
