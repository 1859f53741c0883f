/**
 * Counts communication steps in the way of Lamport's clock (Communications of the ACM 21(7), 1978). An event
 * is one step after its cause, and never before an earlier event on its lane. Routine messages add no step,
 * because they lead to no decision. Events without a cause, such as a command or a client's request, get the
 * latest step so far.
 */

import { endpointIndex, firstClientIndex } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { receivedMessage } from './taken-in.ts';
import type { TraceIndex } from './trace-index.ts';

/** The state that the clock needs to continue from a cursor. */
export interface StepEdge {
  /** The last step on each lane: replicas, then clients. */
  readonly lanes: readonly number[];
  /** The latest step of the run. */
  readonly latest: number;
}

export class StepClock {
  private readonly lanes: number[];
  private latest: number;
  private readonly replicas: number;

  constructor(replicas: number, { lanes, latest }: StepEdge = { lanes: [], latest: 0 }) {
    this.replicas = replicas;
    this.lanes = lanes.slice();
    this.latest = latest;
  }

  get edge(): StepEdge {
    return { lanes: this.lanes.slice(), latest: this.latest };
  }

  /** The step of the next event. `index` must contain all earlier events. */
  stepOf(event: TraceEvent, index: TraceIndex, idleTypes: readonly string[]): number {
    const taken = receivedMessage(event);
    const travelled = taken !== null && !idleTypes.includes(taken.message.type) ? 1 : 0;
    const caused = event.cause < 0 ? this.latest : index.stepOf(event.cause) + travelled;
    const lane = this.laneOf(event);
    const step = lane === null ? caused : Math.max(caused, this.lanes[lane] ?? 0);
    this.note(event.kind === 'lost' ? null : lane, step);
    return step;
  }

  /** Records the step of an event. `lane` is null when the event does not advance a lane. */
  note(lane: number | null, step: number): void {
    this.latest = Math.max(this.latest, step);
    if (lane !== null) this.lanes[lane] = Math.max(this.lanes[lane] ?? 0, step);
  }

  laneOfPlace(place: number): number {
    return place < firstClientIndex ? place : place - firstClientIndex + this.replicas;
  }

  /** Null for a command that concerns no single replica. */
  private laneOf(event: TraceEvent): number | null {
    switch (event.kind) {
      case 'replica':
        return event.replica;
      case 'client':
        return this.laneOfPlace(endpointIndex(event.client));
      case 'lost':
        return this.laneOfPlace(endpointIndex(event.envelope.to));
      case 'command':
        return 'replica' in event.command ? event.command.replica : null;
    }
  }
}
