/** A rollup on the replicated ledger: who can lie about it, and what that costs. */

import type { Feature } from '../../registry/feature.ts';
import { rollupModule } from './model/ledger.ts';
export const rollup: Feature = {
  id: 'rollup',
  order: 20,
  isLab: true,
  ledger: rollupModule,
  commands: 'labs',
  hasPhrases: true,
  figures: ['dispute', 'unwatched'],
};
