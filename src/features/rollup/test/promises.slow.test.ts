/** A rollup pays out no more than was paid in, and no side uses up the other's time. Amounts are in USD. */
import { describe, expect, it } from 'vitest';
import { createSimulated } from '../../../core/kernel/crypto/authenticator.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import type { LedgerRules } from '../../../core/ledger/ledger-rules.ts';
import type { LedgerOperation } from '../../../core/ledger/operation.ts';
import { advanceClock, countOutsiderRow } from '../model/bridge/clock.ts';
import { codes } from '../model/bridge/codes.ts';
import { move } from '../model/bridge/money.ts';
import { defend, watch } from '../model/play/actors.ts';
import { createLocalLedger } from '../model/play/local-ledger.ts';
import { tickRow } from '../model/play/people.ts';
import { nextBatch } from '../model/play/runs.ts';
import { claimOf, escapeOf } from '../model/play/worth.ts';
import { assumptionsBrokenBy, soundRules, violatedBy } from './audited.ts';
import { fillers, promising, puppetRows } from './greedy.ts';
import { alice, bob, passer, Rollup, sequencer, watcher } from './rollup.ts';

/** Each side owns 1,500 and has withdrawn 1,500. Only 2,000 were paid in. */
const promised = promising(1, 1_500_000_000n);

function withFinalLie(): Rollup {
  const rollup = new Rollup();
  rollup.ok({ ...nextBatch(rollup.poster, rollup.localLedger.view.ledger, []).row, root: promised.hash });
  rollup.wait(20);
  rollup.ok({ kind: 'finalise', account: sequencer, batch: 1 });
  return rollup;
}

function withTheft(type = 'rollup', clock = 'operator'): Rollup {
  const rollup = new Rollup({ type, clock, isLiar: true });
  rollup.post([rollup.pay(alice, sequencer, '900', sequencer)]);
  return rollup;
}

const resolve = { kind: 'resolve', account: bob, batch: 1, challenger: watcher };
const finalise = { kind: 'finalise', account: sequencer, batch: 1 };

describe('a final false root', () => {
  it('is paid what is left, and then refused', () => {
    const rollup = withFinalLie();
    const results = [sequencer, alice, watcher].map((account) => rollup.send(claimOf(promised, account)));
    expect(results).toEqual(['OK', 'OK', 'E_ESCROW']);
    expect([sequencer, alice].map((account) => rollup.usdOf(account))).toEqual([51_500, 1_000]);
    rollup.ok({ kind: 'enter', account: bob, asset: 'USD', amount: '7' });
    rollup.ok(claimOf(promised, alice));
    expect(rollup.usdOf(alice)).toBe(1_007);
    expect(violatedBy(rollup)).toEqual([]);
  });

  it('leaves nothing for a later escape or refund', () => {
    const rollup = withFinalLie();
    rollup.ok({ kind: 'enter', account: bob, asset: 'USD', amount: '7' });
    rollup.wait(23);
    const results = [sequencer, alice, watcher].map((account) => rollup.send(escapeOf(promised, account)));
    expect(results).toEqual(['OK', 'OK', 'E_ESCROW']);
    expect(rollup.usdOf(alice)).toBe(1_007);
    expect(rollup.send({ kind: 'refund', account: bob, message: 3 })).toBe('E_ESCROW');
  });
});

describe.each([
  ...Object.entries({ ...fillers, ...puppetRows }).map((entry) => ['operator', ...entry] as const),
  ...Object.entries(fillers).map((entry) => ['outsiders', ...entry] as const),
])('by the clock of the %s, 24 rows “%s”', (clock, _name, filler) => {
  const fill = (rollup: Rollup, account: number) => {
    for (let sent = 0; sent < 24; sent++) rollup.send(filler(account));
  };

  it('of the sequencer leave the time for a challenge, and for each answer', () => {
    const rollup = withTheft('rollup', clock);
    fill(rollup, sequencer);
    expect(rollup.send(finalise)).toBe('E_NOT_DUE: 20 ticks');
    rollup.ok(watch(rollup.other, rollup.localLedger.view));
    rollup.ok(defend(rollup.poster, rollup.localLedger.view));
    fill(rollup, sequencer);
    expect(rollup.send(resolve)).toBe('E_NOT_DUE: 11 ticks');
  });

  it('of a challenger or a user leave the sequencer its time', () => {
    const rollup = withTheft('rollup', clock);
    rollup.ok(watch(rollup.other, rollup.localLedger.view));
    rollup.ok(fillers.force(alice));
    fill(rollup, watcher);
    fill(rollup, alice);
    expect(rollup.send(resolve)).toBe('E_NOT_DUE: 11 ticks');
    expect(rollup.send(escapeOf(promised, alice))).toBe('E_NOT_DUE: 23 ticks');
  });
});

it.each(['operator', 'outsiders'])('a user cannot end the time for a simulated proof: %s', (clock) => {
  const rollup = withTheft('simulated-validity', clock);
  for (let sent = 0; sent < 24; sent++) rollup.ok(fillers.transfer(alice));
  expect(rollup.send(finalise)).toBe('E_NOT_DUE: 20 ticks');
});

it.each([
  ['the operator makes time pass', 'operator', []],
  ['without a tick an outsider does, and that breaks an assumption', 'outsiders', ['ledger/rollup-time']],
])('%s', (_name, clock, assumptions) => {
  const rollup = withTheft('rollup', clock);
  const challenge = watch(rollup.other, rollup.localLedger.view);
  rollup.wait(20);
  expect(rollup.send(challenge)).toBe('E_LATE: 1 tick');
  rollup.ok(finalise);
  expect([violatedBy(rollup), assumptionsBrokenBy(rollup)]).toEqual([[], assumptions]);
});

it('an operator that takes part breaks an assumption', () => {
  const rollup = withTheft();
  rollup.ok({ kind: 'transfer', account: bob, to: 0, asset: 'USD', amount: '1' });
  rollup.ok(fillers.enter(0));
  rollup.wait(20);
  rollup.ok(finalise);
  expect([violatedBy(rollup), assumptionsBrokenBy(rollup)]).toEqual([[], ['ledger/rollup-time']]);
});

it('a tick needs a rollup', () => {
  expect(createLocalLedger(createSimulated(7), []).send(tickRow)).toBe('E_BATCH');
});

describe('the verdicts find a planted mistake', () => {
  const changed = (name: string, change: (sound: LedgerOperation) => Partial<LedgerOperation>) => ({
    operations: soundRules.operations
      .filter(({ declared }) => declared.name === name)
      .map((sound) => ({ ...sound, ...change(sound) })),
  });
  const unchecked = (name: string) => changed(name, () => ({ check: () => codes.OK }));
  const found = (rollup: Rollup, row: OperationRow | null, planted: Partial<LedgerRules>) => {
    rollup.send(row);
    expect(violatedBy(rollup)).toEqual([]);
    return violatedBy(rollup, planted);
  };

  it.each([1n, 5_000_000_000n])('a claim that pays %i units too many', (more) => {
    const planted = changed('claim', (sound) => ({
      execute(state, values, tick) {
        move(state, alice, 1, more);
        return sound.execute(state, values, tick);
      },
    }));
    expect(found(withFinalLie(), claimOf(promised, alice), planted)).toEqual(['ledger/rollup-escrow']);
  });

  it('a clock that counts the rows of all', () => {
    const planted: Partial<LedgerRules> = { onAccepted: (state) => countOutsiderRow(state, 0) };
    expect(found(withTheft('rollup', 'outsiders'), fillers.transfer(sequencer), planted)).toEqual([
      'ledger/rollup-time',
    ]);
  });

  it('a clock that counts a puppet’s row after a tick', () => {
    const planted: Partial<LedgerRules> = {
      onAccepted: (state, sender) => sender === passer && advanceClock.execute(state, {}, 0n),
    };
    expect(found(withTheft(), puppetRows['transfer of a puppet'](), planted)).toEqual(['ledger/rollup-time']);
  });

  it('a tick after which outsiders still count', () => {
    const planted = changed('tick', () => ({ execute: () => ({ ticks: 0n }) }));
    expect(found(withTheft(), null, planted)).toEqual(['ledger/rollup-time']);
  });

  it('a clock that counts a refused row', () => {
    const planted = changed('finalise', (sound) => ({
      check(state, values, tick) {
        countOutsiderRow(state as Parameters<typeof countOutsiderRow>[0], 0);
        return sound.check(state, values, tick);
      },
    }));
    expect(found(withTheft('rollup', 'outsiders'), finalise, planted)).toEqual(['ledger/rollup-time']);
  });

  it.each([
    ['a batch', 19, finalise],
    ['a turn', 10, resolve],
    ['the wait for a message', 22, escapeOf(promised, alice)],
  ])('%s that ends one tick early', (_name, ticks, row: OperationRow) => {
    const rollup = withTheft();
    if (row === resolve) rollup.ok(watch(rollup.other, rollup.localLedger.view));
    rollup.wait(ticks);
    expect(found(rollup, row, unchecked(row.kind))).toEqual(['ledger/rollup-time']);
  });
});
