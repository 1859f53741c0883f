/** The verdicts that only runs with a market have. They load with the market. */

import type { Audited, ModuleAudit } from '../../../core/ledger/module.ts';
import type { Invariant } from '../../../core/sim/properties/audit.ts';
import { describeBreach, marketPromise } from '../text/breaches.ts';
import type { Check } from './invariants/breach.ts';
import { createMarketChecks, type MarketInvariant } from './invariants/invariants.ts';
import { recordKinds } from './invariants/raw-records.ts';

export const audit: ModuleAudit = { records: recordKinds, invariants };

function invariants(run: Audited): readonly Invariant[] {
  const { kind, verify } = run.authenticator;
  // A simulated signature fills the first 32 of the 64 bytes.
  const digits = kind === 'ed25519' ? 128 : 64;
  const { checks, assumptions } = createMarketChecks(run, (account, digest, signature) =>
    verify(`a${account}`, digest, signature.slice(0, digits)),
  );
  // `Object.entries` knows only texts as keys.
  const named = Object.entries(checks) as [MarketInvariant, (typeof checks)[MarketInvariant]][];
  return named.map(([name, check]) => ({
    id: `ledger/${name}`,
    promise: marketPromise(name),
    check: inWords(check),
    ...(name === 'reserve' && { brokenAssumption: inWords(assumptions) }),
  }));
}

function inWords(check: Check): Invariant['check'] {
  return (execution) => {
    const found = check(execution);
    return found && describeBreach(found);
  };
}
