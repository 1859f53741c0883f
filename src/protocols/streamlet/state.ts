/** The state of one Streamlet replica: immutable plain data, structurally shared between versions. */
import {
  bySigner,
  type ChainBlock,
  type ChainState,
  type ChartStateOf,
  type ClientId,
  type Digest,
  type Evidence,
  emptyChain,
  emptyMask,
  type LastReply,
  type Mask,
  type SignalOf,
  type StepContext,
  type TurnOf,
  twoThirds,
  type VoteList,
  withBlock,
  withReplica,
} from '../kit/index.ts';
import { blockChart, modeChart } from './charts.ts';
import { timeLeft } from './clock.ts';
import { type Epoch, genesisDigest, type Propose, type Vote } from './messages.ts';

export interface StreamletState extends ChainState<BlockState> {
  /** The current epoch of the replica's clock; 0 before the start. */
  readonly epoch: Epoch;
  readonly mode: ChartStateOf<typeof modeChart>;
  /** The last vote: its epoch, and the length of the chain that its block extended. Stored on disk. */
  readonly voted: { readonly epoch: Epoch; readonly length: number };
  /** The epoch in which the final chain last grew. */
  readonly grewAt: Epoch;
  /** A reply names the epoch of its block. */
  readonly replies: Readonly<Record<ClientId, LastReply & { readonly epoch: Epoch }>>;
  readonly evidence: readonly Evidence<Propose | Vote>[];
}

/** A block with its votes. Its view is its epoch. */
export interface BlockState extends ChainBlock {
  readonly proposal: Propose | null;
  /** True if the block and all its ancestors are notarised. */
  readonly chained: boolean;
  readonly voters: Mask;
  readonly count: number;
  /** Newest first. */
  readonly votes: VoteList<Vote> | null;
  readonly chart: ChartStateOf<typeof blockChart>;
}

/** A block, whose votes are checked, or a rule about the whole replica. */
export type Recheck = Pick<BlockState, 'view' | 'digest'> | 'vote' | 'execute';

export type Turn = TurnOf<StreamletState, Recheck>;

/** The votes that notarise a block: two thirds of the replicas, rounded up. */
export function quorumOf({ replicas }: Pick<StepContext, 'replicas'>): number {
  return twoThirds(replicas);
}

export const genesis: BlockState = {
  digest: genesisDigest,
  view: 0,
  proposal: null,
  parentView: -1,
  length: 0,
  chained: true,
  voters: emptyMask,
  count: 0,
  votes: null,
  chart: blockChart.start({}).state,
};

export function initialState(ctx: StepContext): StreamletState {
  return {
    epoch: 0,
    mode: modeChart.start({ left: timeLeft(ctx) }).state,
    ...emptyChain(genesis),
    replies: {},
    waiting: [],
    voted: { epoch: 0, length: 0 },
    grewAt: 0,
    evidence: [],
  };
}

export function newBlock(epoch: Epoch, digest: Digest): BlockState {
  return { ...genesis, digest, view: epoch, chained: false };
}

/** Adds a vote. The caller has checked that its signer has not yet voted for this block. */
export function withVote(block: BlockState, vote: Vote): BlockState {
  const voters = withReplica(block.voters, vote.replica);
  return { ...block, voters, count: block.count + 1, votes: { vote, rest: block.votes } };
}

/** All known votes for this block, by signer. */
export function votesOf({ votes }: Pick<BlockState, 'votes'>): readonly Vote[] {
  return bySigner(votes);
}

export function storeBlock(turn: Turn, block: BlockState): undefined {
  turn.state = { ...turn.state, tree: withBlock(turn.state.tree, block) };
}

export function phaseOf({ chart }: BlockState): BlockState['chart']['phase'] {
  return chart.phase;
}

export function isNotarised(block: BlockState): boolean {
  return phaseOf(block) === 'notarised' || phaseOf(block) === 'final';
}

/** Signals the chart of a block. Stores and returns the block in its new phase. */
export function signalBlock(turn: Turn, block: BlockState, type: SignalOf<typeof blockChart>): BlockState {
  const moved = { ...block, chart: blockChart.send(block.chart, { type, about: block.digest }).state };
  storeBlock(turn, moved);
  return moved;
}
