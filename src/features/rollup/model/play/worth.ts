/**
 * What an account owns on both ledgers, and the rows with which it takes its money out of the rollup.
 * `inside` is the last final state of the rollup.
 */
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { amountAt, balanceOf, readAccount } from '../../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import type { Trie } from '../../../../core/ledger/trie/trie.ts';
import { escaped, paid } from '../bridge/book.ts';
import { usd } from '../bridge/money.ts';
import { withdrawals } from '../execution/program.ts';
import { witnessOf } from '../execution/witness.ts';

/** In the smallest unit of USD, without bonds. */
export function worthOf(ledger: Trie, inside: Trie, account: number): bigint {
  const [main, own] = [createTrieView(ledger), createTrieView(inside)];
  const balance = escaped.read(main, account) ? 0n : balanceOf(readAccount(own, account), usd);
  return balanceOf(readAccount(main, account), usd) + balance + dueTo(ledger, inside, account);
}

/** USD that an account withdrew from the rollup and was not paid. */
export function dueTo(ledger: Trie, inside: Trie, account: number): bigint {
  const [all, before] = [
    withdrawals.read(createTrieView(inside), account),
    paid.read(createTrieView(ledger), account),
  ];
  return amountAt(all ?? [], usd) - amountAt(before ?? [], usd);
}

export function claimOf(inside: Trie, account: number): OperationRow {
  const proof = witnessOf(inside, (state) => withdrawals.read(createTrieView(state), account));
  return { kind: 'claim', account, proof };
}

export function escapeOf(inside: Trie, account: number): OperationRow {
  const proof = witnessOf(inside, (state) => readAccount(createTrieView(state), account));
  return { kind: 'escape', account, proof };
}
