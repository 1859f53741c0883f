/**
 * The bytes of a contract, of its state and of an input. A codec stands for one depth of nesting and holds
 * the codec of the next, so reading hostile bytes never goes deeper than the limit.
 */

import { broken } from '../../../../core/kernel/assert.ts';
import { list, sortedList, struct, union, variant } from '../../../../core/ledger/bytes/composites.ts';
import {
  bool,
  type Codec,
  i128,
  refine,
  refuse,
  str,
  u8,
  u16,
  u64,
  u128,
} from '../../../../core/ledger/bytes/encoding.ts';
import {
  type Action,
  type Amount,
  byName,
  byParty,
  type ContractBalance,
  type ContractInput,
  type EscrowState,
  type Remembered,
  type Term,
  type TermCondition,
  type WhenCase,
} from './escrow.ts';
import { termLimits } from './limits.ts';

const party = refine(str, 'a party', (name) => name !== '');
const name = struct([
  ['name', str],
  ['by', str],
]);
const bounds = list(
  struct([
    ['low', i128],
    ['high', i128],
  ]),
  u8,
);

interface Expressions {
  readonly value: Codec<Amount>;
  readonly test: Codec<TermCondition>;
}

const expressions = nestCodec<Expressions>({ value: tooDeep(), test: tooDeep() }, ({ value, test }) => {
  const values = struct([
    ['left', value],
    ['right', value],
  ]);
  const tests = struct([
    ['left', test],
    ['right', test],
  ]);
  return {
    value: union([
      variant(0, 'number', [['number', i128]]),
      variant(1, 'read', [['source', name]]),
      [2, 'add', values],
      [3, 'subtract', values],
      [4, 'multiply', values],
      [5, 'divide', values],
      [6, 'min', values],
      [7, 'max', values],
      variant(8, 'if', [
        ['test', test],
        ['yes', value],
        ['no', value],
      ]),
    ]),
    test: union([
      [0, 'at-least', values],
      [1, 'above', values],
      [2, 'equal', values],
      [3, 'and', tests],
      [4, 'or', tests],
      variant(5, 'not', [['test', test]]),
    ]),
  };
});

const action: Codec<Action> = union([
  variant(0, 'deposit', [
    ['by', party],
    ['into', party],
    ['asset', u16],
    ['amount', expressions.value],
  ]),
  variant(1, 'choice', [
    ['name', str],
    ['by', party],
    ['bounds', bounds],
  ]),
  variant(2, 'notify', [['test', expressions.test]]),
]);

export const termCodec: Codec<Term> = nestCodec<Codec<Term>>(tooDeep(), (next) => {
  const caseCodec: Codec<WhenCase> = struct([
    ['action', action],
    ['next', next],
  ]);
  return union([
    variant(0, 'close', []),
    variant(1, 'pay', [
      ['from', party],
      ['to', party],
      ['inside', bool],
      ['asset', u16],
      ['amount', expressions.value],
      ['next', next],
    ]),
    variant(2, 'if', [
      ['test', expressions.test],
      ['yes', next],
      ['no', next],
    ]),
    variant(3, 'when', [
      ['cases', list(caseCodec, u8)],
      ['timeout', u64],
      ['late', next],
    ]),
    variant(4, 'let', [
      ['name', str],
      ['value', expressions.value],
      ['next', next],
    ]),
  ]);
});

export const inputCodec: Codec<ContractInput> = union([
  variant(0, 'deposit', [
    ['by', party],
    ['into', party],
    ['asset', u16],
    ['amount', u128],
  ]),
  variant(1, 'choice', [
    ['name', str],
    ['by', party],
    ['number', i128],
  ]),
  variant(2, 'notify', []),
]);

const holding: Codec<ContractBalance> = struct([
  ['party', party],
  ['asset', u16],
  ['amount', refine(u128, 'an amount above zero', (amount) => amount > 0n)],
]);
const remembered: Codec<Remembered> = struct([
  ['name', str],
  ['by', str],
  ['number', i128],
]);

export const stateCodec: Codec<EscrowState> = struct([
  ['accounts', ascending(holding, byParty)],
  ['numbers', ascending(remembered, byName)],
  ['time', u64],
]);

/** The codec for things nested as deep as the limit allows, built from the innermost outwards. */
function nestCodec<T>(innermost: T, around: (inner: T) => T): T {
  let codec = innermost;
  for (let depth = 0; depth < termLimits.depth; depth++) codec = around(codec);
  return codec;
}

function tooDeep(): Codec<never> {
  return {
    write: () => broken(`expected at most ${termLimits.depth} levels, found more`),
    read: (from) => refuse(from, `expected at most ${termLimits.depth} levels`),
  };
}

function ascending<T>(item: Codec<T>, compare: (a: T, b: T) => number): Codec<readonly T[]> {
  return sortedList(item, 'items in ascending order', (a, b) => compare(a, b) < 0);
}
