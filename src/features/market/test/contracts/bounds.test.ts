/** Each limit of a contract, one step inside it and one beyond, with the place that a refusal names. */
import { describe, expect, it } from 'vitest';
import { decode } from '../../../../core/ledger/bytes/encoding.ts';
import { boundsOf, checkTerm, partiesOf } from '../../model/contracts/bounds.ts';
import { termCodec } from '../../model/contracts/bytes.ts';
import type { Amount, Term } from '../../model/contracts/escrow.ts';
import { apply, number } from '../../model/contracts/expression.ts';
import { termLimits } from '../../model/contracts/limits.ts';

const now = 1000n;
const close: Term = { kind: 'close' };
const last = now + termLimits.seconds;
const largest = termLimits.number;

const pay = (amount: Amount, next: Term = close, asset = 1): Term => ({
  kind: 'pay',
  from: 'seller',
  to: 'buyer',
  inside: false,
  asset,
  amount,
  next,
});
const wait = (timeout: bigint, late: Term = close): Term => ({ kind: 'when', cases: [], timeout, late });
const asked = (high: bigint, next: Term): Term => ({
  kind: 'when',
  cases: [{ action: { kind: 'choice', name: 'n', by: 'buyer', bounds: [{ low: 0n, high }] }, next }],
  timeout: 2000n,
  late: close,
});
const priced = (time: bigint): Term => ({
  kind: 'when',
  cases: [{ action: { kind: 'choice', name: `price.${time}`, by: 'oracle', bounds: [] }, next: close }],
  timeout: 2000n,
  late: close,
});
const choice: Amount = { kind: 'read', source: { name: 'n', by: 'buyer' } };
const chain = (length: number): Term => (length === 1 ? close : pay(number(1n), chain(length - 1)));
const sum = (depth: number): Amount => (depth === 1 ? number(1n) : apply('add', sum(depth - 1), number(1n)));
/** A tree with 2^levels ends. */
const tree = (levels: number): Term => {
  if (levels === 0) return close;
  const test = { kind: 'equal', left: number(0n), right: number(0n) } as const;
  return { kind: 'if', test, yes: tree(levels - 1), no: tree(levels - 1) };
};

const accepted: readonly (readonly [name: string, term: Term])[] = [
  ['64 levels', chain(64)],
  ['255 nodes', tree(7)],
  ['an expression of 64 levels', pay(sum(64))],
  ['a timeout in five years', wait(last)],
  ['the price in five years', priced(last)],
  ['two equal timeouts', wait(2000n, wait(2000n))],
  ['the largest number', pay(number(largest))],
  ['a product of a choice that stays in range', asked(10n ** 14n, pay(apply('multiply', choice, choice)))],
  ['a number that nobody has chosen', pay(apply('multiply', choice, number(largest)))],
  ['a division by a choice', asked(largest, pay(apply('divide', number(largest), choice)))],
];

const refused: readonly (readonly [name: string, term: Term, refusal: object])[] = [
  ['65 levels', chain(65), { rule: 'depth', path: Array(64).fill('next'), expected: 64n, found: 65n }],
  ['511 nodes', tree(8), { rule: 'nodes', expected: 256n, found: 511n }],
  [
    'an expression of 65 levels',
    pay(sum(65)),
    { rule: 'depth', path: ['amount', ...Array(64).fill('left')], expected: 64n, found: 65n },
  ],
  [
    'a timeout after five years',
    wait(2000n, wait(last + 1n)),
    { rule: 'late', path: ['late', 'timeout'], expected: last, found: last + 1n },
  ],
  [
    'a price after five years',
    priced(last + 1n),
    { rule: 'late', path: ['cases', 0, 'action', 'name'], expected: last, found: last + 1n },
  ],
  [
    'a timeout before the one that leads to it',
    asked(1n, wait(1999n)),
    { rule: 'early', path: ['cases', 0, 'next', 'timeout'], expected: 2000n, found: 1999n },
  ],
  [
    'a number that is too large',
    pay(apply('add', number(largest), number(1n))),
    { rule: 'number', path: ['amount'], expected: largest, found: largest + 1n },
  ],
  [
    'a product that a choice can make too large',
    asked(10n ** 15n, pay(apply('min', apply('multiply', choice, choice), number(5n)))),
    { rule: 'number', path: ['cases', 0, 'next', 'amount', 'left'], found: 10n ** 30n },
  ],
  [
    'a quotient that a choice of 1 can make too large',
    asked(10n, pay(apply('add', apply('divide', number(largest), choice), number(1n)))),
    { rule: 'number', path: ['cases', 0, 'next', 'amount'], found: largest + 1n },
  ],
  [
    'a choice that is too large',
    asked(largest + 1n, close),
    { rule: 'number', path: ['cases', 0, 'action', 'bounds', 0], found: largest + 1n },
  ],
  [
    'an unknown asset',
    pay(number(1n), close, 3),
    { rule: 'asset', path: ['asset'], expected: 2n, found: 3n },
  ],
  [
    'more than 8 KiB',
    pay(
      sum(60),
      pay(sum(60), pay(sum(60), pay(sum(60), pay(sum(60), pay(sum(60), pay(sum(60), pay(sum(60)))))))),
    ),
    { rule: 'bytes', path: [], expected: 8192n },
  ],
];

describe('a contract may start', () => {
  it.each(accepted)('with %s', (_, term) => {
    expect(checkTerm(term, now)).toBeNull();
    expect(decode(termCodec, termCodec.write(term))).toEqual({ ok: term });
  });
});

describe('a contract is refused', () => {
  it.each(refused)('with %s', (_, term, refusal) => {
    expect(checkTerm(term, now)).toMatchObject(refusal);
  });

  it('while it is read, when it is nested too deeply', () => {
    const end = termCodec.write(close);
    const level = termCodec.write(pay(number(1n))).slice(0, -end.length);
    expect(decode(termCodec, level.repeat(63) + end)).toMatchObject({ ok: { kind: 'pay' } });
    expect(decode(termCodec, level.repeat(1000) + end)).toHaveProperty('refused');
  });
});

it('names everybody in a contract once, in order', () => {
  expect(partiesOf(asked(1n, pay(number(1n))))).toEqual(['buyer', 'seller']);
});

it('counts the longest path', () => {
  expect(boundsOf(asked(1n, wait(3000n)))).toEqual({ nodes: 4, depth: 3, latest: 3000n, inputs: 2 });
});
