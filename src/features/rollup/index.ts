/** A rollup on the replicated ledger: who can lie about it, and what that costs. */

import type { Lab } from '../../registry/feature.ts';
import { rollupModule } from './model/ledger.ts';
export const rollup: Lab = {
  id: 'rollup',
  order: 20,
  ledger: rollupModule,
  hasCommand: true,
  hasPhrases: true,
  figures: ['dispute', 'unwatched'],
};
