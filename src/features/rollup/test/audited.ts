/** Executes rows again, on rules that may have a planted mistake, and asks the verdicts of the rollup. */
import { wholeDollar } from '../../../core/kernel/assets.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import { createLedger } from '../../../core/ledger/application.ts';
import { createGenesis, createVerifier } from '../../../core/ledger/keys.ts';
import { extendRules, type LedgerRules, paymentRules } from '../../../core/ledger/ledger-rules.ts';
import { createTransactionCodec } from '../../../core/ledger/transaction.ts';
import { signRow } from '../../../core/ledger/wallet.ts';
import { audit } from '../model/audit.ts';
import { addRollup } from '../model/bridge/rollup.ts';
import { invariantsOf } from '../model/invariants/invariants.ts';
import { opening, type Rollup } from './rollup.ts';

const authenticator = createSimulated(7);
const verifier = createVerifier(authenticator);
const genesis = createGenesis(
  authenticator,
  opening.map(({ account }) => account),
  {
    balances: opening.map(({ account, usd }) => ({ account, asset: 'USD', amount: `${usd * wholeDollar}` })),
  },
);

export const soundRules: LedgerRules = extendRules(paymentRules, addRollup(paymentRules, verifier));

/** The ids of the verdicts that are violated. Three rows share a slot. */
export function violatedBy(rollup: Rollup, planted: Partial<LedgerRules> = {}): readonly string[] {
  return listFindings(rollup, 'check', planted);
}

/** The ids of those that name a broken assumption. */
export const assumptionsBrokenBy = (rollup: Rollup): readonly string[] =>
  listFindings(rollup, 'brokenAssumption', {});

function listFindings(
  { localLedger }: Rollup,
  what: 'check' | 'brokenAssumption',
  planted: Partial<LedgerRules>,
) {
  const rules = extendRules(soundRules, planted);
  const ledger = createLedger(genesis, verifier, rules);
  const [transactions, nonces] = [createTransactionCodec(rules.operations), new Map<number, bigint>()];
  const signed = localLedger.rows.map(({ row }) => signRow(authenticator, transactions, row, nonces));
  const run = { genesis: ledger.genesis, ledgerOf: () => ledger, authenticator };
  const invariants = invariantsOf({ ...run, operations: rules.operations, records: audit.records });
  const violated = new Set<string>();
  let before = ledger.genesis;
  for (let slot = 1; signed.length > 0; slot++) {
    const operations = signed.splice(0, 3);
    const { state: after, receipts } = ledger.execute(before, slot, operations);
    const execution = { replica: 0, slot, before, after, operations, receipts };
    for (const invariant of invariants) if (invariant[what]?.(execution)) violated.add(invariant.id);
    before = after;
  }
  return [...violated];
}
