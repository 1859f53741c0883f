/** A rollup on a main ledger that has other modules too. */
import { expect, it } from 'vitest';
import { payout, trade } from '../../../../test/support/ledger/more-operations.ts';
import { loadRules } from '../../../assembly/ledger.ts';
import { ledgerModules } from '../../../assembly/ledger-modules.ts';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { Row } from '../../../core/kernel/operation.ts';
import { createVerifier } from '../../../core/ledger/keys.ts';
import { extended, type LedgerRules, paymentRules } from '../../../core/ledger/ledger-rules.ts';
import { balanceOf, readAccount } from '../../../core/ledger/state/account.ts';
import { viewOf } from '../../../core/ledger/state/view.ts';
import type { Trie } from '../../../core/ledger/trie/trie.ts';
import { onWitness, witnessOf } from '../model/execution/witness.ts';
import { nextBatch, type Run, stateAt } from '../model/play/runs.ts';
import { alice, bob, Rollup, watcher } from './rollup.ts';

/** Posts the rows as one batch, judges each step by its witness, and returns what Bob then has in USD. */
function judged(rollup: Rollup, rows: readonly Row[]): bigint {
  rollup.post(rows.map((row) => rollup.scene.sign(row)));
  const [program] = rollup.scene.programs;
  const { steps, states, batch } = rollup.poster.runs[0] as Run;
  for (const [at, step] of steps.entries()) {
    const [before, after] = [states[at], states[at + 1]] as [Trie, Trie];
    const run = (part: Trie) => program.run(part, step, batch).hash;
    expect(onWitness(before.hash, witnessOf(before, run), run)).toBe(after.hash);
  }
  return balanceOf(readAccount(viewOf(stateAt(rollup.poster)), bob), 1);
}

it('executes their operations inside', () => {
  const rollup = new Rollup({ before: extended(paymentRules, { operations: [payout, trade] }) });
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

it('takes neither a bond nor money that they have locked', () => {
  let isLocked = false;
  const lockFault: LedgerRules['lockFault'] = (_state, _account, asset) => (isLocked && asset === 1 ? 99 : 0);
  const results = { E_LOCKED: { code: 99, reason: 'locked' } };
  const rollup = new Rollup({ before: extended(paymentRules, { lockFault, results }) });
  const batch = rollup.post([]);
  isLocked = true;
  const rows = [
    { kind: 'enter', account: alice, asset: 'USD', amount: '1' },
    { kind: 'challenge', account: watcher, batch, about: 'root' },
    nextBatch(rollup.poster, rollup.scene.sight.ledger, [rollup.pay(alice, bob, '1')]).row,
  ];
  expect(rows.map((row) => rollup.send(row))).toEqual(['E_LOCKED', 'E_LOCKED', 'E_LOCKED']);
});
