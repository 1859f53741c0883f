/** What the engine loads from the labs: a service at its first call, and the narrators of a run. */
import { listModules } from '../assembly/ledger.ts';
import type { RunPlan } from '../core/sim/plan.ts';
import { labs } from '../registry/features.ts';
import { answerCall, type Calls, type Service } from '../session/open/call.ts';
import type { OpenSession } from '../session/open/open-session.ts';
import type { Narrator } from '../session/run/narrator.ts';
import type { LabCaller } from './lab-calls.ts';

export function labCaller(session: OpenSession): LabCaller {
  const loaded = new Map<string, Calls>();
  return {
    async lab(id, name, asked) {
      const calls = loaded.get(id) ?? (await loadLabService(id))?.(session);
      const call = calls?.[name];
      if (calls === undefined || call === undefined)
        throw new Error(`expected a call of a lab, found "${name}" of "${id}"`);
      loaded.set(id, calls);
      return answerCall(session, call, asked);
    },
  };
}

/** The registry does not import the services, or the replicas' workers would carry them too. */
async function loadLabService(id: string): Promise<Service | undefined> {
  if (!labs.some((lab) => lab.id === id)) return undefined;
  return (await import(`../features/${id}/service.ts`)).service;
}

/** A lab's narrator loads only for a run that has its ledger module. */
export function loadNarrators(plan: RunPlan): Promise<readonly Narrator[]> {
  const modules = listModules(plan);
  const narrating = labs.filter(
    ({ ledger, hasNarrator }) => hasNarrator && ledger && modules.includes(ledger),
  );
  return Promise.all(
    narrating.map(async ({ id }) => (await import(`../features/${id}/narrator.ts`)).narrator),
  );
}
