/** Asks the registry for a protocol's proof. Without one, Algorithm and the search use its conditions. */
import type { Proof } from '../../core/proof/proof.ts';
import { features } from '../../registry/features.ts';
import { loaded } from '../loaded.ts';

/** A user's protocol has no proof, even under the name of a built-in one. */
export async function loadProof(protocol: string): Promise<Proof | undefined> {
  if (loaded.customIds.includes(protocol)) return undefined;
  return features.find((feature) => feature.loadProof)?.loadProof?.(protocol);
}
