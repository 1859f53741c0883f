/**
 * The fork choice: LMD-GHOST from the best justified checkpoint (Buterin et al. 2020, §4.6, as Ethereum's
 * specification has it). These functions send nothing and read no clock, so published runs can drive them.
 */
import {
  type ChainBlock,
  type ChainState,
  createCache,
  type Digest,
  digestValue,
  emptyTree,
  type ReplicaId,
  withBlock,
} from '../kit/index.ts';
import {
  afterBlock,
  type Casper,
  type Checkpoint,
  closeEpoch,
  type Finality,
  firstCasper,
  type Setup,
  stakeOf,
} from './casper.ts';
import { computeSupport, ghost, type Latest, type Support, withLatest } from './ghost.ts';
import { childPlace, findInLineage, findLastBlock, type Kin, type Lineage, withChild } from './lineage.ts';
import type { SignedBlock, Vote } from './messages.ts';
import { epochOf, slotsPerEpoch } from './options.ts';

/** Its view is its slot. */
export interface Block extends ChainBlock, Kin {
  /** Null for genesis. */
  readonly proposal: SignedBlock | null;
  readonly casper: Casper;
  /** What its chain has justified and finalised once its epoch is over. */
  readonly pulled: Finality & Pick<Casper, 'marked'>;
  /** The last block before it that holds a request. */
  readonly paidBefore: Digest | null;
}

/** `justified` and `finalised` are the best checkpoints of all its chains. */
export interface Store extends Finality, Pick<ChainState<Block>, 'tree'> {
  /** The blocks of `tree` again, by digest. */
  readonly lineage: Lineage<Block>;
  readonly slot: number;
  /** They count from the next epoch on. */
  readonly upcoming: Finality;
  readonly latest: Latest;
  readonly slashed: readonly ReplicaId[];
  /** The first block that came in the first third of this slot. */
  readonly boosted: Digest | null;
}

export function firstStore(digest: Digest, stakes: readonly number[]): Store {
  const casper = firstCasper(digest, stakes);
  const pulled = { justified: casper.justified, finalised: casper.finalised };
  const place = { digest, parent: '', jump: digest, view: 0, parentView: -1, length: 0 };
  const genesis = { ...place, proposal: null, casper, pulled: { ...pulled, marked: [] }, paidBefore: null };
  const latest = stakes.map(() => null);
  return {
    ...pulled,
    tree: emptyTree(genesis),
    lineage: { index: genesis, leaves: [] },
    slot: 0,
    upcoming: pulled,
    latest,
    slashed: [],
    boosted: null,
  };
}

function raiseFinality(known: Finality, { justified, finalised }: Finality): Finality {
  return {
    justified: justified.epoch > known.justified.epoch ? justified : known.justified,
    finalised: finalised.epoch > known.finalised.epoch ? finalised : known.finalised,
  };
}

export function atSlot<S extends Store>(store: S, slot: number): S {
  if (slot <= store.slot) return store;
  const { justified, finalised } =
    epochOf(slot) > epochOf(store.slot) ? raiseFinality(store, store.upcoming) : store;
  return { ...store, slot, boosted: null, justified, finalised };
}

/** The checkpoint of an epoch on the chain that ends in this block. */
export function checkpointOf({ lineage, tree }: Store, last: Block, epoch: number): Block {
  return epoch === 0
    ? tree.genesis
    : findLastBlock(lineage, last, ({ view }) => view <= epoch * slotsPerEpoch);
}

export function blockOf({ lineage, tree }: Store, { digest }: Checkpoint): Block {
  return findInLineage(lineage, digest) ?? tree.genesis;
}

function extendsFinal(store: Store, block: Block): boolean {
  return checkpointOf(store, block, store.finalised.epoch).digest === store.finalised.digest;
}

export type BlockFault = 'no-parent' | 'wrong-slot' | 'beside-final' | 'unfit-vote';

/** @param isTimely the first third of the present slot is not over */
export function onBlock<S extends Store>(
  store: S,
  [digest, proposal]: readonly [Digest, SignedBlock],
  isTimely: boolean,
  setup: Setup,
): S | BlockFault {
  const { slot } = proposal;
  const parent = findInLineage(store.lineage, proposal.parent);
  if (slot <= store.finalised.epoch * slotsPerEpoch) return 'beside-final';
  if (parent === null) return 'no-parent';
  if (slot > store.slot || slot <= parent.view) return 'wrong-slot';
  if (!extendsFinal(store, parent)) return 'beside-final';
  const casper = afterBlock(parent.casper, proposal, digest, setup);
  if (casper === null) return 'unfit-vote';
  const pulled = closeEpoch(casper, setup);
  const { length, jump } = childPlace(store.lineage, parent);
  const paidBefore = parent.proposal?.payload.length ? parent.digest : parent.paidBefore;
  // Every validator keeps every block, and an object that is made with a spread takes more memory.
  const block = shareEqual({
    digest,
    view: slot,
    parent: parent.digest,
    parentView: parent.view,
    length,
    jump,
    proposal,
    casper,
    pulled,
    paidBefore,
  });
  const blocks = grown(store, block);
  const isPast = epochOf(slot) < epochOf(store.slot);
  const { justified, finalised } = raiseFinality(raiseFinality(store, casper), isPast ? pulled : casper);
  const boosted = store.boosted ?? (isTimely && slot === store.slot ? digest : null);
  let next = {
    ...store,
    ...blocks,
    justified,
    finalised,
    upcoming: raiseFinality(store.upcoming, pulled),
    boosted,
  };
  for (const vote of proposal.votes) {
    const counted = onVote(next, vote, true);
    if (typeof counted !== 'string') next = counted;
  }
  return next;
}

const firstRecords = createCache<SignedBlock, Block>();

/** Each validator computes its own record of a block. Those that get the same one keep only one copy. */
function shareEqual(block: Block & { readonly proposal: SignedBlock }): Block {
  const first = firstRecords.get(block.proposal);
  if (first === undefined) firstRecords.set(block.proposal, block);
  // The rest of a record follows from its proposal alone.
  const contentOf = ({ casper, pulled }: Block): Digest => digestValue([casper, pulled]);
  return first && contentOf(first) === contentOf(block) ? first : block;
}

/** A leaf from before the final checkpoint's epoch can never be the head, so it is forgotten. */
function grown({ tree, lineage, finalised }: Store, block: Block): Pick<Store, 'tree' | 'lineage'> {
  const leaves = lineage.leaves.filter(({ view }) => view > finalised.epoch * slotsPerEpoch);
  return { tree: withBlock(tree, block), lineage: withChild({ ...lineage, leaves }, block) };
}

/** A vote moves the head only when its slot is over. `early` and `no-head` may count later. */
export function onVote<S extends Store>(
  store: S,
  { replica, slot, head, target, targetBlock }: Vote,
  isInBlock = false,
): S | 'early' | 'no-head' | 'useless' {
  const latest = withLatest(store.latest, replica, target, head);
  if (latest === store.latest || (!isInBlock && target < epochOf(store.slot) - 1)) return 'useless';
  if (slot >= store.slot) return 'early';
  const block = findInLineage(store.lineage, head);
  if (block === null) return 'no-head';
  if (block.view > slot || checkpointOf(store, block, target).digest !== targetBlock) return 'useless';
  return { ...store, latest };
}

/** The signer's votes no longer move the head. */
export function withSlashed<S extends Store>(store: S, replica: ReplicaId): S {
  return { ...store, slashed: [...store.slashed, replica] };
}

/** The weight that a block has in its own slot, if it came in time. */
export function proposerBoost(store: Store, { boost }: Setup): number {
  const committee = Math.floor(stakeOf(blockOf(store, store.justified).casper) / slotsPerEpoch);
  return Math.floor((committee * boost) / 100);
}

/** The latest votes and the boost, by the stakes at the justified checkpoint. */
export function getSupport(store: Store, setup: Setup): Support {
  const { latest, slashed, boosted } = store;
  const { stakes } = blockOf(store, store.justified).casper;
  const left = slashed.length === 0 ? stakes : stakes.map((stake, id) => (slashed.includes(id) ? 0 : stake));
  return computeSupport(latest, left, boosted === null ? undefined : [boosted, proposerBoost(store, setup)]);
}

export function findHead(store: Store, setup: Setup): Block {
  const start = blockOf(store, store.justified);
  return ghost(store.lineage, start, getSupport(store, setup), (leaf) => isViable(store, leaf));
}

/** A vote for a chain that has justified too little could surround an earlier vote. */
function isViable(store: Store, leaf: Block): boolean {
  const [now, best] = [epochOf(store.slot), store.justified.epoch];
  const { epoch } = (epochOf(leaf.view) < now ? leaf.pulled : leaf.casper).justified;
  return (best === 0 || epoch === best || epoch + 2 >= now) && extendsFinal(store, leaf);
}
