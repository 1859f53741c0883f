/** Models of protocols, with their proofs of agreement. */

import type { Feature } from '../../registry/feature.ts';

export const proofs: Feature = {
  id: 'proofs',
  order: 3,
  commands: 'checking',
  loadProof: (protocol) => import('./model/import-proof.ts').then((module) => module.importProof(protocol)),
};
