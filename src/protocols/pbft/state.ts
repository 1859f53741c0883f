/** The state of one PBFT replica: immutable plain data, structurally shared between versions. */
import {
  at,
  broken,
  type ChartStateOf,
  type Chunked,
  type Digest,
  type Evidence,
  emptyList,
  emptyTally,
  type Hex,
  membersOf,
  type ReplicaId,
  type ReplyTable,
  type Request,
  type Slot,
  type Snapshot,
  type StepContext,
  type Tally,
  type View,
  type WaitingRequest,
  withMember,
} from '../kit/index.ts';
import { modeChart, slotChart } from './charts.ts';
import type {
  Checkpoint,
  Commit,
  CommitCertificate,
  NewView,
  PrePrepare,
  Prepare,
  PreparedCertificate,
  Proposal,
  State,
  ViewChange,
} from './messages.ts';

export interface PbftState {
  readonly view: View;
  /** The chart of the replica. It holds the timers, and whether the view is active: {@link isActive}. */
  readonly mode: ChartStateOf<typeof modeChart>;
  /** Consecutive view changes without a newly executed request. Each one doubles the timeout T. */
  readonly failures: number;
  /** The tick at which a state transfer first restarted the request timer; null again after progress. */
  readonly resumedAt: number | null;
  /** The highest slot assigned in this view, by this primary or by the NEW-VIEW. */
  readonly seqNo: Slot;
  /** The last stable checkpoint. Its slot is the low water mark h. */
  readonly stable: StableCheckpoint;
  /** The last executed slot. */
  readonly lastExec: Slot;
  /** The highest slot ever executed. Executing a slot up to it is a replay after a state transfer. */
  readonly maxExecuted: Slot;
  /** The log above h, without gaps: index 0 is slot h + 1. */
  readonly slots: Chunked<SlotState>;
  /** The operation that the application has not answered yet; null between inputs. */
  readonly pending: Pending | null;
  /** The slot that was executed tentatively, on a copy of the state (OSDI'99 §5.1), or null. */
  readonly tentative: { readonly slot: Slot; readonly digest: Digest } | null;
  readonly replies: ReplyTable;
  /** Requests that wait for execution, in order of arrival, one per client. */
  readonly waiting: readonly WaitingRequest[];
  /** The replica's own checkpoints above h, ascending. */
  readonly ownCheckpoints: readonly OwnCheckpoint[];
  /** Its checkpoints from before its last restart. It uses them only to answer a FETCH. */
  readonly signedBefore: readonly OwnCheckpoint[];
  /** CHECKPOINTs for slots in the window, ascending. */
  readonly checkpoints: readonly CheckpointTally[];
  /** The highest CHECKPOINT of each replica for a slot above the window. */
  readonly ahead: readonly (Checkpoint | null)[];
  readonly transfer: Transfer | null;
  /** The latest VIEW-CHANGE of each replica, including this one. */
  readonly changes: readonly (ViewChange | null)[];
  /** The tick at which this replica's last view change began. */
  readonly changeTick: number;
  /** The NEW-VIEW that opened this view; null in view 0 and during a view change. */
  readonly newView: NewView | null;
  readonly newViewTick: number;
  /** Early messages by signer, for a later view or window. Commit certificates are listed by sender. */
  readonly aside: readonly (readonly Aside[])[];
  /** Firings of the status timer since the process started. */
  readonly tick: number;
  readonly evidence: readonly Evidence<Signed>[];
}

/** One slot of the log, with the messages of one view at a time. */
export interface SlotState {
  readonly slot: Slot;
  /** The view of the proposal and the votes. */
  readonly view: View;
  readonly chart: ChartStateOf<typeof slotChart>;
  readonly proposal: Proposal | null;
  /** The request of `proposal`; null while it is unknown, and for a null request. */
  readonly request: Request | null;
  /** From backups only. */
  readonly prepares: Tally<Prepare>;
  readonly commits: Tally<Commit>;
  /** The prepared certificate of the highest view. It survives view changes until the slot is stable. */
  readonly prepared: PreparedCertificate | null;
  readonly preparedRequest: Request | null;
  /** The requests that it voted for in earlier views. Another replica may hold a certificate for any. */
  readonly earlierRequests: readonly Request[];
  /** Proves that the slot is decided, in any view. */
  readonly certificate: CommitCertificate | null;
  /** The tick at which the replica first saw a message for this slot in this view. */
  readonly since: number;
}

export type Pending =
  | { readonly cause: 'commit' | 'execute'; readonly slot: Slot; readonly execute: readonly Request[] }
  | { readonly cause: 'restore'; readonly slot: Slot; readonly replies: ReplyTable };

export interface CertifiedCheckpoint {
  readonly slot: Slot;
  readonly digest: Digest;
  readonly proof: readonly Checkpoint[];
}

export interface StableCheckpoint extends CertifiedCheckpoint {
  /** Null while the replica fetches it, and at slot 0, because the genesis state needs no transfer. */
  readonly content: CheckpointContent | null;
  readonly since: number;
}

/** The content that a checkpoint digest covers and a STATE message carries. */
export interface CheckpointContent {
  readonly root: Digest;
  readonly snapshot: Snapshot;
  readonly replies: ReplyTable;
}

export interface OwnCheckpoint {
  readonly slot: Slot;
  readonly digest: Digest;
  readonly content: CheckpointContent;
  readonly message: Checkpoint;
  readonly since: number;
}

export interface CheckpointTally {
  readonly slot: Slot;
  readonly votes: Tally<Checkpoint>;
}

/**
 * A certified checkpoint whose state this replica lacks. `asked` counts the FETCHes sent. It is 0 while the
 * replica may still reach the checkpoint by executing slots.
 */
export interface Transfer extends CertifiedCheckpoint {
  readonly since: number;
  readonly asked: number;
  /** Earlier certified checkpoints, whose states may be on their way. Each would be a step forward. */
  readonly overtaken: readonly CertifiedCheckpoint[];
  /** STATEs that came before the proof of their checkpoint, at most one from each sender. */
  readonly early: readonly { readonly from: ReplicaId; readonly message: State }[];
}

export interface Aside {
  readonly from: ReplicaId;
  readonly message: SlotMessage;
}

/** A message about one slot. */
export type SlotMessage = Prepare | Commit | PrePrepare | CommitCertificate;

export interface Signed {
  readonly type: string;
  readonly replica: ReplicaId;
  readonly slot?: Slot;
  readonly digest: Digest;
  readonly signature: Hex;
}

export function initialState(ctx: StepContext): PbftState {
  const nobody = Array.from({ length: ctx.replicas }, () => null);
  return {
    view: 0,
    mode: modeChart.start({ timeout: ctx.options.requestTimeout }).state,
    failures: 0,
    resumedAt: null,
    seqNo: 0,
    stable: { slot: 0, digest: '', proof: [], content: null, since: 0 },
    lastExec: 0,
    maxExecuted: 0,
    slots: emptyList,
    pending: null,
    tentative: null,
    replies: {},
    waiting: [],
    ownCheckpoints: [],
    signedBefore: [],
    checkpoints: [],
    ahead: nobody,
    transfer: null,
    changes: nobody,
    changeTick: 0,
    newView: null,
    newViewTick: 0,
    aside: nobody.map(() => []),
    tick: 0,
    evidence: [],
  };
}

const freshSlot = slotChart.start({}).state;
const noRequests: readonly Request[] = [];

export function emptySlot(slot: Slot, view: View, since: number): SlotState {
  return {
    slot,
    view,
    chart: freshSlot,
    proposal: null,
    request: null,
    prepares: emptyTally,
    commits: emptyTally,
    prepared: null,
    preparedRequest: null,
    earlierRequests: noRequests,
    certificate: null,
    since,
  };
}

/** The log entry of a slot, or null if there is none. */
export function slotOf(state: PbftState, slot: Slot): SlotState | null {
  return at(state.slots, slot - state.stable.slot - 1) ?? null;
}

/** The whole log, ascending. */
export function entriesOf(state: PbftState): readonly SlotState[] {
  return membersOf(state.slots);
}

/** The state with one entry replaced. Missing slots below it get empty entries. */
export function withSlot(state: PbftState, entry: SlotState): PbftState {
  const index = entry.slot - state.stable.slot - 1;
  if (index < 0) broken(`expected a slot above h = ${state.stable.slot}, found ${entry.slot}`);
  let { slots } = state;
  for (let i = slots.length; i < index; i++) {
    slots = withMember(slots, i, emptySlot(state.stable.slot + 1 + i, state.view, state.tick));
  }
  return withSlots(state, withMember(slots, index, entry));
}

/** False from the replica's VIEW-CHANGE until it installs a NEW-VIEW. */
export function isActive(state: PbftState): boolean {
  return 'normal' in state.mode.phase.view;
}

/** Every vote copies the state, and a spread is slow in older V8. `Required` catches a missing member. */
export function withSlots(state: PbftState, slots: PbftState['slots']): Required<PbftState> {
  return {
    view: state.view,
    mode: state.mode,
    failures: state.failures,
    resumedAt: state.resumedAt,
    seqNo: state.seqNo,
    stable: state.stable,
    lastExec: state.lastExec,
    maxExecuted: state.maxExecuted,
    slots,
    pending: state.pending,
    tentative: state.tentative,
    replies: state.replies,
    waiting: state.waiting,
    ownCheckpoints: state.ownCheckpoints,
    signedBefore: state.signedBefore,
    checkpoints: state.checkpoints,
    ahead: state.ahead,
    transfer: state.transfer,
    changes: state.changes,
    changeTick: state.changeTick,
    newView: state.newView,
    newViewTick: state.newViewTick,
    aside: state.aside,
    tick: state.tick,
    evidence: state.evidence,
  };
}

/** The entry with new tallies. Like `withSlots`, it avoids a spread. */
export function withVotes(
  entry: SlotState,
  prepares: Tally<Prepare>,
  commits: Tally<Commit>,
): Required<SlotState> {
  return {
    slot: entry.slot,
    view: entry.view,
    chart: entry.chart,
    proposal: entry.proposal,
    request: entry.request,
    prepares,
    commits,
    prepared: entry.prepared,
    preparedRequest: entry.preparedRequest,
    earlierRequests: entry.earlierRequests,
    certificate: entry.certificate,
    since: entry.since,
  };
}
