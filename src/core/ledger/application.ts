/**
 * The ledger as a replicated application (src/core/kernel/application.ts). A snapshot is the persistent state
 * trie itself: taking one is free, and comparing two visits only the parts that differ.
 */
import type { Application, ReceiptReading, Snapshot } from '../kernel/application.ts';
import { spellAmount } from '../kernel/assets.ts';
import type { Digest } from '../kernel/ids.ts';
import { type Code, listOf, type NamedResult, type Result } from './codes.ts';
import { damaged, damageNote } from './corrupt.ts';
import {
  describeBalance,
  describeOperation,
  describeState,
  differingBalance,
  readOperation,
} from './describe.ts';
import { executeSlot } from './execute.ts';
import { genesisTrie } from './genesis.ts';
import type { LedgerGenesis, SignatureVerifier } from './keys.ts';
import { type LedgerRules, paymentRules } from './ledger-rules.ts';
import { type Lacked, type MisplacedEvent, type Receipt, receiptsOf } from './receipt.ts';
import { proveAccount } from './state/account-proof.ts';
import { transactionsOf } from './transaction.ts';
import type { Trie } from './trie/trie.ts';
import { recomputeRoot } from './trie/trie-verify.ts';

/** A ledger that starts from `genesis` and checks signatures with `verifier`. */
export function createLedger(
  genesis: LedgerGenesis,
  verifier: SignatureVerifier,
  { operations, records, results, unchecked = [], tracesRoots, hasClock = false }: LedgerRules = paymentRules,
): Application {
  const [transactions, receipts] = [transactionsOf(operations), receiptsOf(operations)];
  const setting = { chainId: genesis.chainId, verifier, transactions, receipts, unchecked, hasClock };
  const named = new Map(listOf(results).map((entry) => [entry[1].code, entry]));
  const root = (state: Snapshot): Digest => trieOf(state).hash;
  return {
    genesis: snapshotOf(genesisTrie(genesis)),
    execute(state, slot, decided) {
      const { trie, receipts } = executeSlot(trieOf(state), slot, decided, setting);
      return { state: snapshotOf(trie), receipts };
    },
    statesIn(state, slot, decided) {
      const states: Snapshot[] = [];
      executeSlot(trieOf(state), slot, decided, setting, (trie) => states.push(snapshotOf(trie)));
      return states;
    },
    root,
    ...(tracesRoots && { traced: root }),
    verify: (snapshot) => recomputeRoot(snapshot),
    corrupt(state, damage) {
      const done = damaged(trieOf(state), damage);
      return done && { state: snapshotOf(done.trie), note: damageNote(done, damage.asset !== undefined) };
    },
    readReceipt(receipt) {
      const decoded = receipts.read(receipt);
      return 'ok' in decoded ? readingOf(decoded.ok, named) : null;
    },
    readOperation: (operation) => readOperation(transactions, operation),
    describeOperation: (operation) => describeOperation(transactions, operation),
    describe: (state) => describeState(trieOf(state), records),
    balance: (state, holding) => describeBalance(trieOf(state), holding),
    differing: (one, other) => differingBalance(trieOf(one), trieOf(other)),
    prove: (state, account) => proveAccount(trieOf(state), account),
  };
}

function readingOf({ code, events }: Receipt, named: ReadonlyMap<Code, NamedResult>): ReceiptReading | null {
  const found = named.get(code);
  if (found === undefined) return null;
  const [name, result] = found;
  const misplaced = events.find((event): event is MisplacedEvent => event.kind === 'misplaced');
  const reason = misplaced ? `${result.reason} at ${misplaced.place}` : result.reason;
  const lack = events.find((event): event is Lacked => event.kind === 'lacked');
  return { code, name, reason, ...(lack && { missing: missingIn(lack, result) }) };
}

/** "25.00 USD", or "7 ticks" for a refusal that counts something else. */
function missingIn({ asset, missing }: Lacked, { counts }: Result): string {
  if (asset !== 0 || counts === undefined) return spellAmount(missing, asset);
  return `${missing} ${counts[missing === 1n ? 0 : 1]}`;
}

/** The trie behind a snapshot of this ledger, for proofs, differences and invariants. */
export function trieOf(snapshot: Snapshot): Trie {
  // Snapshots are opaque to other modules. Each one of this ledger comes from `snapshotOf` or was verified.
  return snapshot as unknown as Trie;
}

function snapshotOf(trie: Trie): Snapshot {
  // The contract hides the type of a snapshot; see `trieOf`.
  return trie as unknown as Snapshot;
}
