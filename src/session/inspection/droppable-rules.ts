/** Lists a protocol's planted bugs as the rules that they drop, each with its run and its proof. */
import { getManifest, loaded } from '../../assembly/loaded.ts';
import { loadPack } from '../../assembly/on-demand/load.ts';
import type { Proof } from '../../core/proof/proof.ts';
import { findResult, type Outcome } from '../../core/proof/results.ts';
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import { describeDropped } from '../../core/text/listing.ts';

export interface DroppableRule {
  /** The name of the planted bug. */
  readonly id: string;
  readonly rule: string;
  /** What replicas do without the rule, and what follows from that. */
  readonly instead: string;
  readonly why: string;
  readonly source: string;
  /** Null if no run is prepared. The scenario of a harmless change violates no guarantee. */
  readonly scenario: { readonly id: string; readonly isHarmless: boolean } | null;
  /** The solver's result if only this rule is dropped. Null if no model covers the rule. */
  readonly proof: Outcome | null;
}

export async function loadDroppableRules(protocol: string): Promise<readonly DroppableRule[]> {
  await loadPack(protocol);
  const proof = await loadProof(protocol);
  const manifest = getManifest(protocol);
  return Object.entries(manifest.bugs).map(([id, bug]) => {
    const run = findPreparedRun(protocol, id);
    return {
      id,
      rule: describeDropped(manifest, bug),
      instead: bug.instead ?? '',
      why: bug.why,
      source: bug.source ?? manifest.rules[bug.rule]?.source ?? '',
      scenario: run ? { id: run.id, isHarmless: run.until?.violated === undefined } : null,
      proof: (proof && findResult(proof, [id])?.result) ?? null,
    };
  });
}

/** The protocol's pack must be loaded. */
export async function loadProof(protocol: string): Promise<Proof | undefined> {
  return (await findPack(protocol)?.proof?.())?.proof;
}

export function findPreparedRun(protocol: string, bug: string): ScenarioSource | undefined {
  const { scenarios = [], plantedBugs = [], endlessRuns = {} } = findPack(protocol) ?? {};
  const endless = scenarios.filter(({ id }) => id in endlessRuns);
  return [...endless, ...plantedBugs].find((run) => run.protocol.bugs?.includes(bug));
}

/** A user's protocol may have the name of a built-in one, whose pack does not apply to it. */
export function findPack(protocol: string): (typeof loaded.packs)[number] | undefined {
  if (loaded.customIds.includes(protocol)) return undefined;
  return loaded.packs.find(({ definition }) => definition.id === protocol);
}
