/** Several protocols under the same conditions: in a race, under a steady load, and all in one table. */
import type { Feature } from '../../registry/feature.ts';

export const compare: Feature = {
  id: 'compare',
  paths: ['throughput', 'choose'],
  order: 45,
  isLab: true,
  commands: 'labs',
  figures: ['protocols', 'throughput', 'connections'],
};
