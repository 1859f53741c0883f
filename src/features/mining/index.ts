/** Races between miners: how many blocks make a payment safe? */
import type { Feature } from '../../registry/feature.ts';

export const mining: Feature = { id: 'mining', order: 50, isLab: true };
