/** The rules of a rollup on the main ledger. Amounts of money are in USD. */
import { describe, expect, it } from 'vitest';
import { balanceOf, readAccount, readReserve } from '../../../core/ledger/state/account.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { readRollup } from '../model/bridge/book.ts';
import { defend, watch } from '../model/play/actors.ts';
import { nextBatch, stateAt } from '../model/play/runs.ts';
import { claimOf, escapeOf } from '../model/play/worth.ts';
import { alice, bob, passer, Rollup, sequencer, watcher } from './rollup.ts';

const theft = (rollup: Rollup) => rollup.pay(alice, sequencer, '900', sequencer);
describe('a batch', () => {
  it('is final after 20 ticks, and then withdrawals are paid once', () => {
    const rollup = new Rollup();
    const withdrawal = rollup.localLedger.sign({
      kind: 'withdraw',
      account: alice,
      asset: 'USD',
      amount: '400',
    });
    const batch = rollup.post([rollup.pay(alice, bob, '10'), withdrawal]);
    expect(rollup.usdOf(sequencer)).toBe(40_000);
    const claim = claimOf(stateAt(rollup.poster), alice);
    expect(rollup.send(claim)).toBe('E_WITNESS');
    const end = { kind: 'finalise', account: bob, batch };
    expect(rollup.send(end)).toBe('E_NOT_DUE: 20 ticks');
    rollup.wait(19);
    expect(rollup.send(end)).toBe('E_NOT_DUE: 1 tick');
    rollup.wait(1);
    expect(rollup.send(end)).toBe('OK');
    expect(rollup.usdOf(sequencer)).toBe(50_000);
    expect(rollup.send(claim)).toBe('OK');
    expect(rollup.usdOf(alice)).toBe(900);
    expect(rollup.send(claim)).toBe('E_AMOUNT');
    const inside = readReserve(createTrieView(stateAt(rollup.poster)), 1);
    expect(readRollup(createTrieView(rollup.localLedger.view.ledger))?.escrow).toEqual([[1, inside]]);
  });

  it('is refused with the number that is missing', () => {
    const rollup = new Rollup();
    const { row } = nextBatch(rollup.poster, rollup.localLedger.view.ledger, [rollup.pay(alice, bob, '10')]);
    expect(rollup.send({ ...row, account: watcher })).toBe('E_TURN');
    expect(rollup.send({ ...row, messages: 5 })).toBe('E_MESSAGES: 3 messages');
    expect(rollup.send({ ...row, transactions: 1_024 })).toBe('E_LONG: 2 places');
    expect(rollup.send({ ...row, transactions: 2 })).toBe('E_DATA');
    expect(rollup.send({ ...row, root: 'ab' })).toBe('E_DATA');
    expect(rollup.send({ ...row, messages: 0, transactions: 0 })).toBe('E_AMOUNT');
    rollup.ok({ kind: 'transfer', account: sequencer, to: bob, asset: 'USD', amount: '45000' });
    expect(rollup.send(row)).toBe('E_BALANCE: 5,000.00 USD');
  });

  it('must take messages that have waited for 8 ticks', () => {
    const rollup = new Rollup();
    const { row } = nextBatch(
      rollup.poster,
      rollup.localLedger.view.ledger,
      [rollup.pay(alice, bob, '10')],
      0n,
    );
    rollup.wait(1);
    rollup.ok({ kind: 'enter', account: alice, asset: 'USD', amount: '1' });
    rollup.wait(7);
    expect(rollup.send(row)).toBe('E_FORCED_SKIPPED: 2 messages');
    rollup.wait(1);
    expect(rollup.send(row)).toBe('E_FORCED_SKIPPED: 3 messages');
    rollup.post([]);
  });
});

describe('a dispute', () => {
  it('refutes a false root, and all batches after it', () => {
    const rollup = new Rollup({ isLiar: true });
    rollup.post([rollup.pay(alice, bob, '10'), theft(rollup), rollup.pay(bob, alice, '1')]);
    const second = rollup.post([rollup.pay(bob, alice, '1')]);
    rollup.settle(20);
    expect(rollup.usdOf(watcher)).toBe(7_000);
    expect(rollup.send({ kind: 'finalise', account: bob, batch: second })).toBe('OK');
    expect(rollup.localLedger.rows.at(-1)?.event).toMatchObject({ kind: 'ended', isFinal: false });
    expect(rollup.usdOf(sequencer)).toBe(40_000);
  });

  it('does not touch the messages of a refuted batch: the next one takes them again', () => {
    const rollup = new Rollup({ isLiar: true });
    rollup.post([theft(rollup)]);
    rollup.settle(8);
    const [program] = rollup.localLedger.programs;
    rollup.poster = { account: sequencer, program, runs: [] };
    rollup.post([rollup.pay(alice, bob, '10')]);
    rollup.settle(30);
    expect(rollup.pending()).toBe(false);
    expect(balanceOf(readAccount(createTrieView(stateAt(rollup.poster)), alice), 1)).toBe(990_000_000n);
  });

  it('needs one row if all roots were posted', () => {
    const rollup = new Rollup({ isLiar: true });
    const batch = rollup.post([rollup.pay(alice, bob, '10'), theft(rollup)], { showsRoots: true });
    const row = watch(rollup.other, rollup.localLedger.view);
    expect(row).toMatchObject({ kind: 'refute', batch });
    rollup.ok(row);
    expect([sequencer, watcher].map((account) => rollup.usdOf(account))).toEqual([40_000, 7_000]);
  });

  it('cannot refute a right step, or a batch without all its roots', () => {
    const rollup = new Rollup();
    rollup.other = { ...rollup.other, program: rollup.localLedger.programs[1] };
    const batch = rollup.post([theft(rollup)], { showsRoots: true });
    expect(rollup.send(watch(rollup.other, rollup.localLedger.view))).toBe('E_WITNESS');
    rollup.post([rollup.pay(alice, bob, '1')]);
    expect(rollup.send({ kind: 'refute', account: watcher, batch: batch + 1, proof: '00' })).toBe('E_TURN');
    const { row } = nextBatch(rollup.poster, rollup.localLedger.view.ledger, [rollup.pay(alice, bob, '1')]);
    expect(rollup.send({ ...row, trace: 'ab'.repeat(32) })).toBe('E_DATA');
  });

  it('costs a wrong challenger his bond', () => {
    const rollup = new Rollup();
    rollup.other = { ...rollup.other, program: rollup.localLedger.programs[1] };
    rollup.post([theft(rollup), rollup.pay(alice, bob, '10')]);
    rollup.settle(60);
    expect([sequencer, watcher].map((account) => rollup.usdOf(account))).toEqual([50_250, 1_500]);
  });

  it('costs an honest challenger his bond if the judge is outdated', () => {
    const rollup = new Rollup({ isLiar: true, judge: 'outdated' });
    rollup.post([theft(rollup)]);
    rollup.settle(30);
    expect([sequencer, watcher].map((account) => rollup.usdOf(account))).toEqual([50_250, 1_500]);
    expect(rollup.localLedger.rows.map(({ code }) => code)).toContain('E_WITNESS');
  });

  it('is lost by the side that uses up its time', () => {
    const rollup = new Rollup({ isLiar: true });
    const batch = rollup.post([theft(rollup), rollup.pay(alice, bob, '10')]);
    rollup.ok(watch(rollup.other, rollup.localLedger.view));
    const end = { kind: 'resolve', account: bob, batch, challenger: watcher };
    expect(rollup.send(end)).toBe('E_NOT_DUE: 11 ticks');
    rollup.wait(11);
    const late = defend(rollup.poster, rollup.localLedger.view);
    expect(rollup.send(late)).toBe('E_LATE: 1 tick');
    expect(rollup.send(end)).toBe('OK');
    expect(rollup.usdOf(watcher)).toBe(7_000);
  });

  it('is refused to others, twice, and too late', () => {
    const rollup = new Rollup();
    const batch = rollup.post([rollup.pay(alice, bob, '10')]);
    const challenge = { kind: 'challenge', account: watcher, batch, about: 'root' };
    expect(rollup.send({ ...challenge, batch: 7 })).toBe('E_BATCH');
    expect(rollup.send({ ...challenge, about: 'data' })).toBe('E_DATA');
    expect(rollup.send({ ...challenge, account: passer })).toBe('E_BALANCE: 491.00 USD');
    rollup.ok(challenge);
    expect(rollup.send(challenge)).toBe('E_TURN');
    expect(rollup.send({ kind: 'answer', account: watcher, batch, answer: 'wrong' })).toBe('E_TURN');
    rollup.wait(20);
    expect(rollup.send({ ...challenge, account: bob })).toBe('E_LATE: 1 tick');
    expect(rollup.send({ kind: 'finalise', account: bob, batch })).toBe('E_DISPUTED: 1 decision');
  });
});

describe('a validium', () => {
  it('loses its batch if nobody shows the data', () => {
    const rollup = new Rollup({ type: 'validium', isLiar: true });
    rollup.post([theft(rollup)], { isHidden: true });
    rollup.settle(12);
    expect(rollup.usdOf(watcher)).toBe(7_000);
  });

  it('keeps it if the sequencer shows them', () => {
    const rollup = new Rollup({ type: 'validium' });
    const batch = rollup.post([rollup.pay(alice, bob, '10')]);
    rollup.ok({ kind: 'challenge', account: watcher, batch, about: 'data' });
    rollup.ok(defend(rollup.poster, rollup.localLedger.view));
    expect(rollup.usdOf(watcher)).toBe(1_500);
    rollup.ok({ kind: 'challenge', account: watcher, batch, about: 'root' });
  });
});

describe('a silent sequencer', () => {
  it('lets everybody leave with what is final, and returns what it never took', () => {
    const rollup = new Rollup();
    const batch = rollup.post([rollup.pay(alice, bob, '10')]);
    rollup.wait(20);
    rollup.ok({ kind: 'finalise', account: bob, batch });
    rollup.ok({ kind: 'enter', account: alice, asset: 'USD', amount: '100' });
    const leave = escapeOf(stateAt(rollup.poster), alice);
    expect(rollup.send(leave)).toBe('E_NOT_DUE: 23 ticks');
    rollup.wait(23);
    rollup.ok(leave);
    expect(rollup.usdOf(alice)).toBe(1_390);
    expect(rollup.send(leave)).toBe('E_TURN');
    rollup.ok({ kind: 'refund', account: bob, message: 3 });
    expect(rollup.usdOf(alice)).toBe(1_490);
    expect(rollup.send({ kind: 'refund', account: bob, message: 3 })).toBe('E_BATCH');
    expect(rollup.send({ kind: 'enter', account: bob, asset: 'USD', amount: '1' })).toBe('E_BATCH');
  });

  it('can be replaced after 12 ticks', () => {
    const rollup = new Rollup();
    const { row } = nextBatch(rollup.poster, rollup.localLedger.view.ledger, [rollup.pay(alice, bob, '10')]);
    rollup.ok({ kind: 'transfer', account: sequencer, to: watcher, asset: 'USD', amount: '20000' });
    rollup.wait(11);
    expect(rollup.send({ ...row, account: watcher })).toBe('E_TURN');
    rollup.wait(1);
    expect(rollup.send({ ...row, account: watcher })).toBe('OK');
  });
});
