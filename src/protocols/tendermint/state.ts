/**
 * The variables of one replica: L1–L9 of Algorithm 1, and what the paper takes for granted. They are
 * immutable plain data, structurally shared between versions.
 */
import {
  type ChartStateOf,
  type Chunked,
  type ClientRecords,
  type Digest,
  driverOf,
  type Evidence,
  emptyList,
  emptyTally,
  firstMembers,
  type MemberHistory,
  type ReplicaId,
  type Slot,
  type StepContext,
  type Tally,
  type TimeUs,
  type TurnOf,
  thresholdOf,
  type View,
} from '../kit/index.ts';
import { roundChart } from './charts.ts';
import { nil, type Precommit, type Prevote, type Proposal, type Signed } from './messages.ts';
import { timeoutsOf } from './timeouts.ts';

export interface TendermintState extends ClientRecords {
  /** L2: the height that is being decided. Messages and the page call it a slot, and the first one is 1. */
  readonly h: Slot;
  /** L3 */
  readonly round: View;
  /** L4: the chart of the round, which holds `step` and the timeouts. {@link stepOf} reads it. */
  readonly mode: ChartStateOf<typeof roundChart>;
  /** L5: index 0 is height 1. */
  readonly decision: Chunked<Decision>;
  /** L6, L7: id(v) of the last value that this replica precommitted, and that round. */
  readonly lockedValue: Digest;
  readonly lockedRound: View;
  /** L8, L9: id(v) of the last value with a polka, and that round. */
  readonly validValue: Digest;
  readonly validRound: View;

  /** The message log of this height, by round, up to the current one. */
  readonly log: Readonly<Record<View, RoundLog>>;
  /** Messages for later rounds and heights. */
  readonly later: readonly Signed[];
  readonly evidence: readonly Evidence<Signed>[];
  /** The replicas that lacked more decisions than one answer holds. */
  readonly laggards: readonly Laggard[];
  /** When this replica sends a STATUS if it is still behind. Null if it is not behind. */
  readonly askAt: TimeUs | null;
  /** By replica: the height at which this one last answered its STATUS with a question. */
  readonly askedBack: Readonly<Record<ReplicaId, Slot>>;
  /** The validators of each height. They follow from the decisions, so they need no record on disk. */
  readonly members: MemberHistory;
  /** The sizes that the scenario gives to the quorums, where 0 is the paper's. Absent: it sets neither. */
  readonly quorums?: { readonly PREVOTE: number; readonly PRECOMMIT: number };
  /** True while the application executes the decision of height h. */
  readonly executing: boolean;
  /** The last round of the height before. Only the page reads it. */
  readonly lastLog: RoundLog;
  /** After a crash: the highest height that the old process had decided. Clients have its replies. */
  readonly replayTo: Slot;
  /** After a crash: the round that the old process had saved, until this one has reached its height. */
  readonly saved: SavedRound | null;
  /** Only with a planted bug: the last value that a lock refused in spite of a newer polka. */
  readonly lockedOut?: { readonly h: Slot; readonly lockedRound: View; readonly value: Digest };
}

/** The messages of one round, by type and value. */
export type RoundLog = {
  readonly PROPOSAL: Tally<Proposal>;
  readonly PREVOTE: Tally<Prevote>;
  readonly PRECOMMIT: Tally<Precommit>;
};

/** A decided value with its proof. */
export interface Decision {
  readonly proposal: Proposal;
  readonly votes: readonly Precommit[];
}

export interface Laggard {
  readonly replica: ReplicaId;
  /** The first height whose decision it has not been sent. */
  readonly next: Slot;
}

/** The record `round` on disk. */
export interface SavedRound {
  readonly slot: Slot;
  readonly round: View;
  readonly locked: { readonly round: View; readonly digest: Digest };
  readonly valid: { readonly round: View; readonly digest: Digest };
  /**
   * What the replica signed in this round, the proposal and PREVOTEs behind its valid value, and the
   * PRECOMMITs of the round before, with which others can follow. Trace hashes hold the name of this key.
   */
  readonly said: readonly Signed[];
}

/** All rules of Algorithm 1 are looked at together. */
export type Turn = TurnOf<TendermintState, 'rules'>;

export const emptyRound: RoundLog = { PROPOSAL: emptyTally, PREVOTE: emptyTally, PRECOMMIT: emptyTally };

/** L6–L9 */
export const initialLocks = { lockedValue: nil, lockedRound: -1, validValue: nil, validRound: -1 } as const;

/** L1–L9 */
export function initialState(ctx: StepContext): TendermintState {
  const PREVOTE = thresholdOf(ctx, 'prevoteQuorum', 0);
  const PRECOMMIT = thresholdOf(ctx, 'precommitQuorum', 0);
  return {
    h: 1,
    round: 0,
    mode: roundChart.start(timeoutsOf(0, ctx)).state,
    decision: emptyList,
    ...initialLocks,
    log: {},
    later: [],
    evidence: [],
    laggards: [],
    askAt: null,
    askedBack: {},
    members: [firstMembers(ctx)],
    ...(PREVOTE + PRECOMMIT > 0 && { quorums: { PREVOTE, PRECOMMIT } }),
    executing: false,
    lastLog: emptyRound,
    replayTo: 0,
    saved: null,
    replies: {},
    waiting: [],
  };
}

/** The log of a round: the current one, unless another is given. */
export function logOf({ log, round }: TendermintState, other: View = round): RoundLog {
  return log[other] ?? emptyRound;
}

/** These move the chart. A timer that it starts lasts as long as the current round allows. */
export const {
  start: startChart,
  signal,
  fire,
} = driverOf(roundChart, ({ state, ctx }: Turn) => timeoutsOf(state.round, ctx));

/** L4: the paper's `step`. */
export function stepOf(state: TendermintState): 'propose' | 'prevote' | 'precommit' {
  const { step } = state.mode.phase;
  if (step === 'precommit') return step;
  return 'propose' in step ? 'propose' : 'prevote';
}

/** True while the chart is in the state that has this timer. */
export function isScheduled(state: TendermintState, timer: 'timeoutPrevote' | 'timeoutPrecommit'): boolean {
  const { step, precommits } = state.mode.phase;
  if (timer === 'timeoutPrecommit') return precommits === 'precommitAny';
  return step !== 'precommit' && 'prevote' in step && step.prevote === 'polkaAny';
}
