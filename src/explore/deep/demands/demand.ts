/** A demand is something that the deep swarm expects of a protocol, although no verdict promises it. */

import type { TraceEvent } from '../../../core/kernel/trace.ts';
import type { EngineState } from '../../../core/sim/state.ts';

/** Takes every event of a run. Returns how the run has missed the demand, or null. */
export type Demand = (event: TraceEvent, state: EngineState) => string | null;

export function isRequestOrCommand(event: TraceEvent): boolean {
  return event.kind === 'command' || (event.kind === 'client' && event.action.kind === 'submitted');
}
