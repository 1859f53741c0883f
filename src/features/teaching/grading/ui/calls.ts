/** The calls of the grader's service. */
import { type FeatureCaller, featureCalls } from '../../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const gradingCalls = (engine: FeatureCaller) =>
  featureCalls<typeof service>(engine, 'teaching/grading');
