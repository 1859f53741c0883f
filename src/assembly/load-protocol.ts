/** Loads one protocol without its scenarios, unless this thread has it already. */
import { invariant } from '../core/kernel/assert.ts';
import type { Manifest } from '../core/kernel/protocol.ts';
import { withGenericBehaviours } from '../core/replica/behaviours/generic.ts';
import { loaded } from './loaded.ts';

/** A protocol's folder, and the export of its `index.ts`, are named as its id. */
export async function loadProtocol(id: string): Promise<Manifest> {
  const present = loaded.protocols[id];
  if (present !== undefined) return present;
  const definition: Manifest | undefined = (await import(`../protocols/${id}/index.ts`))[id];
  invariant(definition !== undefined, `expected a protocol of the registry, found ${id}`);
  const manifest = withGenericBehaviours(definition);
  loaded.protocols = { [id]: manifest, ...loaded.protocols };
  return manifest;
}
