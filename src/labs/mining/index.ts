/** Races between miners: how many blocks make a payment safe? */
import type { Lab } from '../lab.ts';

export const mining: Lab = { id: 'mining', order: 50 };
