/** The page of the search for attacks. The search itself is in src/explore/attack. */
import type { Feature } from '../../registry/feature.ts';

export const attack: Feature = { id: 'attack', order: 60, isLab: true };
