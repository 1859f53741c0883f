/**
 * What the traces of the vectors leave out: refused steps, notifications, conditions and remembered numbers.
 */
import { expect, it } from 'vitest';
import { codes } from '../../model/codes.ts';
import { type Amount, type ContractInput, openedAt, step, type Term } from '../../model/contracts/escrow.ts';
import { apply, number, operate } from '../../model/contracts/expression.ts';

const close: Term = { kind: 'close' };
const remembered: Amount = { kind: 'read', source: { name: 'half', by: '' } };
const deposit = (amount: bigint, asset = 1): ContractInput => ({
  kind: 'deposit',
  by: 'buyer',
  into: 'buyer',
  asset,
  amount,
});
const takes = (amount: Amount, next: Term): Term => ({
  kind: 'when',
  cases: [{ action: { kind: 'deposit', by: 'buyer', into: 'buyer', asset: 1, amount }, next }],
  timeout: 2000n,
  late: close,
});

it('refuses a step in the past, and changes nothing', () => {
  const state = openedAt(1000n);
  const term = takes(number(5n), close);
  expect(step(term, state, 999n, deposit(5n))).toEqual({ code: codes.E_TIME, term, state, effects: [] });
  expect(step(term, state, 1000n, deposit(5n)).code).toBe(codes.OK);
});

it('takes exactly the deposit that it waits for, and nothing at its timeout', () => {
  const term = takes(number(5n), close);
  const codeOf = (input: ContractInput, now = 1500n) => step(term, openedAt(1000n), now, input).code;
  expect(codeOf(deposit(5n))).toBe(codes.OK);
  expect(codeOf(deposit(5n), 1999n)).toBe(codes.OK);
  for (const input of [
    deposit(4n),
    deposit(6n),
    deposit(5n, 2),
    { ...deposit(5n), by: 'seller' },
    { ...deposit(5n), into: 'seller' },
  ])
    expect(codeOf(input)).toBe(codes.E_NO_MATCH);
  expect(codeOf(deposit(5n), 2000n)).toBe(codes.E_NO_MATCH);
});

it('never takes a deposit of zero or less, even if it waits for one', () => {
  for (const amount of [0n, -5n])
    expect(step(takes(number(amount), close), openedAt(1000n), 1000n, deposit(amount)).code).toBe(
      codes.E_NO_MATCH,
    );
});

it('holds less than 2^96 of an asset', () => {
  const max = (1n << 96n) - 1n;
  const first = step(takes(number(max), takes(number(1n), close)), openedAt(0n), 0n, deposit(max));
  expect(first.code).toBe(codes.OK);
  const second = step(first.term, first.state, 0n, deposit(1n));
  expect(second).toEqual({ code: codes.E_OVERFLOW, term: first.term, state: first.state, effects: [] });
});

it('refunds by party, then by asset', () => {
  const state = ['b', 'a'].flatMap((party) => [2, 1].map((asset) => ({ party, asset, amount: 1n })));
  const takesAll = state.reduceRight<Term>(
    (next, { party, asset }) => ({
      kind: 'when',
      cases: [{ action: { kind: 'deposit', by: party, into: party, asset, amount: number(1n) }, next }],
      timeout: 2000n,
      late: close,
    }),
    close,
  );
  let run = step(takesAll, openedAt(0n), 0n);
  for (const { party, asset } of state)
    run = step(run.term, run.state, 0n, { kind: 'deposit', by: party, into: party, asset, amount: 1n });
  expect(run.effects.map((effect) => effect.kind === 'pay' && [effect.party, effect.asset])).toEqual([
    ['a', 1],
    ['a', 2],
    ['b', 1],
    ['b', 2],
  ]);
});

it('divides towards zero, and gives zero for a division by zero', () => {
  expect([operate('divide', -7n, 2n), operate('divide', 7n, 0n)]).toEqual([-3n, 0n]);
});

it('remembers a number, decides by it, and goes on when a notified condition holds', () => {
  const half = apply('divide', number(7n), number(2n));
  const test = { kind: 'equal', left: remembered, right: number(3n) } as const;
  const pay = (amount: Amount): Term => ({
    kind: 'pay',
    from: 'buyer',
    to: 'seller',
    inside: false,
    asset: 1,
    amount,
    next: close,
  });
  const notified: Term = {
    kind: 'when',
    cases: [
      { action: { kind: 'notify', test: { kind: 'not', test } }, next: pay(number(1n)) },
      { action: { kind: 'notify', test }, next: { kind: 'if', test, yes: pay(remembered), no: close } },
    ],
    timeout: 3000n,
    late: close,
  };
  const term = takes(number(5n), { kind: 'let', name: 'half', value: half, next: notified });
  const waiting = step(term, openedAt(1000n), 1000n, deposit(5n));
  expect(waiting.state.numbers).toEqual([{ name: 'half', by: '', number: 3n }]);
  expect(step(waiting.term, waiting.state, 1000n, { kind: 'notify' }).effects).toEqual([
    { kind: 'pay', party: 'seller', asset: 1, amount: 3n },
    { kind: 'pay', party: 'buyer', asset: 1, amount: 2n },
  ]);
});
