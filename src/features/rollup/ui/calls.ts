/** The calls of the rollup's service. */
import { type LabCaller, labCalls } from '../../../engine/lab-calls.ts';
import type { service } from '../service.ts';

export const rollupCalls = (engine: LabCaller) => labCalls<typeof service>(engine, 'rollup');
