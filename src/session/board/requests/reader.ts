/**
 * Reads where a request stands at each replica. It combines the notes of the run with what protocols declare
 * for the board, and knows no single protocol. What a protocol does not declare is left out, never guessed.
 */
import { requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Hex, ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import { type Request, sameRequest } from '../../../core/kernel/message.ts';
import { isSameRequest, type RequestId, type StateAtReplica } from '../../frames/requests.ts';
import { lastReplyTo, listWaiting } from '../../history/client-records.ts';
import { findContact, type RequestNote } from '../../history/request-log.ts';
import type { LoggedExecution } from '../../history/work-log.ts';
import type { BoardSource, HeldState, Holder } from '../source.ts';
import { listPlaces, type Placed } from './places.ts';

/** What the run has recorded about one request, up to the cursor. */
export interface History {
  readonly request: Request;
  readonly notes: readonly RequestNote[];
  /** All executions of the slots in which some replica has executed it, the oldest first. */
  readonly executions: readonly LoggedExecution[];
}

type Result = { readonly kind: 'executed' | 'refused'; readonly reason?: string };

/** A holder belongs to one moment, for which the board and the list each have a reader. */
const placesByHolder = new WeakMap<Holder, readonly Placed[]>();

export class RequestReader {
  readonly source: BoardSource;

  constructor(source: BoardSource) {
    this.source = source;
  }

  notesOf(id: RequestId): readonly RequestNote[] {
    return this.source.run.recording.log.requests.notesOf(id, this.source.frame.cursor);
  }

  timeOf({ cursor }: { readonly cursor: number }): TimeUs {
    return this.source.run.recording.log.index.timeOf(cursor - 1);
  }

  /** By replica. Null for those that a local view does not show. */
  statesOf(request: Request): readonly (StateAtReplica | null)[] {
    const { frame, holders } = this.source;
    const history = this.historyOf(request);
    const states: (StateAtReplica | null)[] = frame.replicas.map(() => null);
    for (const holder of holders) states[holder.id] = this.stateAt(holder, history);
    return states;
  }

  placesOf(holder: Holder, request: Request): readonly Placed[] {
    return this.placesAt(holder).filter(({ requests }) =>
      requests.some((other) => sameRequest(other, request)),
    );
  }

  /** A crashed replica holds nothing. */
  waitingAt({ id, held }: Holder): readonly Request[] {
    const { run, frame } = this.source;
    if (frame.replicas[id]?.status === 'crashed') return [];
    return listWaiting(run.assembly.manifest, held?.protocol).map(({ request }) => request);
  }

  placesAt(holder: Holder): readonly Placed[] {
    const { held } = holder;
    return getOrInsert(placesByHolder, holder, () =>
      held === null ? [] : listPlaces(this.source, holder, held),
    );
  }

  historyOf(request: Request): History {
    const { run, frame } = this.source;
    const notes = this.notesOf(request);
    const executions = notes
      .flatMap((note) =>
        note.kind === 'executed' ? run.recording.log.work.decisionsIn(note.slot, frame.cursor) : [],
      )
      .sort((a, b) => a.cursor - b.cursor);
    return { request, notes, executions };
  }

  private stateAt(holder: Holder, history: History): StateAtReplica {
    const { id, held } = holder;
    if (held === null || this.source.frame.replicas[id]?.status === 'crashed') return { kind: 'down' };
    const executed = this.readExecuted(id, held, history);
    if (executed !== null) return executed;

    const isMeant = (other: RequestId): boolean => isSameRequest(other, history.request);
    const places = this.placesOf(holder, history.request);
    const abandoned = this.findUndone(id, history) ?? places.findLast(({ isAbandoned }) => isAbandoned);
    const standing = places.find(({ isAbandoned }) => !isAbandoned);
    if (standing !== undefined) {
      const { number, value, votes } = standing;
      // A block that has only lost a race in the same place has handed nothing on.
      const hasReturned = abandoned && (abandoned.cursor !== undefined || abandoned.number < number);
      return {
        kind: 'proposed',
        place: { number, value },
        ...(votes && { votes: { has: votes.has, needed: votes.needed } }),
        ...(hasReturned && { hasReturned }),
      };
    }
    const waiting = listWaiting(this.source.run.assembly.manifest, held.protocol);
    const isWaiting = waiting.some(({ request }) => isMeant(request));
    const heldSince = isWaiting ? this.heldSince(id, history.notes) : undefined;
    if (abandoned !== undefined) {
      const { number, value, cursor } = abandoned;
      return {
        kind: 'discarded',
        place: { number, value },
        ...(cursor !== undefined && { since: this.timeOf({ cursor }) }),
        ...(heldSince !== undefined && { heldSince }),
      };
    }
    return heldSince === undefined ? this.readArrival(id, history) : { kind: 'held', since: heldSince };
  }

  private heldSince(replica: ReplicaId, notes: readonly RequestNote[]): TimeUs | undefined {
    const note = notes.findLast((other) => other.kind === 'held' && other.replica === replica);
    return note && this.timeOf(note);
  }

  private readExecuted(replica: ReplicaId, held: HeldState, history: History): StateAtReplica | null {
    const { request, executions } = history;
    const { executedSlot } = held.glyph;
    const positionIn = ({ commands }: LoggedExecution): number =>
      commands.findIndex((other) => isSameRequest(other, request));
    const own = executions.filter((execution) => execution.replica === replica);
    const last = own.findLast((execution) => positionIn(execution) >= 0);
    // The replica may have lost that execution in a crash, or have replaced it with another block.
    if (
      last?.digest &&
      last.slot <= executedSlot &&
      own.findLast(({ slot }) => slot === last.slot) === last
    ) {
      const place = { number: last.slot, value: last.digest };
      return {
        ...this.readResult(last.receipts?.[positionIn(last)]),
        place,
        since: this.timeOf(last),
      };
    }
    // A replica that copies a state executes nothing, but the state has the last reply to each client.
    const reply = lastReplyTo(held.protocol, request.client);
    if (reply === undefined || reply.timestamp < request.timestamp) return null;
    if (reply.timestamp === request.timestamp) return this.readResult(reply.result);
    const isCopied = (execution: LoggedExecution): boolean =>
      positionIn(execution) >= 0 &&
      execution.slot <= executedSlot &&
      executions.every(({ slot, digest }) => slot !== execution.slot || digest === execution.digest);
    const copied = this.source.frame.viewer === undefined ? executions.find(isCopied) : undefined;
    return copied ? this.readResult(copied.receipts?.[positionIn(copied)]) : null;
  }

  readResult(receipt: Hex | undefined): Result {
    const reading = receipt === undefined ? null : this.source.run.assembly.application.readReceipt(receipt);
    return reading?.code ? { kind: 'refused', reason: reading.reason } : { kind: 'executed' };
  }

  /** The block in which the replica executed the request before it went back to an earlier state. */
  private findUndone(replica: ReplicaId, { request, executions }: History): Placed | undefined {
    const { run, frame } = this.source;
    const last = executions.findLast(
      (execution) =>
        execution.replica === replica && execution.commands.some((other) => isSameRequest(other, request)),
    );
    if (!last?.digest || !run.assembly.manifest.board?.longestWins) return undefined;
    const resets = run.recording.log.requests.resetsBetween(replica, last.cursor, frame.cursor);
    const undoing = resets.find(({ slot }) => slot !== null && slot < last.slot);
    return (
      undoing && { number: last.slot, value: last.digest, requests: last.commands, cursor: undoing.cursor }
    );
  }

  /** The state of a request that the replica does not keep. */
  private readArrival(replica: ReplicaId, { request, notes }: History): StateAtReplica {
    const { run, frame } = this.source;
    const arrival = findContact(notes, replica);
    if (arrival && !run.recording.log.requests.isForgotten(arrival, replica, frame.cursor)) {
      // An honest viewer would keep the request, so either state would give a hidden liar away.
      if (frame.wayHidden) return { kind: 'unheard' };
      return { kind: arrival.kind === 'ignored' ? 'ignored' : 'received', since: this.timeOf(arrival) };
    }
    const digest = requestDigest(request);
    const isComing = frame.inFlight.some(
      ({ to, summary }) => to === replica && summary.type === 'REQUEST' && summary.digest === digest,
    );
    return { kind: isComing ? 'on-its-way' : 'unheard' };
  }
}
