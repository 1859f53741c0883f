/** The calls of the market's service. */
import { type LabCaller, labCalls } from '../../../engine/lab-calls.ts';
import type { service } from '../service.ts';

export const marketCalls = (engine: LabCaller) => labCalls<typeof service>(engine, 'market');
