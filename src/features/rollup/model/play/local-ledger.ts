/**
 * Plays a rollup on a main ledger of its own, one row a slot. The rows that come out are ordinary requests,
 * and do the same on any replicas that order them as they stand.
 */
import { wholeDollar } from '../../../../core/kernel/assets.ts';
import type { Authenticator } from '../../../../core/kernel/crypto/authenticator.ts';
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { createLedger, snapshotToTrie } from '../../../../core/ledger/application.ts';
import { createGenesis, createVerifier, signAs } from '../../../../core/ledger/keys.ts';
import { extendRules, type LedgerRules, paymentRules } from '../../../../core/ledger/ledger-rules.ts';
import { createReceiptCodec, type LedgerEvent } from '../../../../core/ledger/receipt.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { createTransactionCodec } from '../../../../core/ledger/transaction.ts';
import { signRow } from '../../../../core/ledger/wallet.ts';
import { currentTick } from '../bridge/clock.ts';
import { codes } from '../bridge/codes.ts';
import { addRollup } from '../bridge/rollup.ts';
import { type BatchEntry, compressTransaction } from '../execution/payload.ts';
import { operationsInside, programsOf, type RollupProgram, rollupChainId } from '../execution/program.ts';
import type { LedgerView } from './actors.ts';

export interface LocalLedger {
  readonly programs: readonly [current: RollupProgram, outdated: RollupProgram];
  readonly view: LedgerView;
  /** All rows so far, with what the ledger said to each. */
  readonly rows: readonly SentRow[];
  /** Executes a row in the next slot, and returns the name of its result. */
  send(row: OperationRow): string;
  /** Signs a transaction of the rollup. */
  sign(row: OperationRow): BatchEntry;
  signAs(account: number, digest: Digest): Hex;
}

export interface SentRow {
  readonly row: OperationRow;
  readonly code: string;
  readonly missing?: string;
  /** What the row did; none if it was refused. */
  readonly event?: LedgerEvent;
}

export interface OpeningUsd {
  readonly account: number;
  /** Whole USD. */
  readonly usd: bigint;
}

/**
 * @param given programs other than those of the ledger
 * @param before what the main ledger executes besides the rollup
 */
export function createLocalLedger(
  authenticator: Authenticator,
  opening: readonly OpeningUsd[],
  given?: LocalLedger['programs'],
  before: LedgerRules = paymentRules,
): LocalLedger {
  const balances = opening.map(({ account, usd }) => ({
    account,
    asset: 'USD',
    amount: String(usd * wholeDollar),
  }));
  const accounts = opening.map(({ account }) => account);
  const genesis = createGenesis(authenticator, accounts, { balances });
  const verifier = createVerifier(authenticator);
  const programs = given ?? programsOf(before, verifier);
  const rules = extendRules(before, addRollup(before, verifier, programs));
  const ledger = createLedger(genesis, verifier, rules);
  const [main, own] = [
    createTransactionCodec(rules.operations),
    createTransactionCodec(operationsInside(before)),
  ];
  const [nonces, ownNonces] = [new Map<number, bigint>(), new Map<number, bigint>()];
  const receipts = createReceiptCodec(rules.operations);
  const rows: SentRow[] = [];
  let state = ledger.genesis;
  return {
    programs,
    rows,
    get view() {
      return { ledger: snapshotToTrie(state), tick: currentTick(createTrieView(snapshotToTrie(state))) };
    },
    send(row) {
      const done = ledger.execute(state, rows.length + 1, [signRow(authenticator, main, row, nonces)]);
      const [receipt = ''] = done.receipts;
      const { name: code = '', missing } = ledger.readReceipt(receipt) ?? {};
      const read = receipts.read(receipt);
      const event = 'ok' in read && read.ok.code === codes.OK ? read.ok.events[0] : undefined;
      state = done.state;
      rows.push({ row, code, ...(missing !== undefined && { missing }), ...(event && { event }) });
      return code;
    },
    signAs: (account, digest) => signAs(authenticator, account, digest),
    sign: (row) => compressTransaction(own, signRow(authenticator, own, row, ownNonces, rollupChainId)),
  };
}
