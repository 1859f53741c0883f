/**
 * Numbers and conditions that a contract computes, for payoffs and processes alike. Both languages have the
 * same operators and differ in what they read: a payoff reads the price, a process what it remembers.
 */
import { larger, smaller } from '../pricing/fixed-point.ts';

export type ArithmeticOperator = 'add' | 'subtract' | 'multiply' | 'divide' | 'min' | 'max';
export type ComparisonOperator = 'at-least' | 'above' | 'equal';

/** An integer. `Source` is what `read` may name. */
export type Expression<Source> =
  | { readonly kind: 'number'; readonly number: bigint }
  | { readonly kind: 'read'; readonly source: Source }
  | {
      readonly kind: ArithmeticOperator;
      readonly left: Expression<Source>;
      readonly right: Expression<Source>;
    }
  | {
      readonly kind: 'if';
      readonly test: Test<Source>;
      readonly yes: Expression<Source>;
      readonly no: Expression<Source>;
    };

export type Test<Source> =
  | {
      readonly kind: ComparisonOperator;
      readonly left: Expression<Source>;
      readonly right: Expression<Source>;
    }
  | { readonly kind: 'and'; readonly left: Test<Source>; readonly right: Test<Source> }
  | { readonly kind: 'or'; readonly left: Test<Source>; readonly right: Test<Source> }
  | { readonly kind: 'not'; readonly test: Test<Source> };

/** Both ends are included. */
export interface IntRange {
  readonly low: bigint;
  readonly high: bigint;
}

export function number(value: bigint): Expression<never> {
  return { kind: 'number', number: value };
}

export function apply<S>(kind: ArithmeticOperator, left: Expression<S>, right: Expression<S>): Expression<S> {
  return { kind, left, right };
}

export function evaluate<S>(value: Expression<S>, read: (source: S) => bigint): bigint {
  if (value.kind === 'number') return value.number;
  if (value.kind === 'read') return read(value.source);
  if (value.kind === 'if') return evaluate(holds(value.test, read) ? value.yes : value.no, read);
  return operate(value.kind, evaluate(value.left, read), evaluate(value.right, read));
}

export function holds<S>(test: Test<S>, read: (source: S) => bigint): boolean {
  if (test.kind === 'not') return !holds(test.test, read);
  if (test.kind === 'and') return holds(test.left, read) && holds(test.right, read);
  if (test.kind === 'or') return holds(test.left, read) || holds(test.right, read);
  const [left, right] = [evaluate(test.left, read), evaluate(test.right, read)];
  if (test.kind === 'equal') return left === right;
  return test.kind === 'above' ? left > right : left >= right;
}

/** Division truncates toward zero, as bigint does, and a division by zero gives zero. */
export function operate(kind: ArithmeticOperator, left: bigint, right: bigint): bigint {
  switch (kind) {
    case 'add':
      return left + right;
    case 'subtract':
      return left - right;
    case 'multiply':
      return left * right;
    case 'divide':
      return right === 0n ? 0n : left / right;
    case 'min':
      return smaller(left, right);
    case 'max':
      return larger(left, right);
  }
}

/** The same expression with another value in place of each `read`. */
export function substitute<S, T>(value: Expression<S>, by: (source: S) => Expression<T>): Expression<T> {
  if (value.kind === 'number') return value;
  if (value.kind === 'read') return by(value.source);
  if (value.kind === 'if') {
    const test = substituteTest(value.test, by);
    return { kind: 'if', test, yes: substitute(value.yes, by), no: substitute(value.no, by) };
  }
  return apply(value.kind, substitute(value.left, by), substitute(value.right, by));
}

export function substituteTest<S, T>(test: Test<S>, by: (source: S) => Expression<T>): Test<T> {
  if (test.kind === 'not') return { kind: 'not', test: substituteTest(test.test, by) };
  if (test.kind === 'and' || test.kind === 'or')
    return { kind: test.kind, left: substituteTest(test.left, by), right: substituteTest(test.right, by) };
  return { kind: test.kind, left: substitute(test.left, by), right: substitute(test.right, by) };
}
