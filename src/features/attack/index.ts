/** The page of the search for attacks. The search itself is in src/explore/attack. */
import type { Lab } from '../../registry/feature.ts';

export const attack: Lab = { id: 'attack', order: 60 };
