/**
 * The engine behind the page: one open session, and the services that answer calls about it. It owns the run
 * and its history, so the page keeps nothing large (ADR 1). A new call needs only the file of its service.
 */

import '../assembly/known.ts';
import type { StartWorker } from '../core/run/worker-host.ts';
import { limits, type RetentionLimits } from '../session/limits.ts';
import type { Remote, Service } from '../session/open/call.ts';
import type { OpenSession } from '../session/open/open-session.ts';
import { outlineService } from '../session/outline/service.ts';
import type { FeatureCaller } from './feature-calls.ts';
import { featureCaller } from './feature-services.ts';
import {
  collectCalls,
  createSession,
  firstServices,
  makeCall,
  type PartCaller,
  partCaller,
} from './first-calls.ts';
import { sessionServices } from './session-calls.ts';

const services = [...firstServices, ...sessionServices, outlineService] as const satisfies readonly Service[];

type CallsOf<List> = List extends readonly [(session: OpenSession) => infer First, ...infer Rest]
  ? First & CallsOf<Rest>
  : unknown;

/**
 * The calls of all services. A call may depend on what an earlier one simulated, so they go one at a time.
 */
export interface EngineApi extends Remote<CallsOf<typeof services>>, FeatureCaller, PartCaller {}

/** Without `startWorker`, all replicas run on the engine's thread. */
export function createEngine(
  startWorker: StartWorker | null = null,
  keeping: RetentionLimits = limits,
): EngineApi {
  return engineForSession(createSession(startWorker, keeping));
}

export function engineForSession(session: OpenSession): EngineApi {
  const calls = { ...featureCaller(session), ...collectCalls(session, services) };
  const parts = partCaller(session, (name, asked) => makeCall(calls, name, asked));
  // The type of the engine follows from the same list.
  return { ...parts, ...calls } as unknown as EngineApi;
}
