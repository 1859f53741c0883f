/** What a replica publishes about its state if it makes the total smaller than what is owed (M8 and M9). */
import { type Bundle, bundleFor } from '../proofs/bundle.ts';
import { type Certificate, headerHash } from '../proofs/checkpoint.ts';
import { type Fraud, inventDebt, showLargest, signedRule, totalRule } from '../proofs/false-operator.ts';
import type { SignedBooks } from '../proofs/folded-tree.ts';
import type { LedgerStatement } from '../proofs/statement.ts';
import { lineNode, type SumLeaf, sumRoot } from '../proofs/sum-tree.ts';

export interface Published extends LedgerStatement {
  readonly books: SignedBooks;
  /** What the owner of an account receives; null if there is no such account. */
  bundleOf(account: number, certificate: Certificate): Bundle | null;
}

/** The true statement as a replica with these bugs publishes it. */
export function publishStatement(statement: LedgerStatement, bugs: readonly string[]): Published {
  const { header, liabilities } = statement;
  const bundleOf: Published['bundleOf'] = (account, certificate) =>
    bundleFor(account, liabilities, certificate);
  const fraud = fraudOf(bugs, liabilities.lines);
  const accounts = liabilities.lines.map(({ account }) => account);
  const books = { tree: (fraud ?? liabilities).tree, accounts };
  if (fraud === null) return { ...statement, books, bundleOf };
  // The money that nobody is owed according to the false total is gone from custody too.
  const custodyReserve = fraud.root.sums.cash + header.guaranteeFund + header.capital;
  const wrong = {
    ...header,
    custodyReserve,
    sumRoot: sumRoot(fraud.traders[0]?.proof.size ?? 0, fraud.root),
  };
  return {
    header: wrong,
    digest: headerHash(wrong),
    liabilities,
    books,
    bundleOf(account, certificate) {
      const bundle = bundleOf(account, certificate);
      const place = fraud.traders[liabilities.lines.findIndex((line) => line.account === account)]?.proof;
      return bundle && place ? { ...bundle, place } : null;
    },
  };
}

function fraudOf(bugs: readonly string[], lines: readonly SumLeaf[]): Fraud | null {
  const balances = lines.map(({ sums }) => sums.cash);
  if (bugs.includes('total-only')) return showLargest(balances, totalRule);
  if (!bugs.includes('signed-sums')) return null;
  // The traders' lines are the true ones, so only who is shown a sum below zero notices.
  const rule = { ...signedRule, line: (numbered: SumLeaf) => lineNode(lines[numbered.account] ?? numbered) };
  return inventDebt(balances, balances.reduce((sum, balance) => sum + balance, 0n) / 2n, rule);
}
