/** The calls of practice's service. */
import { type FeatureCaller, featureCalls } from '../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const practiceCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'practice');
