/** A rollup on a main ledger that has other modules too. */
import { expect, it } from 'vitest';
import { payout, trade } from '../../../../test/support/ledger/more-operations.ts';
import { loadRules } from '../../../assembly/ledger.ts';
import { ledgerModules } from '../../../assembly/ledger-modules.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { createVerifier } from '../../../core/ledger/keys.ts';
import { extendRules, type LedgerRules, paymentRules } from '../../../core/ledger/ledger-rules.ts';
import { balanceOf, readAccount } from '../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import type { Trie } from '../../../core/ledger/trie/trie.ts';
import { programsOf } from '../model/execution/program.ts';
import { onWitness, witnessOf } from '../model/execution/witness.ts';
import { type ExecutedBatch, nextBatch, stateAt } from '../model/play/runs.ts';
import { storyRules } from '../model/play/story-rules.ts';
import { alice, bob, passer, Rollup, watcher } from './rollup.ts';

/** Posts the rows as one batch, judges each step by its witness, and returns what Bob then has in USD. */
function judged(rollup: Rollup, rows: readonly OperationRow[]): bigint {
  rollup.post(rows.map((row) => rollup.localLedger.sign(row)));
  const [program] = rollup.localLedger.programs;
  const { steps, states, batch } = rollup.poster.runs[0] as ExecutedBatch;
  for (const [at, step] of steps.entries()) {
    const [before, after] = [states[at], states[at + 1]] as [Trie, Trie];
    const run = (part: Trie) => program.run(part, step, batch).hash;
    expect(onWitness(before.hash, witnessOf(before, run), run)).toBe(after.hash);
  }
  return balanceOf(readAccount(createTrieView(stateAt(rollup.poster)), bob), 1);
}

it('executes their operations inside', () => {
  const rollup = new Rollup({ before: extendRules(paymentRules, { operations: [payout, trade] }) });
  expect(judged(rollup, [{ kind: 'payout', account: bob, asset: 'USD', amount: '7', iban: 'x' }])).toBe(
    993_000_000n,
  );
});

const market = ledgerModules.filter(({ id }) => id === 'market');

it.runIf(market.length > 0)('a trade of options inside can be judged step by step', async () => {
  const rollup = new Rollup({ before: await loadRules(market, createVerifier(createSimulated(7))) });
  for (const account of [0, 101, 102, 103]) {
    rollup.ok({ kind: 'transfer', account: bob, to: account, asset: 'USD', amount: '1' });
    rollup.ok({ kind: 'enter', account, asset: 'USD', amount: '1' });
  }
  const rows = [
    { kind: 'series', series: 'C66', type: 'call', style: 'european', strike: '66', expiry: '30d' },
    {
      kind: 'price',
      reporters: [101, 102, 103],
      prices: '60 60 60',
      volatility: '0.6',
      rate: '0.05',
      time: '0s',
    },
    { kind: 'trade', buyer: alice, seller: bob, series: 'C66', quantity: 2, premium: '3.5' },
  ];
  expect(judged(rollup, rows)).toBe(1_007_000_000n);
});

it.runIf(market.length > 0)('the proofs of a story hold before a judge that has a market', async () => {
  const verifier = createVerifier(createSimulated(7));
  const [judge] = programsOf(await loadRules(market, verifier), verifier);
  const unjudged = (modules: typeof market) => {
    const rollup = new Rollup({ before: storyRules(modules) });
    const withdrawal = { kind: 'withdraw', account: bob, asset: 'USD', amount: '1' };
    for (const account of [passer, 101, 102, 103, 701, 702, 703, watcher])
      rollup.ok({ kind: 'enter', account, asset: 'USD', amount: '1' });
    rollup.post([rollup.pay(alice, bob, '1'), rollup.localLedger.sign(withdrawal)]);
    const { steps, states, batch } = rollup.poster.runs[0] as ExecutedBatch;
    return steps.flatMap((step, at) => {
      const before = states[at] as Trie;
      const witness = witnessOf(before, (part) => rollup.poster.program.run(part, step, batch));
      const root = onWitness(before.hash, witness, (part) => judge.run(part, step, batch).hash);
      return root === states[at + 1]?.hash ? [] : step.kind;
    });
  };
  expect([unjudged(market), unjudged([])]).toEqual([[], ['transfer', 'whole']]);
});

it('takes neither a bond nor money that they have locked', () => {
  let isLocked = false;
  const lockFault: LedgerRules['lockFault'] = (_state, _account, asset) => (isLocked && asset === 1 ? 99 : 0);
  const results = { E_LOCKED: { code: 99, reason: 'locked' } };
  const rollup = new Rollup({ before: extendRules(paymentRules, { lockFault, results }) });
  const batch = rollup.post([]);
  isLocked = true;
  const rows = [
    { kind: 'enter', account: alice, asset: 'USD', amount: '1' },
    { kind: 'challenge', account: watcher, batch, about: 'root' },
    nextBatch(rollup.poster, rollup.localLedger.view.ledger, [rollup.pay(alice, bob, '1')]).row,
  ];
  expect(rows.map((row) => rollup.send(row))).toEqual(['E_LOCKED', 'E_LOCKED', 'E_LOCKED']);
});
