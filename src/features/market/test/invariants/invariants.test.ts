/**
 * Every invariant of a market with a positive control: a state, a transaction or a receipt that is changed by
 * hand and must break it.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { goldenWords } from '../../../../../test/support/golden-words.ts';
import type { Snapshot } from '../../../../core/kernel/application.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { snapshotToTrie } from '../../../../core/ledger/application.ts';
import { hashPair } from '../../../../core/ledger/bytes/hashing.ts';
import { get, put, type Trie } from '../../../../core/ledger/trie/trie.ts';
import type { SlotExecution } from '../../../../core/sim/world/trace-world.ts';
import { termCodec } from '../../model/contracts/bytes.ts';
import { purchase } from '../../model/contracts/processes.ts';
import { createSumChecks } from '../../model/invariants/sums.ts';
import {
  type Clearing,
  checkConservation,
  floorOf,
  price,
  rows,
  trade,
  verdictsOf,
} from '../support/clearing.ts';

const says = goldenWords();

/** Account 1 holds 10 calls that account 4 sold, and account 4 is in the guarantee fund. */
function traded(): Clearing {
  const market = floorOf({ 0: '10000', 1: '30000', 2: '5000', 4: '300000' });
  market.send(rows.fund(4, '15000'));
  market.send(trade(1, 4, 10));
  return market;
}

/** The names of the broken invariants, after it has written down what each says. */
function broken(market: Clearing, changes: Partial<SlotExecution> = {}): readonly string[] {
  const execution = { ...market.execution, ...changes };
  const found = verdictsOf(market).flatMap(({ id, check }) => {
    const fault = check(execution);
    if (fault !== null) says(fault);
    return fault === null ? [] : id.replace('ledger/', '');
  });
  return checkConservation(execution.after) === null ? found : ['conservation', ...found];
}

/** The state with another value under a key. */
function damaged(state: Snapshot, key: Hex, change: (value: Hex) => Hex): Snapshot {
  const trie = snapshotToTrie(state);
  return put(trie, key, change(get(trie, key) ?? '')) as unknown as Snapshot;
}

/** Replaces the last digits. */
const endingIn =
  (digits: Hex) =>
  (value: Hex): Hex =>
    value.slice(0, -digits.length) + digits;

/** The market after some rows, all of which must succeed. */
function having(...sent: readonly OperationRow[]): Clearing {
  const market = traded();
  for (const row of sent) expect(market.send(row)).toBe('OK');
  return market;
}

/** The receipt with another digit at this distance from its end. */
function altered({ execution }: Clearing, fromEnd: number): Partial<SlotExecution> {
  const [receipt = ''] = execution.receipts;
  const at = receipt.length - fromEnd;
  const digit = receipt[at] === '0' ? '1' : '0';
  return { receipts: [receipt.slice(0, at) + digit + receipt.slice(at + 1)] };
}

const pay = { kind: 'transfer', account: 2, to: 1, asset: 'USD', amount: '100' };
const c66 = '00003d9e';
const k1 = `05${(20 * 36 + 1).toString(16).padStart(8, '0')}`;
const atExpiry = '0400020000000000278d00';
const expire = price('80000', '30d');

it('a healthy market breaks nothing in any of its states', () => {
  const market = traded();
  expect(broken(market)).toEqual([]);
  const all = [pay, rows.check(4), expire, rows.settle(1), rows.settle(4), rows.settle(1)];
  for (const row of all) {
    expect(market.send(row)).toBe('OK');
    expect(broken(market)).toEqual([]);
  }
});

it('a check that saw other states finds what a new one finds', async () => {
  const market = traded();
  const states = [market.state];
  const terms = { type: 'call', style: 'european', strike: '70000', expiry: '40d' };
  const series = { kind: 'series', series: 'C70', ...terms };
  for (const row of [series, expire, rows.settle(4), rows.settle(1)]) {
    expect(market.send(row)).toBe('OK');
    states.push(market.state);
  }
  states.push(
    damaged(market.state, `03${c66}`, endingIn('07')),
    damaged(traded().state, '0200000001', endingIn('0b')),
  );
  const faultsOf = (checks: ReturnType<typeof createSumChecks>, after: Snapshot) =>
    Object.values(checks).map((check) => check({ ...market.execution, after })?.fault);
  const old = createSumChecks(market.genesis);
  const order = fc.array(fc.constantFrom(...states), { minLength: 2, maxLength: 12 });
  await fc.assert(
    fc.property(order, (seen) => {
      for (const state of seen)
        expect(faultsOf(old, state)).toEqual(faultsOf(createSumChecks(market.genesis), state));
    }),
    { numRuns: 20 },
  );
});

describe('a state is broken by', () => {
  const brokenState = (market: Clearing, key: Hex, change: (value: Hex) => Hex) =>
    broken(market, { after: damaged(market.state, key, change) });

  it('a position from nowhere', () => {
    expect(brokenState(traded(), '0200000001', endingIn('0b'))).toEqual(['positions', 'settlement']);
  });

  it('a series that counts its contracts wrongly', () => {
    const off = (value: Hex) => `${value.slice(0, 82)}09${value.slice(84)}`;
    expect(brokenState(traded(), `03${c66}`, off)).toEqual(['positions']);
  });

  it('money of the guarantee fund that vanished', () => {
    expect(brokenState(traded(), '07', endingIn('01'))).toEqual(['conservation']);
  });

  it('an amount that cannot exist', () => {
    const huge = (1n << 96n).toString(16).padStart(32, '0');
    expect(brokenState(traded(), '07', endingIn(huge))).toEqual(['conservation', 'range']);
  });

  it('an option that is settled and not deleted', () => {
    const before = get(snapshotToTrie(traded().state), '0200000004') ?? '';
    expect(brokenState(having(expire, rows.settle(4)), '0200000004', () => before)).toEqual(['settlement']);
  });

  it('a claim that is paid and not deleted', () => {
    const claim = get(snapshotToTrie(having(expire, rows.settle(1)).state), `${atExpiry}00000001`) ?? '';
    const market = having(expire, rows.settle(1), rows.settle(4), rows.settle(1));
    expect(brokenState(market, `${atExpiry}00000001`, () => claim)).toEqual(['settlement']);
  });

  it('a root that does not follow from the records', () => {
    const { state } = traded();
    const off = { ...state, hash: '0'.repeat(64) } as Snapshot;
    expect(broken(traded(), { after: off })).toEqual(['root']);
  });

  it('records that changed places', () => {
    const { left, right } = traded().state as unknown as Record<'left' | 'right', Trie>;
    const swapped = { ...traded().state, left: right, right: left } as Snapshot;
    const hash = hashPair(0x01, right.hash, left.hash);
    expect(broken(traded(), { after: { ...swapped, hash } as Snapshot })).toContain('root');
  });
});

describe('a transaction is broken by', () => {
  it('a nonce that was used before', () => {
    const market = having(pay);
    expect(broken(market, { before: market.state })).toEqual(['nonces']);
  });

  it('a refusal that keeps the nonce', () => {
    const market = traded();
    expect(market.send({ ...pay, amount: '9000' })).toBe('E_BALANCE');
    expect(broken(market, { after: market.execution.before as Snapshot })).toEqual(['nonces']);
  });

  it('a signature of somebody else', () => {
    const market = having(pay);
    const operations = market.execution.operations.map(endingIn('0'.repeat(128)));
    expect(broken(market, { operations })).toEqual(['authority']);
  });

  it('money that leaves an account without a transaction', () => {
    const market = having(pay);
    expect(broken(market, { operations: [], receipts: [] })).toEqual(['nonces', 'authority']);
  });

  it('a deposit of nobody, although all sums are right', () => {
    const market = having(pay);
    const more = (value: Hex) =>
      value.slice(0, -32) + (BigInt(`0x${value.slice(-32)}`) + 7n).toString(16).padStart(32, '0');
    const richer = damaged(damaged(market.state, '0100000002', more), '06010001', more);
    expect(broken(market, { after: richer })).toEqual(['custody']);
  });

  it('a payment that the margin does not allow', () => {
    const market = having(rows.withdraw(4, '100000'));
    const poorer = damaged(market.state, '0100000004', endingIn((10n ** 10n).toString(16).padStart(32, '0')));
    expect(broken(market, { after: poorer })).toEqual(['conservation', 'margin-kept', 'solvency']);
  });

  it('an old price', () => {
    const market = having(rows.withdraw(4, '100'));
    expect(broken(market, { slot: market.execution.slot + 20 })).toEqual(['margin-kept']);
  });
});

describe('a contract is broken by', () => {
  /** Account 2 has paid 50 USD into a purchase from account 1. Account 4 is the arbiter. */
  function funded(...more: readonly OperationRow[]): Clearing {
    const times = { funded: 86_400n, accepted: 2n * 86_400n, decided: 3n * 86_400n };
    const term = termCodec.write(purchase({ asset: 1, price: 50_000_000n, ...times }));
    const names = { contract: 'K1', parties: [4, 2, 1] };
    const deposit = { kind: 'input', account: 2, contract: 'K1', asset: 'USD', amount: '50' };
    return having({ kind: 'contract', ...names, term }, deposit, ...more);
  }

  it('a deposit that it does not hold', () => {
    const market = funded();
    expect(broken(market)).toEqual([]);
    const less = damaged(market.state, k1, (value) => value.replace('2faf080', '2faf07f'));
    expect(broken(market, { after: less })).toEqual(['conservation', 'contracts']);
  });

  it('a deadline that passes, or a step that leads nowhere', () => {
    const market = funded();
    const late = damaged(market.state, k1, (value) =>
      value.replace(/(?<=^.{70})0{16}/, (4 * 86_400).toString(16).padStart(16, '0')),
    );
    expect(broken(market, { after: late })).toEqual(['contracts']);
    const opened = get(snapshotToTrie(market.execution.before as Snapshot), k1) ?? '';
    const idle = damaged(
      market.state,
      k1,
      (value) => value.slice(0, value.indexOf('2faf080') + 7) + opened.slice(8),
    );
    expect(broken(market, { after: idle })).toEqual(['contracts']);
  });

  it('a payment that it still holds', () => {
    const before = get(snapshotToTrie(funded().state), k1) ?? '';
    const market = funded({ kind: 'decide', account: 2, contract: 'K1', answer: 'accept' });
    expect(broken(market)).toEqual([]);
    const open = damaged(market.state, k1, () => before);
    expect(broken(market, { after: open })).toEqual(['conservation', 'contracts']);
    const closed = get(snapshotToTrie(market.state), k1) ?? '';
    const held = before.slice(0, before.indexOf('2faf080') + 7);
    const full = damaged(market.state, k1, () => held + closed.slice(8));
    expect(broken(market, { after: full })).toEqual(['conservation', 'contracts']);
  });
});

describe('a receipt is broken by', () => {
  it.each([
    // From the end: initial margin, maintenance margin, equity and status.
    ['the initial margin', 1, ['margins']],
    ['the maintenance margin', 33, ['margins']],
    ['the price of options', 65, ['prices']],
    ['the status', 97, ['margin-kept']],
  ])('%s', (_, fromEnd, expected) => {
    const market = having(rows.check(4));
    expect(broken(market, altered(market, fromEnd))).toEqual(expected);
  });

  it('what the members pay for a trader', () => {
    const market = defaulted();
    expect(broken(market)).toEqual([]);
    // Two assessments of nothing follow the contributions.
    expect(broken(market, altered(market, 121))).toEqual(['waterfall']);
    // The whole is right, but 1,000,000 units are moved from one member to the other.
    const [receipt = ''] = market.execution.receipts;
    const parts = [receipt.length - 192, receipt.length - 152];
    const moved = parts.reduce((bytes, at, index) => movedBy(bytes, at, index === 0 ? 1n : -1n), receipt);
    expect(broken(market, { receipts: [moved] })).toEqual(['waterfall']);
  });
});

function movedBy(bytes: Hex, at: number, sign: bigint): Hex {
  const amount = BigInt(`0x${bytes.slice(at, at + 32)}`) + sign * 1_000_000n;
  return bytes.slice(0, at) + amount.toString(16).padStart(32, '0') + bytes.slice(at + 32);
}

/** Account 4 sold ten calls and cannot pay after a jump. Two members of the fund pay for it. */
function defaulted(): Clearing {
  const market = floorOf({ 0: '10000', 1: '80000', 2: '80000', 4: '85000' });
  for (const row of [rows.fund(1, '20000'), rows.fund(2, '30000'), trade(1, 4, 10)]) market.send(row);
  market.send(price('75000', '1d', '0.85'));
  expect(market.send(rows.check(4))).toBe('OK');
  market.wait(4);
  expect(market.send(rows.close(4))).toBe('OK');
  return market;
}
