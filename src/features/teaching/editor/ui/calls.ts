/** The calls of the editor's service. */
import { type FeatureCaller, featureCalls } from '../../../../engine/feature-calls.ts';
import type { service } from '../service.ts';

export const editorCalls = (engine: FeatureCaller) => featureCalls<typeof service>(engine, 'teaching/editor');
