/** Replicas in cities, and what the distances between them cost a payment. */
import type { Feature } from '../../registry/feature.ts';

export const map: Feature = { id: 'map', order: 40, isLab: true };
