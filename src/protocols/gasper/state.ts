/** The state of one validator. */
import {
  type ChainState,
  type ChartStateOf,
  driverOf,
  type Evidence,
  emptyChain,
  type ReplicaId,
  type StepContext,
  type TurnOf,
} from '../kit/index.ts';
import type { Setup } from './casper.ts';
import { validatorChart } from './charts.ts';
import { type Attest, genesisDigest, type SignedBlock } from './messages.ts';
import { leftOfThird, slotLength } from './options.ts';
import { type Block, firstStore, type Store } from './store.ts';

/** The stake with which each validator begins. The page shows it as 1. */
export const fullStake = 1_000;

/** Its `tip` is the head. It keeps no orphans: it fetches their chain. */
export interface GasperState extends ChainState<Block>, Store {
  readonly mode: ChartStateOf<typeof validatorChart>;
  /** The last slot whose duties it has begun. */
  readonly begun: number;
  readonly signed: Signed;
  /** By signer: the first ATTEST for each recent epoch. */
  readonly votes: readonly (readonly Attest[])[];
  /** ATTESTs that wait for the end of their slot, or for their head. */
  readonly queued: readonly Attest[];
  /** By sender: the fetched blocks that it took although their slot was full. */
  readonly extraBlocks: readonly number[];
  /** One contradiction for each slashed validator. */
  readonly evidence: readonly Evidence<Attest | SignedBlock>[];
}

/** The slot of its last block, and the epochs of its last link. They are on disk. */
export interface Signed {
  readonly slot: number;
  readonly source: number;
  readonly target: number;
}

export const nothingSigned: Signed = { slot: 0, source: 0, target: -1 };

/** `head` applies the fork choice, and `execute` gives final blocks to the ledger. */
export type Recheck = 'head' | 'execute';

export type Turn = TurnOf<GasperState, Recheck>;

export function initialState({ replicas }: StepContext): GasperState {
  const stakes = new Array<number>(replicas).fill(fullStake);
  const store = firstStore(genesisDigest, stakes);
  return {
    ...emptyChain(store.tree.genesis),
    ...store,
    mode: validatorChart.start({ slot: 1, third: 1 }).state,
    begun: 0,
    signed: nothingSigned,
    votes: stakes.map(() => []),
    queued: [],
    extraBlocks: stakes.map(() => 0),
    evidence: [],
    replies: {},
    waiting: [],
  };
}

export const chart = driverOf(validatorChart, ({ ctx }: Turn) => ({
  slot: slotLength(ctx) - (ctx.now % slotLength(ctx)),
  third: Math.max(1, leftOfThird(ctx)),
}));

const noBugs: ReadonlySet<string> = new Set();

export function readSetup(ctx: Pick<StepContext, 'options'> & Partial<Pick<StepContext, 'bugs'>>): Setup {
  const { boost = 40, leak } = ctx.options.own ?? {};
  return { boost: Number(boost), leak: leak === true, bugs: ctx.bugs ?? noBugs };
}

/** Who is known to have voted for this checkpoint, in a block or not. */
export function votersOf({ votes }: GasperState, epoch: number, block: string): readonly ReplicaId[] {
  const voters: ReplicaId[] = [];
  for (const [id, own] of votes.entries())
    if (own.findLast(({ target }) => target === epoch)?.targetBlock === block) voters.push(id);
  return voters;
}
