/** The state of one Nakamoto replica, and its options. */
import {
  type ChainBlock,
  type ChainState,
  type ChartStateOf,
  type Chunked,
  type ClientRecords,
  emptyChain,
  emptyList,
  type OwnOptions,
  type Request,
  type Snapshot,
  type StepContext,
  type TimeUs,
  type TurnOf,
  type WaitingRequest,
  waitingTime,
} from '../kit/index.ts';
import { minerChart } from './charts.ts';
import { type Block, genesisDigest, type NakamotoMessage } from './messages.ts';

export const ownOptions = {
  blockMs: {
    ...waitingTime(1_000, 'Time in which all miners together find one block on average.'),
    label: 'Average time per block',
    shared: true,
  },
  confirmations: {
    kind: 'count',
    label: 'Confirmations to wait for',
    default: 6,
    least: 1,
    most: 100,
    says: 'A payment counts when its block and those after it are this many.',
  },
  always: {
    kind: 'flag',
    label: 'Keep mining when no payment waits',
    default: false,
    says: 'Mine also while no payment waits, as the paper does.',
  },
} satisfies OwnOptions;

type WithOptions = Pick<StepContext, 'options'>;

export function blockTime({ options }: WithOptions): TimeUs {
  return Number(options.own?.block ?? 1_000_000);
}

export function confirmationsOf({ options }: WithOptions): number {
  return Number(options.own?.confirmations ?? 6);
}

/** A block as one replica knows it. Its view is its height. */
export interface BlockState extends ChainBlock {
  readonly proposal: Block | null;
}

/** What a replica had after a block, so that it can go back. */
export interface Saved extends Pick<ClientRecords, 'replies'> {
  readonly snapshot: Snapshot;
}

export interface NakamotoState extends ChainState<BlockState> {
  readonly mode: ChartStateOf<typeof minerChart>;
  /** How long this miner needs for its next block. */
  readonly luck: TimeUs;
  /** By slot: index 0 is the state before the first block. */
  readonly saved: Chunked<Saved>;
  /** Payments that are not executed here, and that their clients no longer repeat. Oldest first. */
  readonly earlier: readonly WaitingRequest[];
  /** The length at which another miner last reported a different chain as long as this one's. */
  readonly tiedAt: number | null;
}

export function statusOf({ final, tip }: NakamotoState): NakamotoMessage {
  return { type: 'STATUS', final: final.length, tip: tip.digest, length: tip.length };
}

/** A block that has its place in the tree, what the longest chain confirms, or its execution. */
export type Recheck = Pick<BlockState, 'view' | 'digest'> | 'confirm' | 'execute';
export type Turn = TurnOf<NakamotoState, Recheck>;

const genesis: BlockState = { digest: genesisDigest, view: 0, proposal: null, parentView: -1, length: 0 };

export const initialState: NakamotoState = {
  mode: minerChart.start({ mining: 1, status: 1 }).state,
  luck: 1,
  saved: emptyList,
  earlier: [],
  tiedAt: null,
  ...emptyChain(genesis),
  replies: {},
  waiting: [],
};

export function paymentsOf({ proposal }: BlockState): readonly Request[] {
  return proposal?.payload ?? [];
}
