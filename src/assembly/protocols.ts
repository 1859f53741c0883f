/** The protocols that this thread knows: the packs of the registry, and those from a user's files. */
import type { Manifest } from '../core/kernel/protocol.ts';
import { withGenericBehaviours } from '../core/replica/behaviours/generic.ts';
import type { Pack } from '../protocols/pack.ts';
import * as registry from '../protocols/registry.ts';
import { loaded } from './loaded.ts';

export const packs: readonly Pack[] = Object.values(registry).sort((a, b) => a.order - b.order);

export const builtIn = byId(packs.map(({ definition }) => definition));

export let protocols = builtIn;
loaded.protocols = protocols;
loaded.packs = packs;

/** Protocols from a user's files come first, in place of any earlier ones and of those with their names. */
export function register(custom: readonly Manifest[]): void {
  const added = byId(custom);
  protocols = { ...added, ...builtIn, ...added };
  loaded.protocols = protocols;
  loaded.customIds = Object.keys(added);
}

/** Adds the lies that every protocol has. */
function byId(manifests: readonly Manifest[]): Readonly<Record<string, Manifest>> {
  return Object.fromEntries(manifests.map((manifest) => [manifest.id, withGenericBehaviours(manifest)]));
}
