/** The calls of the figures' service. */
import { type FeatureCaller, featureCalls } from '../../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const figureCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'course/figures');
