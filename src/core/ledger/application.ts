/**
 * The ledger as a replicated application (src/core/kernel/application.ts). A snapshot is the persistent state
 * trie itself: taking one is free, and comparing two visits only the parts that differ.
 */

import { amountEnd, decimalText } from '../kernel/amount.ts';
import type { Application, Damage, ReceiptReading, Snapshot } from '../kernel/application.ts';
import { invariant } from '../kernel/assert.ts';
import { assets, btc, getAsset, spellAmount } from '../kernel/assets.ts';
import type { Digest, Hex } from '../kernel/ids.ts';
import { createCache } from '../kernel/maps/remembered.ts';
import type { Asset } from '../kernel/operation.ts';
import { type Code, codes, listOf, type NamedResult, type TransactionResult } from './codes.ts';
import {
  accountNumbers,
  describeBalance,
  describeOperation,
  describeState,
  differingBalance,
  readOperation,
} from './describe.ts';
import { executeSlot } from './execute.ts';
import { gatewayAccount, type LedgerGenesis, type SignatureVerifier } from './keys.ts';
import { type LedgerRules, paymentRules } from './ledger-rules.ts';
import { createReceiptCodec, type Lacked, type MisplacedEvent, type Receipt } from './receipt.ts';
import {
  absentAccount,
  balanceOf,
  exists,
  readAccount,
  readReserve,
  withBalance,
  writeAccount,
  writeReserve,
} from './state/account.ts';
import { createTrieView } from './state/view.ts';
import { createTransactionCodec } from './transaction.ts';
import { emptyTrie, type Trie } from './trie/trie.ts';
import { recomputeRoot } from './trie/trie-verify.ts';

const integer = /^-?[0-9]{1,40}$/;

/** A ledger that starts from `genesis` and checks signatures with `verifier`. */
export function createLedger(
  genesis: LedgerGenesis,
  verifier: SignatureVerifier,
  rules: LedgerRules = paymentRules,
): Application {
  const { operations, records, results, unchecked = [], tracesRoots, hasClock = false, onAccepted } = rules;
  const [transactions, receipts] = [createTransactionCodec(operations), createReceiptCodec(operations)];
  const { chainId } = genesis;
  const setting = { chainId, verifier, transactions, receipts, unchecked, hasClock, onAccepted };
  const named = new Map(listOf(results).map((entry) => [entry[1].code, entry]));
  const root = (state: Snapshot): Digest => snapshotToTrie(state).hash;
  return {
    genesis: trieToSnapshot(genesisTrie(genesis)),
    execute(state, slot, decided) {
      const { trie, receipts } = executeSlot(snapshotToTrie(state), slot, decided, setting);
      return { state: trieToSnapshot(trie), receipts };
    },
    statesIn(state, slot, decided) {
      const states: Snapshot[] = [];
      executeSlot(snapshotToTrie(state), slot, decided, setting, (trie) => states.push(trieToSnapshot(trie)));
      return states;
    },
    root,
    ...(tracesRoots && { traced: root }),
    verify: (snapshot) => recomputeRoot(snapshot),
    corrupt(state, damage) {
      const done = corruptBalance(snapshotToTrie(state), damage);
      return done && { state: trieToSnapshot(done.trie), note: damageNote(done, damage.asset !== undefined) };
    },
    readReceipt: cacheReadings((receipt) => {
      const decoded = receipts.read(receipt);
      return 'ok' in decoded ? interpretReceipt(decoded.ok, named) : null;
    }),
    falsifyReceipt(receipt) {
      const decoded = receipts.read(receipt);
      if (!('ok' in decoded)) return null;
      const code = decoded.ok.code === codes.OK ? codes.E_BALANCE : codes.OK;
      return receipts.write({ ...decoded.ok, code, events: [] });
    },
    readOperation: cacheReadings((operation) => readOperation(transactions, operation)),
    describeOperation: cacheReadings((operation) => describeOperation(transactions, operation)),
    describe: (state) => describeState(snapshotToTrie(state), records),
    balance: (state, holding) => describeBalance(snapshotToTrie(state), holding),
    differing: (first, second) => differingBalance(snapshotToTrie(first), snapshotToTrie(second)),
  };
}

/** Decoding is dear, and every frame asks for the same few operations and receipts again. */
function cacheReadings<Reading>(read: (bytes: Hex) => Reading): (bytes: Hex) => Reading {
  const readings = createCache<Hex, Reading>();
  return (bytes) => {
    const known = readings.get(bytes);
    if (known !== undefined) return known;
    const reading = read(bytes);
    readings.set(bytes, reading);
    return reading;
  };
}

function interpretReceipt(
  { code, events }: Receipt,
  named: ReadonlyMap<Code, NamedResult>,
): ReceiptReading | null {
  const found = named.get(code);
  if (found === undefined) return null;
  const [name, result] = found;
  const misplaced = events.find((event): event is MisplacedEvent => event.kind === 'misplaced');
  const reason = misplaced ? `${result.reason} at ${misplaced.place}` : result.reason;
  const lack = events.find((event): event is Lacked => event.kind === 'lacked');
  const deposit = events.find((event): event is Deposited => event.kind === 'deposited');
  return {
    code,
    name,
    reason,
    ...(lack && { missing: formatMissing(lack, result) }),
    ...(deposit && { balance: spellAmount(deposit.balance, deposit.asset) }),
  };
}

interface Deposited {
  readonly kind: 'deposited';
  readonly asset: number;
  readonly balance: bigint;
}

/** "25.00 USD", or "7 ticks" for a refusal that counts something else. */
function formatMissing({ asset, missing }: Lacked, { counts }: TransactionResult): string {
  if (asset !== 0 || counts === undefined) return spellAmount(missing, asset);
  return `${missing} ${counts[missing === 1n ? 0 : 1]}`;
}

/** The trie behind a snapshot of this ledger, for proofs, differences and invariants. */
export function snapshotToTrie(snapshot: Snapshot): Trie {
  // Snapshots are opaque to other modules. Each one of this ledger comes from `trieToSnapshot` or was
  // verified.
  return snapshot as unknown as Trie;
}

export function hasBitcoin(state: Snapshot, account: number): boolean {
  return balanceOf(readAccount(createTrieView(snapshotToTrie(state)), account), btc.number) > 0n;
}

function trieToSnapshot(trie: Trie): Snapshot {
  // The contract hides the type of a snapshot; see `snapshotToTrie`.
  return trie as unknown as Snapshot;
}

/**
 * Builds the state before the first slot. It creates each account once, then credits the opening balances and
 * raises the reserve, as deposits do.
 */
function genesisTrie(genesis: LedgerGenesis): Trie {
  const view = createTrieView(emptyTrie);
  for (const { account, scheme, key } of genesis.accounts) {
    invariant(
      !exists(readAccount(view, account)),
      `expected account ${account} once in the genesis, found it again`,
    );
    writeAccount(view, account, { ...absentAccount, scheme, key });
  }
  for (const { account, asset, amount } of genesis.balances ?? []) {
    const record = readAccount(view, account);
    invariant(exists(record), `expected an account of the genesis for an opening balance, found ${account}`);
    const { number } = getAsset(asset);
    writeAccount(view, account, withBalance(record, number, balanceOf(record, number) + BigInt(amount)));
    writeReserve(view, number, readReserve(view, number) + BigInt(amount));
  }
  return view.trie();
}

interface Damaged {
  readonly trie: Trie;
  readonly account: number;
  readonly asset: Asset;
  /** In smallest units. */
  readonly before: bigint;
  readonly after: bigint;
}

/**
 * Damages one replica's copy of the state: a fault that no transaction and no signature explains. Adds
 * `delta` smallest units (default: 1,000,000) to a balance (default: the first asset of the lowest account
 * except the gateway). Returns null if the account does not exist, `delta` is zero or not an integer, or the
 * new balance would be out of range.
 */
function corruptBalance(trie: Trie, { account, asset: name, delta = '1000000' }: Damage): Damaged | null {
  const target = account ?? accountNumbers(trie).find((number) => number !== gatewayAccount);
  const asset = assets.find((candidate) => name === undefined || candidate.name === name);
  if (!isAccountNumber(target) || asset === undefined) return null;
  if (typeof delta !== 'string' || !integer.test(delta)) return null;
  const view = createTrieView(trie);
  const record = readAccount(view, target);
  const before = balanceOf(record, asset.number);
  const after = before + BigInt(delta);
  if (!exists(record) || after === before || after < 0n || after >= amountEnd) return null;
  writeAccount(view, target, withBalance(record, asset.number, after));
  return { trie: view.trie(), account: target, asset, before, after };
}

/** Part of the trace, so its form must not change: "account 1: 100.00 becomes 101.00". */
function damageNote({ account, asset, before, after }: Damaged, namesAsset: boolean): string {
  const [was, is] = [before, after].map((amount) =>
    decimalText(amount, asset.decimals).replace(/(\.\d\d\d*?)0+$/, '$1'),
  );
  return `account ${account}: ${was} becomes ${is}${namesAsset ? ` ${asset.name}` : ''}`;
}

function isAccountNumber(account: unknown): account is number {
  return typeof account === 'number' && Number.isInteger(account) && account >= 0 && account < 0x1_0000_0000;
}
