/** All that one replica knows. It is acceptor, proposer and learner at once (§2.5). */
import {
  type Applied,
  type BaseState,
  baseState,
  type ChartStateOf,
  type ClientRecords,
  type ReplicaId,
  type Slot,
  type TurnOf,
  type View,
} from '../kit/index.ts';
import { roleChart } from './charts.ts';
import type { Proposal } from './messages.ts';

export type BySlot<T = Proposal> = Readonly<Record<Slot, T>>;

/** `view` is the highest ballot that it has promised or heard of. */
export interface PaxosState extends BaseState {
  // The acceptor, on disk.

  /** It accepts nothing below this ballot. While it proposes or leads, this is its own ballot. */
  readonly promised: View;
  readonly accepted: BySlot;
  /** Its last snapshot. The slots up to `deleted` are part of it, and of nothing else. */
  readonly saved: Saved | null;
  readonly deleted: Slot;

  // The proposer, for its present ballot.

  readonly mode: ChartStateOf<typeof roleChart>;
  readonly promisers: readonly ReplicaId[];
  /** What each of the `promisers` has reported, in the same order. Only the page's explanations need it. */
  readonly promisedReports: readonly (readonly Proposal[])[];
  /** The proposals with the highest ballot among their promises. */
  readonly reported: BySlot;
  /** Its proposals for which it has learned no value yet. */
  readonly open: BySlot<Open>;
  readonly nextSlot: Slot;

  // The learner.

  /** What it knows to be chosen. More may be chosen. */
  readonly learned: BySlot;
  /** The ledger has not answered yet. False between inputs. */
  readonly isExecuting: boolean;
}

export interface Open {
  readonly proposal: Proposal;
  readonly acceptors: readonly ReplicaId[];
  /** It was open at the last heartbeat too. */
  readonly isLate: boolean;
}

export type Saved = Pick<Applied, 'slot' | 'root' | 'snapshot'> & Pick<ClientRecords, 'replies'>;

/** The rules that wait for a condition, not for an input. */
export type Recheck = 'propose' | 'execute';

export type Turn = TurnOf<PaxosState, Recheck>;

export const noBallot = {
  leader: null,
  promisers: [],
  promisedReports: [],
  reported: {},
  open: {},
  nextSlot: 1,
} as const;

export const initialState: PaxosState = {
  ...baseState,
  ...noBallot,
  promised: 0,
  accepted: {},
  saved: null,
  deleted: 0,
  mode: roleChart.start({ election: 1, backoff: 1, heartbeat: 1 }).state,
  learned: {},
  isExecuting: false,
};

/** The members of the later slots. */
export function entriesAfter<T>(slot: Slot, all: BySlot<T>): BySlot<T> {
  return Object.fromEntries(Object.entries(all).filter(([key]) => Number(key) > slot));
}
