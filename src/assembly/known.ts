/**
 * All that a scenario file may name: operations of the ledger, cities, and protocols with their lies, bugs,
 * options and messages. Importing this file loads all of it.
 */
import type { Manifest } from '../core/kernel/protocol.ts';
import { expectedCity, findCity } from '../core/scenario/places/cities.ts';
import { parseRows } from '../core/scenario/rows/rows.ts';
import { loaded } from './loaded.ts';
import { firstScenario } from './own/first-scenario.ts';
import { manifestFrom, type ProtocolModule } from './own/manifest.ts';
import { register } from './protocols.ts';

export { known } from './on-demand/known.ts';

loaded.cities = { findCity, expectedCity };
loaded.parseRows = parseRows;
loaded.isComplete = true;

/** Sets the protocols that this thread knows besides the built-in ones. */
export function setOwnProtocols(...own: readonly Manifest[]): void {
  register(own);
  loaded.ownScenarios = own.map(firstScenario);
}

// Only the server of `quorumscope try` puts this value into the workers of the page.
const { ownProtocol } = globalThis as { readonly ownProtocol?: ProtocolModule };
if (ownProtocol !== undefined) setOwnProtocols(manifestFrom(ownProtocol));
