/** Two ways in which a clearing house could hide what it owes, with the accounts of this ledger. */

import { useState } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import type { Trader } from '../../model/picture.ts';
import {
  type Fraud,
  inventDebt,
  showLargest,
  signedRule,
  soundRule,
  type TreeRule,
  totalRule,
} from '../../model/proofs/false-operator.ts';
import { fraudWords } from '../../text/account-check.ts';

interface Trick {
  readonly name: string;
  readonly how: string;
  /** The careless tree that this trick deceives. */
  readonly careless: TreeRule;
  readonly flaw: string;
  commit(balances: readonly bigint[], rule: TreeRule): Fraud;
}

const tricks: readonly Trick[] = [
  {
    name: 'It shows each trader a different tree',
    how: 'It publishes the largest balance as the total, and shows each trader neighbours that fit it.',
    careless: totalRule,
    flaw: 'If a hash covered only the sum of two neighbours',
    commit: showLargest,
  },
  {
    name: 'It invents a trader who owes money',
    how: 'A negative balance makes the total smaller.',
    careless: signedRule,
    flaw: 'If balances could be negative',
    commit: (balances, rule) => inventDebt(balances, balances.reduce((a, b) => a + b, 0n) / 2n, rule),
  },
];

export function FalseOperator({ accounts }: { readonly accounts: readonly Trader[] }) {
  const [chosen, setChosen] = useState<Trick | null>(null);
  const traders = accounts.filter(({ account, cash }) => account !== 0 && cash > 0n);
  if (traders.length < 2) return null;
  return (
    <section className="inset">
      <h3>What if the clearing house lied about what it owes?</h3>
      <div className="actions">
        {tricks.map((trick) => (
          <Button
            key={trick.name}
            aria-pressed={trick === chosen}
            onClick={() => setChosen(trick === chosen ? null : trick)}
          >
            {trick.name}
          </Button>
        ))}
      </div>
      {chosen && <Consequence trick={chosen} traders={traders} />}
    </section>
  );
}

function Consequence({ trick, traders }: { readonly trick: Trick; readonly traders: readonly Trader[] }) {
  const named = useNamed();
  const describe = (rule: TreeRule): string => {
    const {
      owed,
      root,
      traders: deceived,
    } = trick.commit(
      traders.map(({ cash }) => cash),
      rule,
    );
    const noticed = traders.filter((_, at) => !deceived[at]?.accepts).map(({ account }) => account);
    return fraudWords(owed, root.sums.cash, noticed, traders.length);
  };
  return (
    <dl className="account-check-fraud" aria-live="polite">
      <dt>The trick</dt>
      <dd>{trick.how}</dd>
      <dt>{trick.flaw}</dt>
      <dd>{named(describe(trick.careless))}</dd>
      <dt>With the certificates of this ledger</dt>
      <dd>{named(describe(soundRule))}</dd>
    </dl>
  );
}
