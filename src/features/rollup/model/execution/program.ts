/**
 * What a rollup executes: the same operations as the main ledger, on a state of its own. The sequencer runs
 * all steps of a batch, and the main ledger at most one, on the part of the state that the step needs.
 */

import { map } from '../../../../core/ledger/bytes/composites.ts';
import { u16, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import { codes } from '../../../../core/ledger/codes.ts';
import { execute } from '../../../../core/ledger/execute.ts';
import type { SignatureVerifier } from '../../../../core/ledger/keys.ts';
import type { LedgerRules } from '../../../../core/ledger/ledger-rules.ts';
import type { LedgerOperation } from '../../../../core/ledger/operation.ts';
import { credit, deposit } from '../../../../core/ledger/payments.ts';
import { createReceiptCodec } from '../../../../core/ledger/receipt.ts';
import type { LedgerSettings } from '../../../../core/ledger/rules.ts';
import {
  readAccount,
  readReserve,
  withMore,
  writeAccount,
  writeReserve,
} from '../../../../core/ledger/state/account.ts';
import { defineRecords, type Records } from '../../../../core/ledger/state/records.ts';
import { createTrieView, type StateView } from '../../../../core/ledger/state/view.ts';
import { createTransactionCodec } from '../../../../core/ledger/transaction.ts';
import { emptyTrie, type Trie } from '../../../../core/ledger/trie/trie.ts';
import { withdrawal } from '../../../../core/ledger/withdrawal.ts';
import { type BatchStep, expandTransfer } from './payload.ts';

/** A signature for one ledger is worthless on the other. */
export const rollupChainId = 78;

export type Amounts = readonly (readonly [asset: number, amount: bigint])[];

/** In the state of the rollup: all that an account ever withdrew. The main ledger pays what is new. */
export const withdrawals: Records<number, Amounts> = defineRecords(
  (account) => `0b${u32.write(account)}`,
  map(u16, u128),
);

/** Its steps are total: a transaction that is refused is a step too. */
export interface RollupProgram {
  /** The state before the first batch. An account exists there once it has brought money. */
  readonly genesis: Trie;
  /** The state after one step of a batch. */
  run(state: Trie, step: BatchStep, batch: bigint): Trie;
}

/** The first version of the program did not check signatures. */
export function programsOf(
  main: LedgerRules,
  verifier: SignatureVerifier,
): readonly [current: RollupProgram, outdated: RollupProgram] {
  const operations = operationsInside(main);
  return [programOf(operations, verifier, []), programOf(operations, verifier, [codes.E_AUTH])];
}

function programOf(
  operations: readonly LedgerOperation[],
  verifier: SignatureVerifier,
  unchecked: LedgerSettings['unchecked'],
): RollupProgram {
  const setting = {
    chainId: rollupChainId,
    verifier,
    transactions: createTransactionCodec(operations),
    receipts: createReceiptCodec(operations),
    unchecked,
  };
  return {
    genesis: emptyTrie,
    run(state, step, batch) {
      const view = createTrieView(state);
      apply(view, step, batch, setting);
      return view.trie();
    },
  };
}

function apply(view: StateView, step: BatchStep, batch: bigint, setting: LedgerSettings): void {
  if (step.kind === 'enter') {
    const { account, scheme, key, asset, amount } = step;
    writeAccount(view, account, credit({ ...readAccount(view, account), scheme, key }, asset, amount));
    writeReserve(view, asset, readReserve(view, asset) + amount);
    return;
  }
  const { transactions, chainId } = setting;
  const raw =
    step.kind === 'whole'
      ? step.transaction
      : expandTransfer(transactions, step, readAccount(view, step.account), chainId);
  // The rollup's own clock ticks once with each batch.
  execute(view, batch, batch, raw, setting);
}

/** Money comes only from the main ledger, and withdrawals are noted for it. */
export function operationsInside({ operations }: LedgerRules): readonly LedgerOperation[] {
  const withdraw = operations.find(({ tag }) => tag === withdrawal.tag) ?? withdrawal;
  return [
    ...operations.filter(({ tag }) => tag !== deposit.tag && tag !== withdraw.tag),
    recordingWithdrawals(withdraw),
  ];
}

function recordingWithdrawals(withdraw: LedgerOperation): LedgerOperation {
  return {
    ...withdraw,
    execute(state, values, tick) {
      const { account, asset, amount } = values as { account: number; asset: number; amount: bigint };
      withdrawals.write(state, account, withMore(withdrawals.read(state, account) ?? [], asset, amount));
      return withdraw.execute(state, values, tick);
    },
  };
}
