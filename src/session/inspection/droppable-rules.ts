/** Lists a protocol's planted bugs as the rules that they drop, each with its run and its proof. */

import { findPack, getManifest } from '../../assembly/loaded.ts';
import { known } from '../../assembly/on-demand/known.ts';
import { loadPack } from '../../assembly/on-demand/load.ts';
import { loadProof } from '../../assembly/on-demand/proof.ts';
import { findResult, type Outcome } from '../../core/proof/results.ts';
import { people } from '../../core/scenario/builders.ts';
import { plantedBugScenario, type StoredRun } from '../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { validateScenario } from '../../core/scenario/validate.ts';
import { describeDropped } from '../../core/text/listing.ts';
import type { SessionSource } from '../run/sources.ts';

export interface DroppableRule {
  /** The name of the planted bug. */
  readonly id: string;
  readonly rule: string;
  /** What replicas do without the rule, and what follows from that. */
  readonly instead: string;
  readonly why: string;
  /** Why other rules make up for this one. Null if we know no such argument. */
  readonly coveredBy: string | null;
  readonly source: string;
  /** Null if no run is prepared. The scenario of a harmless change violates no guarantee. */
  readonly scenario: {
    readonly id: string;
    readonly source: SessionSource;
    readonly isHarmless: boolean;
  } | null;
  /** The solver's result if only this rule is dropped. Null if no model covers the rule. */
  readonly proof: Outcome | null;
}

export interface PreparedRun {
  readonly scenario: ScenarioSource;
  /** A stored run with all defaults. Null for a scenario of the catalogue, which its id opens. */
  readonly stored: Scenario | null;
  /** The setting of an endless run, in words. Null for any other run. */
  readonly needs: string | null;
}

export async function loadDroppableRules(protocol: string): Promise<readonly DroppableRule[]> {
  await loadPack(protocol);
  const proof = await loadProof(protocol);
  const manifest = getManifest(protocol);
  const rules = Object.entries(manifest.bugs).map(async ([id, bug]) => {
    const run = await loadPreparedRun(protocol, id);
    return {
      id,
      rule: describeDropped(manifest, bug),
      instead: bug.instead ?? '',
      why: bug.why,
      coveredBy: bug.coveredBy ?? null,
      source: bug.source ?? manifest.rules[bug.rule]?.source ?? '',
      scenario: run ? describeScenario(run) : null,
      proof: (proof && findResult(proof, [id])?.result) ?? null,
    };
  });
  return Promise.all(rules);
}

export async function loadPreparedRun(protocol: string, bug: string): Promise<PreparedRun | undefined> {
  const pack = findPack(protocol);
  if (pack === undefined) return undefined;
  const { scenarios, plantedBugs, endlessRuns = {} } = pack;
  const endless = scenarios.filter(({ id }) => id in endlessRuns);
  const listed = [...endless, ...plantedBugs].find((run) => run.protocol.bugs?.includes(bug));
  if (listed !== undefined) return { scenario: listed, stored: null, needs: endlessRuns[listed.id] ?? null };
  const stored = (await pack.storedRuns?.())?.storedRuns[bug];
  return stored && completeStoredRun(protocol, bug, stored);
}

function completeStoredRun(protocol: string, bug: string, { needs, ...run }: StoredRun): PreparedRun {
  const title = getManifest(protocol).bugs[bug]?.title ?? bug;
  const planted = plantedBugScenario({
    bug,
    title: title.replace(/^[^:]*:/, 'Bug:'),
    names: people(4),
    ...run,
    protocol: { ...run.protocol, id: protocol },
  });
  // An id that begins with "bug-" would suggest that `run` can open it by name.
  const scenario = { ...planted, id: bug };
  const checked = validateScenario(scenario, known);
  if (!checked.ok) throw new Error(`${checked.problem}, in the stored run of ${bug}`);
  return { scenario, stored: checked.value, needs: needs ?? null };
}

function describeScenario({ scenario, stored }: PreparedRun): DroppableRule['scenario'] {
  const { id, until } = scenario;
  const source: SessionSource = stored ? { kind: 'json', value: scenario } : { kind: 'catalogue', id };
  return { id, source, isHarmless: until?.violated === undefined };
}
