/**
 * The amounts of a ledger with a market that its checkpoints are about: the sums of each account, the money
 * that is in no account, and the clearing house's own.
 */

import { gatewayAccount } from '../../../../core/ledger/keys.ts';
import { balanceOf, readAccount, readReserve } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import { createTrieView } from '../../../../core/ledger/state/view.ts';
import { entries, type Trie } from '../../../../core/ledger/trie/trie.ts';
import { usd } from '../clearing/book.ts';
import { readDues, readLent, readTotalUnpaid } from '../clearing/dues.ts';
import { wholeBookOf } from '../clearing/estate.ts';
import { readFund, totalOf } from '../clearing/fund.ts';
import { marginSummaryOf } from '../clearing/margin-summary.ts';
import { expiries, isExpiryKey } from '../clearing/oracle.ts';
import { contracts, isContractKey } from '../clearing/progress.ts';
import type { Pricer } from '../margin/pricer.ts';
import { larger } from '../pricing/fixed-point.ts';
import type { SumsIn } from './bundle.ts';
import type { Header } from './checkpoint.ts';
import { addSums, type SumLeaf, sumsOf } from './sum-tree.ts';

/**
 * An estate still belongs to its account. A claim counts like a bought option, and a debt like a sold one.
 * The operator's cash is the capital, and it needs no margin.
 */
export function marketSums(pricer: Pricer): SumsIn {
  // Only rules about the age of a price need the tick.
  const context = { tick: 0n, pricer };
  return (state, account) => {
    const book = wholeBookOf(state, account);
    const { debt } = readDues(state, account);
    const options = book.positions.map(
      (position) => marginSummaryOf(state, { cash: 0n, positions: [position], claimed: 0n }, context).value,
    );
    const prices = [...options, book.claimed, -debt];
    if (account === gatewayAccount) return { ...sumsOf(book.cash + debt, prices, 0n), cash: 0n };
    return sumsOf(book.cash + debt, prices, marginSummaryOf(state, book, context).maintenance);
  };
}

/**
 * Money that is in no account. During a settlement, what was paid in stands for options that were sold. What
 * the house has lent is the other side of the debts. What debtors have repaid waits for the unpaid claims.
 * Contracts hold their deposits.
 */
export function outsideLine(state: Trie): SumLeaf {
  const settled = entries(state)
    .filter(({ key }) => isExpiryKey(key))
    .map(({ value }) => expiries.decode(value))
    .map(({ pool }) => sumsOf(pool, [-pool], 0n));
  const deposited = entries(state)
    .filter(({ key }) => isContractKey(key))
    .flatMap(({ value }) => contracts.decode(value).state.accounts)
    .map(({ asset, amount }) => sumsOf(asset === usd ? amount : 0n, [], 0n));
  const [lent, unpaid] = [readLent(createTrieView(state)), readTotalUnpaid(createTrieView(state))];
  const dues = sumsOf(larger(unpaid - lent, 0n), [lent, -unpaid], 0n);
  const sums = [...settled, ...deposited].reduce(addSums, dues);
  return { account: nobody, salt: '0'.repeat(32), sums };
}

/**
 * The amounts in the header of a checkpoint. Money that is lent is not there: first capital, then the fund.
 */
export function ownMoney(state: StateReader): Pick<Header, 'custodyReserve' | 'guaranteeFund' | 'capital'> {
  const lent = larger(readLent(state) - readTotalUnpaid(state), 0n);
  const capital = balanceOf(readAccount(state, gatewayAccount), usd) - lent;
  return {
    custodyReserve: readReserve(state, usd),
    guaranteeFund: larger(totalOf(readFund(state)) - larger(-capital, 0n), 0n),
    capital: larger(capital, 0n),
  };
}

/** The highest number, which no account has. */
export const nobody = 0xffff_ffff;
