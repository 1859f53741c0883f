/** The state of one Simplex replica, and what follows from the options of a run. */
import {
  at,
  type ChainBlock,
  type ChainState,
  type ChartStateOf,
  type Chunked,
  countFor,
  type Digest,
  type Done,
  driverOf,
  type Evidence,
  emptyChain,
  emptyList,
  emptyTally,
  hasReplica,
  type OwnOptions,
  primaryOf,
  quotaOf,
  type ReplicaId,
  type SignalOf,
  type StepContext,
  type Tally,
  type TimeUs,
  type TurnOf,
  twoThirds,
  waitingTime,
  weakQuorum,
  withBlock,
  withMember,
} from '../kit/index.ts';
import { blockChart, heightChart } from './charts.ts';
import {
  type Counted,
  genesisDigest,
  type Height,
  maxCertificates,
  maxPayload,
  type Propose,
} from './messages.ts';
import { isPlanted } from './rules.ts';

export const ownOptions = {
  deltaMs: {
    ...waitingTime(100, 'Δ, the longest delay that the protocol allows for. A height has 3 Δ.'),
    label: 'Assumed delay bound',
    multiple: 3,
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

/** A replica stores messages of this many heights above its own. */
export const heightsAhead = 128;

export interface SimplexState extends ChainState<Block> {
  readonly height: Height;
  readonly mode: ChartStateOf<typeof heightChart>;
  /** Index 0 is height 1. */
  readonly heights: Chunked<Votes>;
  readonly evidence: readonly Evidence<Propose | Counted>[];
  /** By replica: where the next answer to its STATUS goes on, if one answer cannot hold all heights. */
  readonly nextAnswered?: Readonly<Record<number, Height>>;
}

/** A real block. Its view is its height. */
export interface Block extends ChainBlock {
  /** Null for genesis. */
  readonly proposal: Propose | null;
  /** The state of its chart. */
  readonly phase: ChartStateOf<typeof blockChart>['phase'];
}

/** The votes of one height by their type, and the certificates that the replica has made of them. */
export interface Votes extends Readonly<Record<Counted['type'], Tally<Counted>>> {
  readonly isSkipped: boolean;
  readonly isFinalized: boolean;
}

/** `certify` looks at the counts, `act` proposes and votes, and `execute` gives blocks to the ledger. */
export type Recheck = 'certify' | 'act' | 'execute';

export type Turn = TurnOf<SimplexState, Recheck>;

const genesis: Block = {
  digest: genesisDigest,
  view: 0,
  proposal: null,
  parentView: -1,
  length: 0,
  phase: 'final',
};

const noVotes: Votes = {
  VOTE: emptyTally,
  SKIP: emptyTally,
  FINALIZE: emptyTally,
  isSkipped: false,
  isFinalized: false,
};

export function initialState(ctx: StepContext): SimplexState {
  return {
    height: 1,
    mode: heightChart.start({ delta: deltaOf(ctx) }).state,
    heights: emptyList,
    ...emptyChain(genesis),
    replies: {},
    waiting: [],
    evidence: [],
  };
}

export const chart = driverOf(heightChart, ({ ctx }: Turn) => ({ delta: deltaOf(ctx) }));

export function votesAt({ heights }: SimplexState, height: Height): Votes {
  return at(heights, height - 1) ?? noVotes;
}

export function storeVotes(turn: Turn, height: Height, change: Partial<Votes>): Done {
  let { heights } = turn.state;
  while (heights.length < height - 1) heights = withMember(heights, heights.length, noVotes);
  const votes = { ...votesAt(turn.state, height), ...change };
  turn.state = { ...turn.state, heights: withMember(heights, height - 1, votes) };
}

export function storeBlock(turn: Turn, block: Block): Block {
  turn.state = { ...turn.state, tree: withBlock(turn.state.tree, block) };
  return block;
}

const noVariables = {};

/** Signals the chart of a block. Stores and returns the block in its new phase. */
export function signalBlock(turn: Turn, block: Block, type: SignalOf<typeof blockChart>): Block {
  const before = { phase: block.phase, variables: noVariables };
  const { phase } = blockChart.send(before, { type, about: block.digest }).state;
  return storeBlock(turn, { ...block, phase });
}

export function isNotarised(block: Block): boolean {
  return block.phase === 'notarised' || isChained(block);
}

/** True if the block ends a notarised chain: each height up to its own has a certificate that fits. */
export function isChained(block: Block | null): boolean {
  return block?.phase === 'chained' || block?.phase === 'final';
}

export function countAt(state: SimplexState, height: Height, type: Counted['type'], of?: Digest): number {
  return countFor(votesAt(state, height)[type], of ?? genesisDigest);
}

export function hasSigned(
  state: SimplexState,
  height: Height,
  type: Counted['type'],
  by: ReplicaId,
): boolean {
  return hasReplica(votesAt(state, height)[type].heard, by);
}

/** One quorum serves for all three certificates. */
export function quorumOf({ replicas }: Pick<StepContext, 'replicas'>): number {
  return twoThirds(replicas);
}

/** The votes of this type that make a certificate. */
export function votesNeeded(type: Counted['type'], ctx: StepContext): number {
  return type === 'SKIP' && isPlanted(ctx, 'weak-skip-quorum') ? weakQuorum(ctx.faults) : quorumOf(ctx);
}

export function leaderOf(height: Height, { replicas }: Pick<StepContext, 'replicas'>): ReplicaId {
  return primaryOf(height - 1, replicas);
}

export function deltaOf({ options }: Pick<StepContext, 'options'>): TimeUs {
  return Number(options.own?.delta ?? 100_000);
}

export function batchSize({ options }: Pick<StepContext, 'options'>): number {
  return quotaOf(options, Number(options.own?.batch ?? 16));
}

/** A laggard must gain on the others, so a lowered quota counts turns of all leaders, and not heights. */
export function certificatesPerAnswer({
  options,
  replicas,
}: Pick<StepContext, 'options' | 'replicas'>): number {
  return Math.min(maxCertificates, replicas * quotaOf(options, maxCertificates));
}

/** `heightsAhead` in this run. It has room for two full answers. */
export function windowOf(ctx: Pick<StepContext, 'options' | 'replicas'>): number {
  return Math.min(heightsAhead, 2 * certificatesPerAnswer(ctx));
}

/** True if the replica has a notarised chain as high as its own height. */
export function isCertified(state: SimplexState): boolean {
  return state.height <= state.tip.view || votesAt(state, state.height).isSkipped;
}
