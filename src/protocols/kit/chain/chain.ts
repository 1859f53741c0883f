/**
 * What chained protocols share: the part of a replica's state that holds the block tree and the final chain,
 * and what only the protocol knows about its blocks.
 */
import type { Slot, View } from '../../../core/kernel/ids.ts';
import type { Message, Request } from '../../../core/kernel/message.ts';
import type { ClientRecords } from '../clients/requests.ts';
import { type Chunked, emptyList } from '../collections/chunked.ts';
import { requestName } from '../lies/lie-kit.ts';
import type { RuleTable } from '../rules/define.ts';
import type { TurnOf } from '../steps/turn.ts';
import type { ChainRefusal, ChainRule } from './rules.ts';
import {
  atPlace,
  type BlockTree,
  type ChainBlock,
  chainAbove,
  emptyTree,
  type Orphan,
  type Place,
  placeOf,
} from './tree.ts';

/** The part of a replica's state that holds its blocks. */
export interface ChainState<B extends ChainBlock> extends ClientRecords {
  readonly tree: BlockTree<B>;
  /** Blocks with a missing ancestor. */
  readonly orphans: readonly Orphan[];
  /** The last block of the chain that this replica would extend. */
  readonly tip: Place;
  /** The last block of the final chain. Stored on disk, with all blocks before it. */
  readonly final: Place;
  /** The final chain: index 0 is slot 1. */
  readonly chain: Chunked<Place>;
  readonly lastExec: Slot;
  /** The highest slot that an earlier process has executed. Executing a slot up to it is a replay. */
  readonly replayTo: Slot;
  /** The operation that the application has not answered yet; null between inputs. */
  readonly pending: { readonly slot: Slot; readonly execute: readonly Request[] } | null;
}

/** The chain of a replica that has only genesis. */
export function emptyChain<B extends ChainBlock>(genesis: B): Omit<ChainState<B>, keyof ClientRecords> {
  const start = placeOf(genesis);
  return {
    tree: emptyTree(genesis),
    orphans: [],
    tip: start,
    final: start,
    chain: emptyList,
    lastExec: 0,
    replayTo: 0,
    pending: null,
  };
}

/** The waiting requests in order of arrival, without those of the chain that ends in `top`. */
export function notInChain(
  { tree, lastExec, waiting }: ChainState<ChainBlock>,
  top: Place,
): readonly Request[] {
  const open = chainAbove(tree, atPlace(tree, top), lastExec);
  const held = new Set(open.flatMap(({ proposal }) => proposal?.payload ?? []).map(requestName));
  return waiting.map(({ request }) => request).filter((request) => !held.has(requestName(request)));
}

/** What the functions of a chain need from the protocol. `S` is its state, `R` what its rules belong to. */
export interface Chain<B extends ChainBlock, S extends ChainState<B>, R> {
  /** The protocol's word for a view, as its rules and its records on disk name it: "epoch". */
  readonly viewWord: string;
  readonly rules: Pick<RuleTable<ChainRule, ChainRefusal>, 'cite' | 'refuse'>;
  /** The rules to look at again once this block has its place in the tree. */
  recheck(block: B): R;
  /** The rule that executes final blocks. */
  readonly execute: R;
  /** The signed messages that prove a block to other replicas. */
  proofOf(block: B): readonly Message[];
  /** The block with its proof, as a message. */
  messageOf(block: B): Message;
  /** True if the replica cannot wait for one source, and asks all replicas for a missing parent. */
  isStalled?(state: S): boolean;
  finalised(turn: TurnOf<S, R>, block: B): undefined;
  /** A request was executed: stores the reply and sends it, unless this is a replay. */
  executed(turn: TurnOf<S, R>, request: Request, result: string, view: View, isReplay: boolean): undefined;
}
