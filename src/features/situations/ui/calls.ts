/** The calls of the situations' service. */
import { type FeatureCaller, featureCalls } from '../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const situationCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'situations');
