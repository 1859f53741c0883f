/** Reads a session or entries of the catalogue, and first loads the packs that they need. */

import { toCatalogueListing } from '../../assembly/catalogue/sections.ts';
import { loaded } from '../../assembly/loaded.ts';
import { findScenario, loadedIds } from '../../assembly/on-demand/catalogue.ts';
import { known } from '../../assembly/on-demand/known.ts';
import {
  loadCatalogued,
  loadEverything,
  loadLabs,
  loadPackFor,
  loadRowParser,
  retryWithAllLoaded,
} from '../../assembly/on-demand/load.ts';
import { type PageSession, readSession } from '../run/page-session.ts';
import type { Problem } from '../run/problem.ts';
import type { CatalogueEntry, SessionSource } from '../run/sources.ts';

export async function loadSession(source: SessionSource): Promise<PageSession | Problem> {
  if (source.kind === 'catalogue') await loadCatalogued(source.id);
  else await Promise.all([loadPackFor(source.kind === 'json' ? source.value : source.scenario), loadLabs()]);
  if (source.kind === 'json' && source.rows !== undefined) await loadRowParser();
  return retryWithAllLoaded(() => readSession(source));
}

/**
 * The entry of the scenario with this id, or the entries of the protocol with it. For any other id, or none,
 * the whole catalogue.
 * @param protocol the protocol that a link names beside the id
 */
export async function loadEntries(id?: string, protocol?: string): Promise<readonly CatalogueEntry[]> {
  await (id === undefined ? loadEverything() : loadCatalogued(id, protocol));
  const entry = id === undefined ? null : findCatalogueEntry(id);
  const isProtocol = id !== undefined && Object.hasOwn(known.protocols, id);
  if (isProtocol) return catalogueEntries().filter((candidate) => candidate.protocol === id);
  return entry === null ? catalogueEntries() : [entry];
}

/** Listing the catalogue checks every scenario, so the whole list is made once. */
const listed = new WeakMap<object, readonly CatalogueEntry[]>();

/** The entries of all scenarios that are loaded. */
export function catalogueEntries(): readonly CatalogueEntry[] {
  const ids = new Set([...loadedIds(), ...loaded.customScenarios.map(({ id }) => id)]);
  const entries = listed.get(loaded.protocols) ?? [...ids].flatMap((id) => findCatalogueEntry(id) ?? []);
  if (loaded.isComplete) listed.set(loaded.protocols, entries);
  return entries;
}

/** Null if no such scenario is loaded. */
export function findCatalogueEntry(id: string): CatalogueEntry | null {
  const scenario = findScenario(id, known);
  if (scenario === null) return null;
  const { title, story, protocol, seed } = scenario;
  const { title: protocolTitle = protocol.id, spec } = loaded.protocols[protocol.id] ?? {};
  const named = { protocol: protocol.id, protocolTitle, ...(spec && { solves: spec.solves }) };
  return {
    id,
    title,
    story,
    ...named,
    replicas: protocol.replicas,
    seed,
    scenario,
    ...toCatalogueListing(scenario),
  };
}
