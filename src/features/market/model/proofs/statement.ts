/**
 * What a replica certifies about a slot that it executed.
 */
import { digestText } from '../../../../core/kernel/crypto/hash.ts';
import type { Digest, Hex, Slot } from '../../../../core/kernel/ids.ts';
import { treeLeaf, treeRoot } from '../../../../core/ledger/rfc6962.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import type { Trie } from '../../../../core/ledger/trie/trie.ts';
import { readRound } from '../clearing/oracle.ts';
import type { Pricer } from '../margin/pricer.ts';
import { type Liabilities, liabilitiesOf } from './bundle.ts';
import { type Header, headerHash } from './checkpoint.ts';
import { marketSums, outsideLine, ownMoney } from './market-sums.ts';
import { rootOf, sumRoot } from './sum-tree.ts';

/** A slot as one replica executed it. */
export interface ExecutedSlot {
  readonly slot: Slot;
  /** The state afterwards. */
  readonly state: Trie;
  readonly operations: readonly Hex[];
  readonly receipts: readonly Hex[];
}

export interface LedgerStatement {
  readonly header: Header;
  /** The digest that the replica signs. */
  readonly digest: Digest;
  readonly liabilities: Liabilities;
}

interface Ledger {
  readonly chainId: number;
  readonly validatorSet: Digest;
  /** A text that only the replicas know. */
  readonly secret: string;
  readonly pricer: Pricer;
}

/** Checkpoints are made when somebody asks for one, so they name no view and none before them. */
export function statementOf(
  { slot, state, operations, receipts }: ExecutedSlot,
  { chainId, validatorSet, secret, pricer }: Ledger,
): LedgerStatement {
  const saltOf = (account: number) => digestText(`${secret}/${account}`).slice(0, 32);
  const liabilities = liabilitiesOf(state, marketSums(pricer), saltOf, [outsideLine(state)]);
  const { lines, tree } = liabilities;
  const reading = createTrieView(state);
  const header = {
    version: 1,
    chainId,
    height: BigInt(slot),
    view: 0n,
    previous: '0'.repeat(64),
    transactionRoot: treeRoot(operations.map(treeLeaf)),
    receiptRoot: treeRoot(receipts.map(treeLeaf)),
    stateRoot: state.hash,
    sumRoot: sumRoot(lines.length, rootOf(tree)),
    ...ownMoney(reading),
    validatorSet,
    time: readRound(reading).time,
  };
  return { header, digest: headerHash(header), liabilities };
}
