/** Ledger modules: which of them a run starts, what they add, and that those of the labs fit together. */
import { describe, expect, it } from 'vitest';
import { loadRules } from '../../../src/assembly/ledger.ts';
import { ledgerModules } from '../../../src/assembly/ledger-modules.ts';
import { createLedger } from '../../../src/core/ledger/application.ts';
import { results } from '../../../src/core/ledger/codes.ts';
import { createVerifier } from '../../../src/core/ledger/keys.ts';
import type { LedgerRules } from '../../../src/core/ledger/ledger-rules.ts';
import type { LedgerModule } from '../../../src/core/ledger/module.ts';
import { createDeclaration, listOperations, modulesFor } from '../../../src/core/ledger/modules.ts';
import type { LedgerOperation } from '../../../src/core/ledger/operation.ts';
import { transfer } from '../../../src/core/ledger/payments.ts';
import { genesisForWorkload } from '../../../src/core/run/workload.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';
import { labs } from '../../../src/registry/features.ts';
import { knownForTests, leastScenario } from '../../support/known.ts';
import { authenticator, genesis, submit, wallet } from '../../support/ledger/ledger.ts';
import { payout, trade } from '../../support/ledger/more-operations.ts';

const verifier = createVerifier(authenticator);

function moduleOf(id: string, operation: LedgerOperation, added: Partial<LedgerRules> = {}): LedgerModule {
  const loadAudit = async () => ({ records: [] });
  const loadRules = async () => () => ({ operations: [operation], ...added });
  return { id, operations: [operation], loadRules, loadAudit };
}

const bugs = { list: [{ id: 'leak', title: 'Leak', why: 'It leaks.' }], load: async () => (build) => build };
const bank = { ...moduleOf('bank', payout), bugs, accounts: [77], workloads: { payday: () => [] } };
const exchange = { ...moduleOf('exchange', trade), startsWith: ['bank', 'absent'] };

describe('a run', () => {
  it.each([
    [['deposit', 'transfer'], [], []],
    [['payout'], [], ['bank']],
    [[], ['leak'], ['bank']],
    [['trade'], [], ['bank', 'exchange']],
  ])('with the rows %j and the bugs %j starts %j', (kinds, planted, ids) => {
    const rows = kinds.map((kind) => ({ kind }));
    expect(modulesFor([bank, exchange], rows, planted).map(({ id }) => id)).toEqual(ids);
  });

  it('has the accounts of a module only if its workload uses the module', () => {
    const accountsOf = (kind: string) =>
      genesisForWorkload(authenticator, [{ kind, account: 1 }], [], [bank]).accounts.map(
        ({ account }) => account,
      );
    expect([accountsOf('deposit'), accountsOf('payout')]).toEqual([
      [0, 1],
      [0, 1, 77],
    ]);
  });
});

it('a module replaces an operation, and refuses with a result of its own', async () => {
  const E_HOLIDAY = { code: 99, reason: 'bank holiday', counts: ['day', 'days'] } as const;
  const closed = { ...transfer, check: () => ({ code: 99, asset: 0, missing: 2n }) };
  const rules = await loadRules([moduleOf('holiday', closed, { results: { E_HOLIDAY } })], verifier);
  const ledger = createLedger(genesis, verifier, rules);
  const payment = wallet.signTransfer({ from: 1, to: 2, asset: 'USD', amount: 1n, nonce: 0 });
  const { receipt } = submit(payment, ledger.genesis, 1, ledger);
  expect(ledger.readReceipt(receipt)).toEqual({
    code: 99,
    name: 'E_HOLIDAY',
    reason: 'bank holiday',
    missing: '2 days',
  });
  expect(createLedger(genesis, verifier).readReceipt(receipt)).toBeNull();
});

it.each([
  [
    { workload: { commands: [{ kind: 'payout', account: 1, asset: 'USD', amount: '1', iban: 'x' }] } },
    '/kind',
  ],
  [{ workload: { source: 'builtin:payday' } }, '/workload/source'],
  [{ applicationBugs: [{ bug: 'leak', replicas: [0] }] }, '/applicationBugs'],
])('a file with %j is refused where the module is absent', (part, place) => {
  const [present, absent] = [[bank], []].map((modules) =>
    validateScenario(
      { ...leastScenario, ...part },
      { ...knownForTests, application: createDeclaration(modules) },
    ),
  );
  expect(present).toMatchObject({ ok: true });
  expect(absent).toEqual({
    ok: false,
    problem: expect.stringMatching(`^expected .*, found .*, at .*${place}`),
  });
});

describe('the modules of the labs', () => {
  const twice = (values: readonly unknown[]) => values.filter((value, at) => values.indexOf(value) !== at);

  it('have the ids of their labs', () => {
    expect(labs.filter(({ id, ledger }) => ledger !== undefined && ledger.id !== id)).toEqual([]);
  });

  it('execute what they declare, and share no name, byte or code', async () => {
    const declared = listOperations(ledgerModules);
    const rules = await loadRules(ledgerModules, verifier);
    const tagsOf = (all: typeof declared) => all.map(({ tag }) => tag).sort();
    expect(tagsOf(rules.operations)).toEqual(tagsOf(declared));
    expect(twice(declared.map((operation) => operation.declared.name))).toEqual([]);
    expect(twice(rules.operations.map(({ event: [tag] }) => tag))).toEqual([]);
    expect(twice(Object.values(rules.results).map(({ code }) => code))).toEqual([]);
    expect(rules.results).toMatchObject(results);
  });
});
