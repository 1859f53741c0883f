/** The calls of the lessons' service. */
import { type FeatureCaller, featureCalls } from '../../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const lessonCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'course/lessons');
