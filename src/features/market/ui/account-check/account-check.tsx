/** A certificate of the ledger, the ten checks that a trader runs on it, and what they leave open. */

import { Check, X } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { useAsk, useRunKey } from '../../../../app/store/hooks/use-ask.ts';
import { useCursor, useUi } from '../../../../app/store/hooks/use-store.ts';
import { useNamed } from '../../../../app/widgets/names.ts';
import type { Trader } from '../../model/picture.ts';
import { type Age, unproved } from '../../model/proofs/account-check.ts';
import type { AccountStatement } from '../../model/proofs/bundle.ts';
import { claimWords, unprovedWords } from '../../text/account-check.ts';
import { marketCalls } from '../calls.ts';
import { type CheckedStatement, checkStatement } from './check-statement.ts';
import { FalseOperator } from './false-operator.tsx';
import './account-check.css';

interface AccountCheckProps {
  readonly account: number;
  readonly accounts: readonly Trader[];
}

export function AccountCheck({ account, accounts }: AccountCheckProps) {
  return (
    <div className="stack">
      <Checks account={account} />
      <FalseOperator accounts={accounts} />
    </div>
  );
}

function Checks({ account }: Pick<AccountCheckProps, 'account'>) {
  const named = useNamed();
  const cursor = useCursor();
  const run = useRunKey();
  // Only another state at some replica can lead to another certificate.
  const states = useUi(({ frame }) => frame?.replicas.map(({ root }) => root).join());
  const asked = useAsk(`${run}|${account}|${states}`, (engine) =>
    marketCalls(engine).statement(cursor, account),
  );
  const checked = useChecked(asked.value, account, cursor);
  if (asked.problem !== null)
    return <p className="problem">There is no certificate: {named(asked.problem)}.</p>;
  if (checked === null)
    return asked.loading && <p className="inset muted">The replicas are signing a certificate …</p>;
  const { claims, age } = checked;
  const held = claims.filter(({ holds }) => holds).length;
  return (
    <div aria-live="polite">
      <h3>
        {named(
          `Account ${account} passes ${held} of ${claims.length} checks after slot ${String(age.height)}`,
        )}
      </h3>
      <ol className="account-check-claims">
        {claims.map((claim) => (
          <li key={claim.name} className={claim.holds ? '' : 'is-broken'}>
            {claim.holds ? (
              <Check size={16} aria-label="holds:" />
            ) : (
              <X size={16} aria-label="does not hold:" />
            )}
            {named(claimWords(claim))}
          </li>
        ))}
      </ol>
      <details>
        <summary>What this does not prove</summary>
        <ul className="bullets">
          {unproved.map((what) => (
            <li key={what}>{named(unprovedWords(what))}</li>
          ))}
        </ul>
      </details>
    </div>
  );
}

/** A trader remembers the newest certificate. Going back in time makes it unknown again. */
function useChecked(
  statement: AccountStatement | null,
  account: number,
  cursor: number,
): CheckedStatement | null {
  const last = useRef<Age & { readonly cursor: number }>(never);
  return useMemo(() => {
    if (statement === null) return null;
    const before = last.current.cursor <= cursor ? last.current : never;
    const checked = checkStatement(statement, account, before);
    if (checked !== null) last.current = { ...checked.age, cursor };
    return checked;
  }, [statement, account, cursor]);
}

const never = { height: 0n, time: 0n, cursor: 0 };
