/**
 * Figure 2, box "State": all that one server knows, as immutable plain data. The paper's index of an entry
 * has the type `Slot`, and its term has the type `View`.
 */
import type {
  Applied,
  ChartStateOf,
  ClientRecords,
  ReplicaId,
  Request,
  Slot,
  TimeUs,
  TurnOf,
  View,
} from '../kit/index.ts';
import { roleChart } from './charts.ts';
import type { Entry } from './messages.ts';

export interface RaftState extends ClientRecords {
  // Persistent state on all servers. Only `disk.ts` changes it.

  /** The latest term that this server has seen. */
  readonly currentTerm: View;
  /** The candidate that has its vote in `currentTerm`. */
  readonly votedFor: ReplicaId | null;
  /** The entries after `base`. Read them with `log.ts`, which counts from 1 as the paper does. */
  readonly log: readonly Entry[];
  /** §7: the last entry that was deleted from the beginning of the log. */
  readonly base: Place;
  /** §7: the last snapshot. */
  readonly saved: Saved | null;

  // Volatile state on all servers.

  /** The highest index that this server knows to be committed. */
  readonly commitIndex: Slot;
  /** The highest index that its state machine has applied. */
  readonly lastApplied: Slot;

  // Volatile state on leaders, by server. `resetLeaderState` sets it anew.

  /** The index of the next entry to send. */
  readonly nextIndex: readonly Slot[];
  /** The highest index up to which the log is known to equal the leader's; `unanswered` at first. */
  readonly matchIndex: readonly Slot[];

  // Volatile state on leaders, from Ongaro's thesis. `resetLeaderState` sets it anew, too.

  /** §6.2, by server: the heartbeats since its last answer. Only the option `checkQuorum` counts them. */
  readonly silence: readonly number[];
  /** §6.4: the reads that wait, one for each client. */
  readonly reads: readonly Read[];
  /**
   * §6.4, by server: the last round of CONFIRM that it has answered. The own one is the last that was sent.
   */
  readonly confirmed: readonly number[];

  // What Figure 2 needs and does not list.

  /** The state of the chart of Figure 4. `roleOf` reads the role from it. */
  readonly mode: ChartStateOf<typeof roleChart>;
  /** The leader of `currentTerm`, if this server has heard it since its last election timeout. */
  readonly leaderId: ReplicaId | null;
  /** Who gave this candidate its vote, or this pre-candidate its pre-vote. */
  readonly votes: readonly ReplicaId[];
  /** When its last pre-vote began. Absent before the first one. */
  readonly preVoteAt?: TimeUs;
  /** The last entry of an old term that this leader has found on a majority. Only the caption needs it. */
  readonly oldOnMajority: Slot;
  /** The state machine has not answered yet. False between inputs. */
  readonly isApplying: boolean;
}

/** The index and the term of an entry. Together they name it in all logs (Figure 3, Log Matching). */
export type Place = { readonly slot: Slot; readonly term: View };

/** A read waits until a majority has confirmed its round, and the entry at its index is applied. */
export interface Read {
  readonly request: Request;
  readonly round: number;
  /** The thesis' readIndex. */
  readonly index: Slot;
  /** The state machine has been asked. False between inputs. */
  readonly isAsked?: boolean;
}

/** A snapshot. Its place is the paper's lastIncludedIndex and lastIncludedTerm. */
export type Saved = Place & Pick<Applied, 'root' | 'snapshot'> & Pick<ClientRecords, 'replies'>;

/** The paper starts `matchIndex` at 0. Heartbeats must tell "no answer yet" from "matches up to 0". */
export const unanswered: Slot = -1;

/** The rules that wait for a condition, not for an input. `steps.ts` names the function of each. */
export type Recheck = 'pre-votes' | 'votes' | 'append' | 'commit' | 'apply' | 'reads' | 'forward';

export type Turn = TurnOf<RaftState, Recheck>;

export const initialState: RaftState = {
  currentTerm: 0,
  votedFor: null,
  log: [],
  base: { slot: 0, term: 0 },
  saved: null,
  commitIndex: 0,
  lastApplied: 0,
  nextIndex: [],
  matchIndex: [],
  silence: [],
  reads: [],
  confirmed: [],
  mode: roleChart.start({ election: 1, heartbeat: 1, lease: 1 }).state,
  leaderId: null,
  votes: [],
  oldOnMajority: 0,
  isApplying: false,
  replies: {},
  waiting: [],
};
