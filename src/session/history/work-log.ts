/**
 * The results of a run: messages sent, slots executed, requests accepted, refusals. Plots, receipts, searches
 * and comparisons read this log, also for forgotten events.
 */
import type { WorkRules } from '../../core/kernel/cluster.ts';
import type { ClientId, Digest, Hex, ReplicaId, Slot, TimeUs } from '../../core/kernel/ids.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { Request } from '../../core/kernel/message.ts';
import { countMined, type MinedBlocks, noBlocks } from '../../core/kernel/mined-blocks.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import type { ReplicaEvent, TraceEvent, Upload } from '../../core/kernel/trace.ts';
import { Names } from './names.ts';
import { NumberColumn } from './number-column.ts';
import { SharedList } from './shared-list.ts';

/** The execution of one slot at one replica. */
export interface LoggedExecution {
  /** The cursor just after the event. */
  readonly cursor: number;
  readonly replica: ReplicaId;
  readonly slot: number;
  /** The view of the decision; undefined without one, as after a state transfer. */
  readonly view?: number;
  /** The digest of the decided value; null for a null request; undefined without a decision. */
  readonly digest: Digest | null | undefined;
  readonly commands: readonly Request[];
  /** Null when the application returned no receipts. */
  readonly receipts: readonly Hex[] | null;
}

export interface ClientAcceptance {
  readonly cursor: number;
  readonly client: ClientId;
  readonly timestamp: number;
  readonly latency: TimeUs;
}

/** The copies of one message that one event sent, without the network's duplicates. */
export interface SentCopies {
  readonly cursor: number;
  readonly type: string;
  readonly slot: number | null;
  /** The view of a value whose slot is not yet known, such as a block; null for all others. */
  readonly view: number | null;
  readonly copies: number;
  /** How many of the copies repeat an earlier message. */
  readonly resent: number;
  /** The size of one copy. */
  readonly bytes: number;
}

/** A period in which a replica's uplink is busy. It may lie after the event that caused it. */
export interface LoggedUpload extends Upload {
  readonly cursor: number;
  readonly replica: ReplicaId;
}

const RECENT_SLOTS = 64;

/** A board looks at this many of the first forks, and as many of the latest. */
const FORKS_SEARCHED = 16;

const noCommands: readonly Request[] = [];

export class WorkLog {
  executions = new SharedList<LoggedExecution>();
  acceptances = new SharedList<ClientAcceptance>();
  private uploads = new SharedList<LoggedUpload>();
  private blocks = new SharedList<{ readonly cursor: number; readonly counts: MinedBlocks }>();
  private sentCursors = new NumberColumn(Uint32Array);
  private sentTypes = new NumberColumn(Uint16Array);
  private sentSlots = new NumberColumn(Float64Array);
  private sentCopies = new NumberColumn(Uint32Array);
  private sentAgain = new NumberColumn(Uint16Array);
  private sentBytes = new NumberColumn(Float64Array);
  private refusedCursors = new NumberColumn(Uint32Array);
  private refusedCodes = new NumberColumn(Uint16Array);
  private names = new Names();
  /** By slot: its rows in `executions`. All branches share it, so a row may belong to another one. */
  private rowsBySlot = new Map<Slot, Set<number>>();
  /** The executions that brought another value into a slot that was already decided. */
  private forks = new SharedList<LoggedExecution>();

  add(event: TraceEvent): void {
    if (event.kind === 'replica') this.addStep(event);
    this.addUploads(event);
    if (event.kind !== 'client' || event.action.kind !== 'received') return;
    const { envelope, refused, accepted } = event.action;
    if (refused !== null) this.addRefusal(event.index + 1, refused);
    if (accepted === null) return;
    const { timestamp } = envelope.message as unknown as { timestamp: number };
    const { client, index } = event;
    this.acceptances.push({ cursor: index + 1, client, timestamp, latency: accepted.latency });
  }

  addSent(
    cursor: number,
    { type }: { readonly type: string },
    { slot, view, digest }: Pick<MessageSummary, 'slot' | 'view' | 'digest'>,
    { copies, resent, bytes }: Pick<SentCopies, 'copies' | 'resent' | 'bytes'>,
  ): void {
    this.sentCursors.push(cursor);
    this.sentTypes.push(this.names.add(type));
    // A view without a slot is stored as a negative number.
    this.sentSlots.push(slot ?? (view === null || digest === null ? Number.NaN : -1 - view));
    this.sentCopies.push(copies);
    this.sentAgain.push(resent);
    this.sentBytes.push(bytes);
  }

  addMined(event: ReplicaEvent, work: WorkRules): void {
    const before = this.blocksAt(event.index);
    const counts = countMined(before, event, work);
    if (counts !== before) this.blocks.push({ cursor: event.index + 1, counts });
  }

  blocksAt(cursor: number): MinedBlocks {
    const count = this.blocks.countUpTo((entry) => entry.cursor, cursor);
    return count === 0 ? noBlocks : (this.blocks.at(count - 1)?.counts ?? noBlocks);
  }

  uploadsUpTo(cursor: number): readonly LoggedUpload[] {
    const count = this.uploads.countUpTo((upload) => upload.cursor, cursor);
    return this.uploads.slice(0, count);
  }

  /** The messages sent by the events before `cursor`, in order. */
  *sentUpTo(cursor: number): Generator<SentCopies> {
    const count = this.sentCursors.countUpTo(cursor);
    for (let row = 0; row < count; row++) {
      const slot = this.sentSlots.at(row) as number;
      yield {
        cursor: this.sentCursors.at(row) as number,
        type: this.names.word(this.sentTypes.at(row) as number),
        slot: slot >= 0 ? slot : null,
        view: slot < 0 ? -1 - slot : null,
        copies: this.sentCopies.at(row) as number,
        resent: this.sentAgain.at(row) as number,
        bytes: this.sentBytes.at(row) as number,
      };
    }
  }

  /** The cursors of events with this refusal code, `*` for any; each once, in ascending order. */
  refusals(code: string): number[] {
    const wanted = code === '*' ? null : this.names.find(code);
    const found: number[] = [];
    for (let row = 0; row < this.refusedCursors.length; row++) {
      if (wanted !== null && this.refusedCodes.at(row) !== wanted) continue;
      const cursor = this.refusedCursors.at(row) as number;
      if (found.at(-1) !== cursor) found.push(cursor);
    }
    return found;
  }

  /** The index in `executions` of the first one after `cursor`. */
  executionsUpTo(cursor: number): number {
    return this.executions.countUpTo((execution) => execution.cursor, cursor);
  }

  /** The executions of the last slots before `cursor`. A limit keeps the cost from growing with the run. */
  recentExecutions(cursor: number, replicas: number): readonly LoggedExecution[] {
    const end = this.executionsUpTo(cursor);
    return this.executions.slice(Math.max(0, end - RECENT_SLOTS * replicas), end);
  }

  /** The executions of one slot before `cursor`, in order, without those that only took over a state. */
  decisionsIn(slot: Slot, cursor: number): readonly LoggedExecution[] {
    return [...(this.rowsBySlot.get(slot) ?? [])]
      .sort((a, b) => a - b)
      .flatMap((row) => this.executions.at(row) ?? [])
      .filter((found) => found.slot === slot && found.cursor <= cursor && found.digest !== undefined);
  }

  /** The first and the latest slots that were decided in two ways before `cursor`. */
  forksAt(cursor: number): readonly Slot[] {
    const end = this.forks.countUpTo((fork) => fork.cursor, cursor);
    const first = this.forks.slice(0, Math.min(end, FORKS_SEARCHED));
    return [...first, ...this.forks.slice(end - FORKS_SEARCHED, end)].map(({ slot }) => slot);
  }

  /**
   * True if this replica executed a command at this event, or took over a state. Empty slots do not count.
   */
  isAt(index: number, replica: ReplicaId | undefined): boolean {
    for (let row = this.executionsUpTo(index); ; row++) {
      const execution = this.executions.at(row);
      if (execution?.cursor !== index + 1 || execution.replica !== replica) return false;
      if (execution.commands.length > 0 || execution.digest === undefined) return true;
    }
  }

  acceptancesUpTo(cursor: number): number {
    return this.acceptances.countUpTo((acceptance) => acceptance.cursor, cursor);
  }

  /** The log of the events before `cursor`. */
  upTo(cursor: number): WorkLog {
    const copy = new WorkLog();
    copy.executions = this.executions.upTo(this.executionsUpTo(cursor));
    copy.acceptances = this.acceptances.upTo(this.acceptancesUpTo(cursor));
    copy.uploads = this.uploads.upTo(this.uploads.countUpTo((upload) => upload.cursor, cursor));
    copy.blocks = this.blocks.upTo(this.blocks.countUpTo((entry) => entry.cursor, cursor));
    const sent = this.sentCursors.countUpTo(cursor);
    copy.sentCursors = this.sentCursors.upTo(sent);
    copy.sentTypes = this.sentTypes.upTo(sent);
    copy.sentSlots = this.sentSlots.upTo(sent);
    copy.sentCopies = this.sentCopies.upTo(sent);
    copy.sentAgain = this.sentAgain.upTo(sent);
    copy.sentBytes = this.sentBytes.upTo(sent);
    const refused = this.refusedCursors.countUpTo(cursor);
    copy.refusedCursors = this.refusedCursors.upTo(refused);
    copy.refusedCodes = this.refusedCodes.upTo(refused);
    copy.names = this.names;
    copy.rowsBySlot = this.rowsBySlot;
    copy.forks = this.forks.upTo(this.forks.countUpTo((fork) => fork.cursor, cursor));
    return copy;
  }

  private addStep({ index, replica, effects, applied }: ReplicaEvent): void {
    const cursor = index + 1;
    // A replica that catches up can commit thousands of slots in one event.
    const final = groupBy(
      applied.filter(({ cause }) => cause !== 'execute'),
      ({ slot }) => slot,
    );
    const decided = new Set<Slot>();
    for (const effect of effects) {
      if (effect.kind === 'refuse') this.addRefusal(cursor, effect.why);
      if (effect.kind !== 'commit') continue;
      const { slot, view, digest, execute: commands } = effect;
      decided.add(slot);
      const receipts = final.get(slot)?.[0]?.receipts ?? null;
      this.addDecision({ cursor, replica, slot, view, digest, commands, receipts });
    }
    for (const { slot, cause, receipts } of applied) {
      if (cause === 'execute' || decided.has(slot)) continue;
      this.executions.push({ cursor, replica, slot, digest: undefined, commands: noCommands, receipts });
    }
  }

  private addDecision(execution: LoggedExecution): void {
    const { slot, cursor, digest } = execution;
    const earlier = this.decisionsIn(slot, cursor);
    if (earlier.length > 0 && earlier.every((other) => other.digest !== digest)) this.forks.push(execution);
    this.rowsBySlot.set(slot, (this.rowsBySlot.get(slot) ?? new Set<number>()).add(this.executions.length));
    this.executions.push(execution);
  }

  /** The copies of a broadcast follow each other, and share one upload. */
  private addUploads({ index, sent }: TraceEvent): void {
    let last: Upload | undefined;
    for (const { from, upload } of sent) {
      if (upload === undefined || upload === last) continue;
      this.uploads.push({ cursor: index + 1, replica: Number(from), ...upload });
      last = upload;
    }
  }

  private addRefusal(cursor: number, code: string): void {
    this.refusedCursors.push(cursor);
    this.refusedCodes.push(this.names.add(code));
  }
}
