/** The calls of the proofs' service. */
import { type FeatureCaller, featureCalls } from '../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const proofCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'proofs');
