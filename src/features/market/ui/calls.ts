/** The calls of the market's service. */
import { type FeatureCaller, featureCalls } from '../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const marketCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'market');
