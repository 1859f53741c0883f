/** The calls of the rollup's service. */
import { type FeatureCaller, featureCalls } from '../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const rollupCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'rollup');
