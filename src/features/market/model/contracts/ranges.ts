/**
 * The range in which the value of an expression must lie, whatever is chosen. So a contract whose numbers
 * could grow too large is refused at its start: refused later, it could never pay out what it holds.
 */
import { larger, smaller } from '../pricing/fixed-point.ts';
import { type Expression, type IntRange, operate, type Test } from './expression.ts';
import { type RefuseTerm, type TermPath, termLimits } from './limits.ts';

export interface RangeContext<Source> {
  /** The range of what the expression reads. */
  readonly read: (source: Source) => IntRange;
  readonly refuse: RefuseTerm;
}

export const nothing: IntRange = { low: 0n, high: 0n };

export function rangeOf<S>(
  value: Expression<S>,
  reading: RangeContext<S>,
  path: TermPath,
  depth = 1,
): IntRange {
  if (isTooDeep(reading, path, depth)) return nothing;
  const part = <K extends string>(name: K, of: Expression<S>) =>
    rangeOf(of, reading, [...path, name], depth + 1);
  if (value.kind === 'number') return within(reading, path, { low: value.number, high: value.number });
  if (value.kind === 'read') return reading.read(value.source);
  if (value.kind === 'if') {
    checkTest(value.test, reading, [...path, 'test'], depth + 1);
    return hull([part('yes', value.yes), part('no', value.no)]);
  }
  const [left, right] = [part('left', value.left), part('right', value.right)];
  // Every operator has its extremes at the ends of its ranges, and division also next to zero.
  const rights = [right.low, right.high, -1n, 0n, 1n].filter(
    (operand) => right.low <= operand && operand <= right.high,
  );
  const results = rights.flatMap((operand) => [
    operate(value.kind, left.low, operand),
    operate(value.kind, left.high, operand),
  ]);
  return within(reading, path, hull(results.map((result) => ({ low: result, high: result }))));
}

export function checkTest<S>(test: Test<S>, reading: RangeContext<S>, path: TermPath, depth = 1): void {
  if (isTooDeep(reading, path, depth)) return;
  if (test.kind === 'not') checkTest(test.test, reading, [...path, 'test'], depth + 1);
  else if (test.kind === 'and' || test.kind === 'or') {
    checkTest(test.left, reading, [...path, 'left'], depth + 1);
    checkTest(test.right, reading, [...path, 'right'], depth + 1);
  } else {
    rangeOf(test.left, reading, [...path, 'left'], depth + 1);
    rangeOf(test.right, reading, [...path, 'right'], depth + 1);
  }
}

/** The smallest range around all of them. */
export function hull(ranges: readonly IntRange[]): IntRange {
  return ranges.reduce((all, range) => ({
    low: smaller(range.low, all.low),
    high: larger(range.high, all.high),
  }));
}

/** The range, if no number in it is too large. */
export function within(
  { refuse }: { readonly refuse: RefuseTerm },
  path: TermPath,
  range: IntRange,
): IntRange {
  const found = [range.low, -range.low, range.high, -range.high].reduce(larger);
  if (found <= termLimits.number) return range;
  refuse('number', path, termLimits.number, found);
  return nothing;
}

function isTooDeep<S>({ refuse }: RangeContext<S>, path: TermPath, depth: number): boolean {
  if (depth <= termLimits.depth) return false;
  refuse('depth', path, BigInt(termLimits.depth), BigInt(depth));
  return true;
}
