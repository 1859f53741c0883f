/**
 * What this thread has loaded. A program that imports `known.ts` has all of it from its start. A worker of
 * the page starts with nothing, and loads what its runs need (ADR 10).
 */

import { invariant } from '../core/kernel/assert.ts';
import type { Manifest } from '../core/kernel/protocol.ts';
import type { LedgerModule } from '../core/ledger/module.ts';
import { createDeclaration } from '../core/ledger/modules.ts';
import type { createExplainer } from '../core/run/stall/explain.ts';
import type { ParseRows } from '../core/scenario/rows/workload.ts';
import type { Known } from '../core/scenario/types.ts';
import type { Pack } from '../protocols/pack.ts';
import type { Feature, GeneratedScenario } from '../registry/feature.ts';

export const loaded = {
  /** True once `known.ts` has been imported. */
  isComplete: false,
  protocols: {} as Readonly<Record<string, Manifest>>,
  packs: [] as readonly Pack[],
  /** The ids of the protocols from a user's files, and a first scenario for each. */
  customIds: [] as readonly string[],
  customScenarios: [] as NonNullable<Known['scenarios']>,
  /** Empty until `ledger-modules.ts` has been imported. */
  labs: [] as readonly Feature[],
  generated: [] as readonly GeneratedScenario[],
  ledgerModules: [] as readonly LedgerModule[],
  /** What files and the page know of the ledger with these modules. */
  declaration: createDeclaration([]),
  cities: undefined as Known['cities'],
  parseRows: undefined as ParseRows | undefined,
  explainer: undefined as typeof createExplainer | undefined,
};

/**
 * Finds the manifest of a protocol. Scenarios are checked first, so an unknown name is a programming error.
 */
export function getManifest(protocol: string): Manifest {
  const manifest = loaded.protocols[protocol];
  invariant(manifest !== undefined, `expected a protocol of the registry, found ${protocol}`);
  return manifest;
}

/** A user's protocol may have the name of a built-in one, whose pack does not apply to it. */
export function findPack(protocol: string): Pack | undefined {
  if (loaded.customIds.includes(protocol)) return undefined;
  return loaded.packs.find(({ definition }) => definition.id === protocol);
}

/** The id under which a scenario's captions and questions are kept. */
export function idOfTexts(id: string): string {
  return loaded.packs.find(({ opensOn }) => opensOn === id)?.lookAlike ?? id;
}
