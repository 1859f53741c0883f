/**
 * Finds what does not happen: a liar ignores a request or holds its proposal back, the client has to ask
 * again, or a copy changes nothing. Each is told once, so a run with many payments gains few stops.
 */
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import { envelopeId, type ReplicaEvent, type TraceEvent } from '../../core/kernel/trace.ts';
import { cachedSummary } from '../frames/frame-of.ts';
import type { Fact } from '../frames/narration.ts';
import { isSameRequest, type RequestId } from '../frames/requests.ts';
import { changesNothing, type RequestNote } from '../history/request-log.ts';
import type { PageRun } from '../run/page-run.ts';

export class RequestFacts {
  private readonly run: PageRun;
  /** When each liar was first seen to ignore a request, or to hold one back. */
  private readonly firstAt = new Map<string, TimeUs>();
  /** The request whose resend has been told. */
  private resent: RequestId | undefined;

  constructor(run: PageRun) {
    this.run = run;
  }

  read(event: TraceEvent): readonly Fact[] {
    const { recording, assembly } = this.run;
    // A payment always waits long for a miner, and a race has captions of its own.
    const notes = assembly.manifest.cluster.work
      ? []
      : recording.log.requests.notesBetween(event.index, event.index + 1);
    const doubled = event.kind === 'replica' ? this.readDoubled(event) : [];
    return doubled.length > 0 ? doubled : notes.flatMap((note) => this.readNote(note, event));
  }

  private readNote(note: RequestNote, { index, at }: TraceEvent): readonly Fact[] {
    const request = { client: note.request.client, timestamp: note.request.timestamp };
    const head = { weight: 'essential', event: index, request } as const;
    switch (note.kind) {
      case 'ignored':
        return this.isLiar(note.replica, note.cursor) && this.isFirst(note, at)
          ? [{ ...head, kind: 'ignored', who: [note.replica] }]
          : [];
      case 'held-back': {
        const { replica, value, until } = note;
        // A proposal without a time is part of a secret chain or a script, which have their own captions.
        if (until === null || !this.isFirst(note, at)) return [];
        return [{ ...head, kind: 'held-back', who: [replica], values: [value], because: { until } }];
      }
      case 'resent': {
        const after = this.resent === undefined && this.findObstacle(note);
        if (!after) return [];
        this.resent = request;
        return [{ ...head, kind: 'retry', who: [request.client], because: { after } }];
      }
      case 'copy': {
        const { replica, isAnswered } = note;
        if (this.resent === undefined || !isSameRequest(this.resent, request)) return [];
        return [{ ...head, kind: 'copy', who: [replica], because: { isAnswered } }];
      }
      default:
        return [];
    }
  }

  /**
   * What the client cannot see when it asks again. Undefined if it only waits for a leader or a quorum, which
   * the captions of the replicas tell.
   */
  private findObstacle({ request, cursor }: RequestNote): RequestNote['kind'] | undefined {
    const isObstacle = (note: RequestNote): boolean =>
      (note.kind === 'executed' && this.isExecutedByAll(request, cursor)) ||
      (note.kind === 'held-back' && note.until !== null) ||
      (note.kind === 'ignored' && this.isLiar(note.replica, note.cursor));
    return this.run.recording.log.requests.notesOf(request, cursor).findLast(isObstacle)?.kind;
  }

  private isExecutedByAll({ client, timestamp }: RequestId, cursor: number): boolean {
    const { replicas, replyLogs } = this.run.recording.pictureAt(cursor);
    const log = replyLogs.get(client)?.find((one) => one.timestamp === timestamp);
    return replicas.every(({ status }, id) => status !== 'up' || log?.executedBy.includes(id));
  }

  /** The arrival of a copy that a command has made, if it leaves its receiver as it was. */
  private readDoubled({ index, input, effects, replica }: ReplicaEvent): readonly Fact[] {
    if (input.kind !== 'message' || !input.envelope.duplicate || !effects.every(changesNothing)) return [];
    const { recording, assembly } = this.run;
    const { from, message } = input.envelope;
    const original = envelopeId({ ...input.envelope, duplicate: false });
    const isOrdered = recording.log.commands
      .slice()
      .some(({ command }) => command.do === 'duplicate' && command.message === original);
    const stateAt = (cursor: number): unknown => recording.stateAt(replica, cursor)?.protocol ?? null;
    if (!isOrdered || !isSameData(stateAt(index), stateAt(index + 1))) return [];
    const summary = cachedSummary(message, assembly.manifest);
    return [
      { kind: 'copy', weight: 'essential', event: index, who: [replica], others: [from], message: summary },
    ];
  }

  /** True at the first instant at which this replica does such a thing. */
  private isFirst({ kind, replica }: { kind: string; replica: ReplicaId }, at: TimeUs): boolean {
    return getOrInsert(this.firstAt, `${kind} ${replica}`, () => at) === at;
  }

  /** A silent replica is told as one that is absent. */
  private isLiar(replica: ReplicaId, cursor: number): boolean {
    const lie = this.run.recording.stateAt(replica, cursor)?.behaviour?.as;
    return lie !== undefined && lie !== 'silent';
  }
}
