/** Loads the proof of one protocol. The registry cannot hold this list, because every lesson loads it. */
import type { Proof } from '../../../core/proof/proof.ts';
import { served } from '../protocols/served.ts';

export function importProof(protocol: string): Promise<Proof> | undefined {
  if (!served.includes(protocol)) return undefined;
  return import(`../protocols/${protocol}/proof.ts`).then((module) => module.proof);
}
