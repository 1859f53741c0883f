/**
 * Finds the moment at which a replica that was down or cut off is sent what it has missed. Such messages are
 * resends, which Deliver would pass over. Only the first that follows an absence is told.
 */
import type { Endpoint, ReplicaId, Slot } from '../../core/kernel/ids.ts';
import type { Envelope, ReplicaEvent, TraceEvent } from '../../core/kernel/trace.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import { cachedSummary } from '../frames/frame-of.ts';
import type { Fact } from '../frames/narration.ts';
import type { PageRun } from '../run/page-run.ts';

export class SupplyFacts {
  private readonly run: PageRun;
  /** The replicas that a crash or a cut has cost a message, and that nobody has supplied since. */
  private readonly unsupplied = new Set<Endpoint>();

  constructor(run: PageRun) {
    this.run = run;
  }

  /**
   * @param facts the other facts of this event
   * @param checkpoint the slot of the last checkpoint. A transfer of its state has stops of its own.
   */
  read(event: TraceEvent, facts: readonly Fact[], checkpoint: Slot): readonly Fact[] {
    for (const { kind, code, others = [] } of facts) {
      if (kind !== 'lost' || (code !== 'crashed' && code !== 'cut') || !this.followsAct(event)) continue;
      for (const end of others) this.unsupplied.add(end);
    }
    if (event.kind !== 'replica') return [];
    return [...this.unsupplied].flatMap((to) =>
      typeof to === 'number' ? this.readSupply(event, to, checkpoint) : [],
    );
  }

  private readSupply(event: ReplicaEvent, to: ReplicaId, checkpoint: Slot): readonly Fact[] {
    const { recording, assembly } = this.run;
    const [first] = listSupplies(this.run, event, to);
    if (first === undefined) return [];
    const [has, needs] = [to, event.replica].map((id) => this.executedSlot(id, event.index));
    if (has === undefined || needs === undefined || has >= needs) return [];
    if (recording.pictureAt(event.index).replicas[to]?.status !== 'up') return [];
    this.unsupplied.delete(to);
    if (has < checkpoint) return [];
    const message = cachedSummary(first.message, assembly.manifest);
    const head = { weight: 'essential', event: event.index, who: [event.replica] } as const;
    return [{ ...head, kind: 'supply', others: [to], message, because: { has, needs } }];
  }

  /** Undefined for a liar, and for a replica without a state. */
  private executedSlot(replica: ReplicaId, cursor: number): number | undefined {
    const state = this.run.recording.stateAt(replica, cursor);
    if (!state || state.behaviour) return undefined;
    return this.run.assembly.manifest.glyph(state.protocol, this.run.contextOf(replica)).executedSlot;
  }

  /** A prepared run keeps the stops that its author saw. */
  private followsAct({ at }: TraceEvent): boolean {
    return this.run.session.interventions.some(({ atMs }) => toMicroseconds(atMs) <= at);
  }
}

/** What a step sends in answer to this replica alone: resends, or a message that carries several values. */
export function listSupplies(run: PageRun, { input, sent }: ReplicaEvent, to: Endpoint): readonly Envelope[] {
  const { manifest } = run.assembly;
  if (input.kind !== 'message' || input.envelope.from !== to || sent.some((one) => one.to !== to)) return [];
  return sent.filter(
    ({ message, resend, lost }) =>
      lost === null &&
      !manifest.idleTypes.includes(message.type) &&
      (resend || cachedSummary(message, manifest).carried !== undefined),
  );
}
