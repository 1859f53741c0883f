/** Races between miners: how many blocks make a payment safe? */
import type { Lab } from '../../registry/feature.ts';

export const mining: Lab = { id: 'mining', order: 50 };
