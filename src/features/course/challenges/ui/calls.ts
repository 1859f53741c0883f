/** The calls of the challenges' service. */
import { type FeatureCaller, featureCalls } from '../../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const challengeCalls = (engine: FeatureCaller) =>
  featureCalls<typeof service>(engine, 'course/challenges');
