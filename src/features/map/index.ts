/** Replicas in cities, and what the distances between them cost a payment. */
import type { Lab } from '../../registry/feature.ts';

export const map: Lab = { id: 'map', order: 40 };
