/** Demands that honest replicas do not send more and more once the requests and the faults have stopped. */

import { isClient } from '../../../core/kernel/ids.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import type { EngineState } from '../../../core/sim/state.ts';
import { limits, scaleEvents } from '../limits.ts';
import { type Demand, isRequestOrCommand } from './demand.ts';

const SECOND = 1_000_000;

export function watchRisingTraffic(): Demand {
  const { factor, seconds, messages } = limits.rising;
  let secondBegan = 0;
  let earlier: readonly number[] = [];
  let current = 0;
  return (event, state) => {
    if (isRequestOrCommand(event) || event.at >= secondBegan + 2 * SECOND) {
      secondBegan = event.at;
      earlier = [];
      current = 0;
    } else if (event.at >= secondBegan + SECOND) {
      secondBegan += SECOND;
      earlier = [...earlier, current].slice(-seconds);
      current = 0;
    }
    current += countHonestMessages(event, state);
    if (earlier.length < seconds || current < scaleEvents(messages, state.replicas.length)) return null;
    const counts = [...earlier, current];
    if (counts.some((count, index) => count <= factor * (counts[index - 1] ?? 0))) return null;
    return (
      'The traffic keeps rising after the last request and the last fault. In successive seconds, ' +
      `honest replicas sent ${earlier.join(', ')} and at least ${current} messages.`
    );
  };
}

/** The answers to a liar do not count, because it can ask as often as it likes. */
function countHonestMessages(event: TraceEvent, { monitor: { world } }: EngineState): number {
  if (event.kind !== 'replica' || world.hasLied(event.replica)) return 0;
  const from = event.input.kind === 'message' ? event.input.envelope.from : event.replica;
  return !isClient(from) && world.hasLied(from) ? 0 : event.sent.length;
}
