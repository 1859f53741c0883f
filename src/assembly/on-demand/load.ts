/**
 * Loads the pack that a run needs, and no other. Each function only guesses where to look. If the guess
 * fails, everything is loaded, so no result depends on it (ADR 10).
 */
import { normaliseId } from '../../core/scenario/ids.ts';
import type { Pack } from '../../protocols/pack.ts';
import { loadProtocol } from '../load-protocol.ts';
import { loaded } from '../loaded.ts';
import { loadedSources } from './catalogue.ts';

/** The only pack whose scenarios have ids that do not begin with the pack's name. */
const UNPREFIXED_PACK = 'pbft';

export async function loadEverything(): Promise<void> {
  await import('../known.ts');
}

/** Loads the scenarios and ledger modules of the labs. No scenario of a protocol's own needs them. */
export async function loadLabs(): Promise<void> {
  await import('../ledger-modules.ts');
}

/** Loads the pack of this name, if there is one. */
export async function loadPack(typed: unknown): Promise<void> {
  // Only the server of `quorumscope try` sets this value. Its protocol may replace any pack.
  if ('ownProtocol' in globalThis) await loadEverything();
  const id = typeof typed === 'string' ? normaliseId(typed) : '';
  if (!/^[a-z-]{1,40}$/.test(id) || hasPack(id)) return;
  const [file] = await Promise.all([import(`../../protocols/${id}/pack.ts`), loadProtocol(id)]).catch(
    () => [],
  );
  if (file !== undefined && !hasPack(id)) loaded.packs = [...loaded.packs, ...Object.values<Pack>(file)];
}

function hasPack(id: string): boolean {
  return loaded.isComplete || loaded.packs.some(({ definition }) => definition.id === id);
}

/**
 * Loads the scenario of the catalogue, or the protocol, that has this id.
 * @param protocol the protocol that a link names beside the id
 */
export async function loadCatalogued(id: string, protocol?: string): Promise<void> {
  const [first, second] = id.split('-');
  for (const guess of [null, protocol, first, `${first}-${second}`, UNPREFIXED_PACK]) {
    await loadPack(guess);
    const owner = findProtocolOf(id);
    if (owner !== undefined) return loadPack(owner);
    // The scenarios of a protocol include those that the labs play with it.
    if (hasPack(id)) return loadLabs();
  }
  await loadLabs();
  const owner = findProtocolOf(id);
  await (owner === undefined ? loadEverything() : loadPack(owner));
}

function findProtocolOf(scenario: string): string | undefined {
  return loadedSources().find(({ id }) => id === scenario)?.protocol.id;
}

/** The keys of a scenario or a session that name a pack. Unchecked data may have any type there. */
interface Unchecked {
  readonly session?: { readonly scenario?: unknown } | null;
  readonly protocol?: { readonly id?: unknown } | null;
}

/** Loads the pack of a scenario or a session that is not checked yet. */
export function loadPackFor(file: unknown): Promise<void> {
  const scenario = (file as Unchecked | null)?.session?.scenario ?? file;
  if (typeof scenario === 'string') return loadCatalogued(scenario);
  return loadPack((scenario as Unchecked | null)?.protocol?.id);
}

/** Loads the reader of CSV and JSON files with rows. */
export async function loadRowParser(): Promise<void> {
  loaded.parseRows ??= (await import('../../core/scenario/rows/rows.ts')).parseRows;
}

/** Repeats a check that refuses, with everything loaded. So its sentence lists all that exists. */
export async function retryWithAllLoaded<Result extends object>(check: () => Result): Promise<Result> {
  const result = check();
  if (loaded.isComplete || !('problem' in result)) return result;
  await loadEverything();
  return check();
}
