/** Slides that are recorded in the sandbox, and presented there. */
import type { Feature } from '../../registry/feature.ts';

export const deck: Feature = { id: 'deck', order: 7 };
