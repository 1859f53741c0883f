/** The ways in which a visitor can make the clearing house cheat in its proof of collateral. */
import type { Published } from '../bugs/false-totals.ts';
import type { falsificationKinds } from '../day.ts';
import type { Proofs } from '../picture.ts';
import { larger } from '../pricing/fixed-point.ts';
import { bundleFor } from './bundle.ts';
import { headerHash } from './checkpoint.ts';
import type { LedgerStatement } from './statement.ts';
import { lineNode, rootOf, sumRoot, sumTree } from './sum-tree.ts';

export interface Falsification {
  /** `balance` lists a false balance, `hide` leaves the account out, and `take` only takes its money. */
  readonly kind: (typeof falsificationKinds)[number];
  readonly account: number;
  /** The false balance, for the kind `balance`. */
  readonly balance: bigint;
}

/** Traders run the first three, as in `account-check.ts`. Only an auditor can see the money at the bank. */
export type CollateralCheck = 'line' | 'custody' | 'sides' | 'bank';

/** What the checks make of a proof of collateral. */
export interface CollateralAudit {
  readonly falsification: Falsification;
  /** A hidden account has no proof. */
  readonly proofs: Proofs;
  readonly signed: Totals;
  readonly real: Totals;
  /** Money that the other side of a fork has paid out. */
  readonly spentTwice: bigint;
  /** A check passes if nobody notices anything. */
  readonly checks: readonly { readonly name: CollateralCheck; readonly noticedBy: readonly Checker[] }[];
}

export type Checker = number | 'auditor';

export interface Totals {
  /** The balance of the falsification's account. */
  readonly balance: bigint;
  /** All balances, the guarantee fund and the house's capital. */
  readonly debts: bigint;
  readonly custody: bigint;
}

export function readTotals({ header, liabilities }: LedgerStatement, account: number): Totals {
  return {
    balance: liabilities.lines.find((line) => line.account === account)?.sums.cash ?? 0n,
    debts: rootOf(liabilities.tree).sums.cash + header.guaranteeFund + header.capital,
    custody: header.custodyReserve,
  };
}

export function falsify(truth: LedgerStatement, { kind, account, balance }: Falsification): Published {
  const lines = truth.liabilities.lines.flatMap((line) => {
    if (line.account !== account || kind === 'none' || kind === 'take') return line;
    return kind === 'hide' ? [] : { ...line, sums: { ...line.sums, cash: balance } };
  });
  const tree = sumTree(lines.map(lineNode));
  const liabilities = { ...truth.liabilities, lines, tree };
  // The house takes the money that it no longer admits to owing, so its totals still agree.
  const taken = larger(rootOf(truth.liabilities.tree).sums.cash - rootOf(tree).sums.cash, 0n);
  const header = {
    ...truth.header,
    sumRoot: sumRoot(lines.length, rootOf(tree)),
    custodyReserve: truth.header.custodyReserve - taken,
  };
  return {
    header,
    digest: headerHash(header),
    liabilities,
    books: { tree, accounts: lines.map((line) => line.account) },
    bundleOf(owner, certificate) {
      const bundle = bundleFor(owner, liabilities, certificate);
      const own = truth.liabilities.lines.find((line) => line.account === owner);
      // A trader starts its check from the balance that it knows to be true.
      return bundle && own ? { ...bundle, sums: own.sums } : null;
    },
  };
}
