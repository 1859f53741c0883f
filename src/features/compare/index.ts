/** Several protocols under the same conditions: in a race, under a steady load, and all in one table. */
import type { Lab } from '../../registry/feature.ts';

export const compare: Lab = {
  id: 'compare',
  paths: ['throughput', 'choose'],
  order: 45,
  hasCommand: true,
  figures: ['protocols', 'throughput', 'connections'],
};
