/**
 * Calls that other screens leave for the sandbox's own engine. It gets them when the sandbox is next shown.
 */
import type { EngineApi } from '../../../engine/engine.ts';

type Call = (engine: EngineApi) => unknown;

const MAX_CALLS = 20;

let queue: readonly Call[] = [];

export function queueForSandbox(call: Call): void {
  queue = [...queue, call].slice(-MAX_CALLS);
}

export function runQueuedCalls(engine: EngineApi): void {
  for (const call of queue) void call(engine);
  queue = [];
}
