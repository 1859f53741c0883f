/** Describes the state and operations of the ledger for people. */
import { decimalText, readableAmount } from '../kernel/amount.ts';
import type { ApplicationView, Holding, OperationReading, StateRecord } from '../kernel/application.ts';
import { assets, spellAmount, usd } from '../kernel/assets.ts';
import { formatField, toRowValue } from './fields.ts';
import { accountRecords, balanceOf, readAccount } from './state/account.ts';
import { accountOfKey } from './state/state-keys.ts';
import { createTrieView, type StateView } from './state/view.ts';
import type { Transactions } from './transaction.ts';
import { entries, type Leaf, type Trie } from './trie/trie.ts';
import { difference, type KeyChange } from './trie/trie-difference.ts';

/** A kind of record that the page shows as a table. */
export interface RecordKind {
  readonly name: string;
  readonly columns: readonly string[];
  /** The rows for one entry of the state. None for an entry of another kind. */
  rowsOf(entry: Leaf, state: Pick<StateView, 'get'>): readonly StateRecord[];
}

/** Every account lists all assets, also at zero. */
export const accounts: RecordKind = {
  name: 'account',
  columns: [...assets.map(({ name }) => name), 'nonce'],
  rowsOf({ key, value }) {
    const account = accountOfKey(key);
    if (account === null) return [];
    const record = accountRecords.decode(value);
    const amounts = assets.map(({ number, decimals }) => decimalText(balanceOf(record, number), decimals));
    return [{ id: String(account), values: [...amounts.map(readableAmount), String(record.nonce)] }];
  },
};

export function describeState(trie: Trie, kinds: readonly RecordKind[]): ApplicationView {
  const [leaves, state] = [entries(trie), createTrieView(trie)];
  const tables = kinds.map(({ name, columns, rowsOf }) => ({
    name,
    columns,
    records: leaves.flatMap((entry) => rowsOf(entry, state)),
  }));
  return { root: trie.hash, tables };
}

/** "75 USD", "75.10 USD" */
export function describeBalance(trie: Trie, { account, asset }: Holding): string {
  const { number } = assets.find(({ name }) => name === asset) ?? usd;
  return spellAmount(balanceOf(readAccount(createTrieView(trie), account), number), number).replace(
    /\.00(?= )/,
    '',
  );
}

export function differingBalance(first: Trie, second: Trie): Holding | null {
  for (const account of changedAccounts(difference(first, second).changes)) {
    const [ours, theirs] = [
      readAccount(createTrieView(first), account),
      readAccount(createTrieView(second), account),
    ];
    const asset = assets.find(({ number }) => balanceOf(ours, number) !== balanceOf(theirs, number));
    if (asset !== undefined) return { account, asset: asset.name };
  }
  return null;
}

/** Null for bytes that are no transaction. */
export function readOperation(transactions: Transactions, raw: unknown): OperationReading | null {
  const decoded = transactions.read(raw);
  if ('refused' in decoded) return null;
  const { envelope, operation, values } = decoded.ok;
  const { name, sentence, short = sentence, fields } = operation.declared;
  const fill = (text: string): string =>
    fields.reduce((filled, field) => filled.replace(`{${field.name}}`, formatField(field, values)), text);
  const needed = fields.filter(({ optional }) => optional !== true);
  return {
    text: fill(sentence),
    short: fill(short).replace(/\.00(?= )/, ''),
    account: envelope.account,
    nonce: String(envelope.nonce),
    row: {
      kind: name,
      ...Object.fromEntries(needed.map((field) => [field.name, toRowValue(field, values)])),
    },
  };
}

/** "account 1 pays 25.00 USD to account 2 (nonce 3)" */
export function describeOperation(transactions: Transactions, raw: unknown): string {
  const read = readOperation(transactions, raw);
  return read === null ? 'unreadable operation' : `${read.text} (nonce ${read.nonce})`;
}

/** The numbers of all accounts, ascending. */
export function accountNumbers(trie: Trie): readonly number[] {
  return entries(trie)
    .map(({ key }) => accountOfKey(key))
    .filter((account) => account !== null);
}

/** The accounts among the changed keys, in the order of `changes`. */
export function changedAccounts(changes: readonly KeyChange[]): readonly number[] {
  return changes.map(({ key }) => accountOfKey(key)).filter((account) => account !== null);
}
