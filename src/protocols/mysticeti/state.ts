/** The state of one Mysticeti replica, and what follows from the options of a run. */
import {
  type ChartStateOf,
  type ClientId,
  type ClientRecords,
  type DescribeContext,
  driverOf,
  type Evidence,
  moreThanTwoThirds,
  type OwnOptions,
  quotaOf,
  type ReplicaId,
  type Request,
  type Slot,
  type StepContext,
  type TimeUs,
  type TurnOf,
  waitingTime,
} from '../kit/index.ts';
import { roundChart } from './charts.ts';
import { type Committee, emptyGraph, type Graph, type Vertex } from './graph.ts';
import { type Block, maxPayload, type Round } from './messages.ts';

export const ownOptions = {
  timeoutMs: {
    ...waitingTime(300, 'How long a replica waits for the leader of a round, and for its votes.'),
    label: 'Leader timeout',
  },
  batch: {
    kind: 'count',
    label: 'Most requests in a block',
    default: 16,
    least: 1,
    most: maxPayload,
    says: 'Most requests in one block.',
  },
} satisfies OwnOptions;

export interface MysticetiState extends ClientRecords {
  readonly mode: ChartStateOf<typeof roundChart>;
  /** The round of its newest block; 0 before the first. */
  readonly round: Round;
  readonly graph: Graph;
  /** Blocks that reference a missing one. */
  readonly parked: readonly Parked[];
  /** The number of FETCHes so far. Each goes to the next replica that should have the blocks. */
  readonly fetches: number;
  /** By sender: the blocks that it took although their author had two in that round. */
  readonly extraBlocks: readonly number[];
  /** By client: its newest request in the graph, and whether a block of this replica has it. */
  readonly carried: Readonly<Record<ClientId, { readonly timestamp: number; readonly isOwn: boolean }>>;
  /** Blocks of the log with requests, which the ledger has not got yet. */
  readonly queue: readonly Ordered[];
  /** What the ledger is executing; null between inputs. */
  readonly pending: readonly Request[] | null;
  /** Each block with a new request takes one slot. */
  readonly executed: Slot;
  readonly last: Ordered | null;
  /** The highest slot that an earlier process has executed. */
  readonly replayTo: Slot;
  readonly evidence: readonly Evidence<Block>[];
}

export interface Parked {
  readonly block: Block;
  readonly from: ReplicaId;
  readonly since: TimeUs;
}

export interface Ordered {
  readonly vertex: Vertex;
  /** The round of the leader that has put it into the log. */
  readonly by: Round;
}

export type Recheck = 'execute' | 'advance';

export type Turn = TurnOf<MysticetiState, Recheck>;

export function initialState(ctx: StepContext): MysticetiState {
  return {
    mode: roundChart.start({ timeout: timeoutOption(ctx) }).state,
    round: 0,
    graph: emptyGraph(ctx.replicas),
    parked: [],
    fetches: 0,
    extraBlocks: new Array<number>(ctx.replicas).fill(0),
    carried: {},
    queue: [],
    pending: null,
    executed: 0,
    last: null,
    replayTo: 0,
    replies: {},
    waiting: [],
    evidence: [],
  };
}

export const chart = driverOf(roundChart, ({ ctx }: Turn) => ({ timeout: timeoutOption(ctx) }));

const noBugs: ReadonlySet<string> = new Set();

export function committeeOf({ replicas, faults, bugs = noBugs }: DescribeContext): Committee {
  return { replicas, faults, quorum: moreThanTwoThirds(replicas), leaderEvery: 1, bugs };
}

export function timeoutOption({ options }: Pick<StepContext, 'options'>): TimeUs {
  return Number(options.own?.timeout ?? 300_000);
}

export function batchSize({ options }: Pick<StepContext, 'options'>): number {
  return quotaOf(options, Number(options.own?.batch ?? 16));
}
