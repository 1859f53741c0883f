/**
 * A payoff as a line to draw: its points are the prices where it bends or jumps, so straight lines between
 * them are exact. Only where prices multiply or divide each other is the line curved; there it gets more
 * points.
 */
import { evaluate, type IntRange } from './expression.ts';
import { type Payoff, type PriceTest, type PriceValue, payoffAt, worthAt } from './payoff.ts';

export interface PayoffPoint {
  readonly price: bigint;
  readonly value: bigint;
}

type Curve = (price: bigint) => bigint;

/** A hundredth of a cent: more than divisions round away, and less than a drawing shows. */
const roundedAway = 100n;

export function payoffLine(payoff: Payoff, prices: IntRange): readonly PayoffPoint[] {
  const points = bendsOf(payoff, prices).map((price) => ({ price, value: payoffAt(payoff, price) }));
  const line: PayoffPoint[] = [];
  for (const [index, point] of points.entries()) {
    const [before, after] = [line.at(-1), points[index + 1]];
    if (!before || !after || !isOnLine(before, point, after, 0n)) line.push(point);
  }
  return line;
}

/** Every price at which a payment may bend or jump, with both ends, ascending. */
export function bendsOf(payoff: Payoff, { low, high }: IntRange): readonly bigint[] {
  let prices: readonly bigint[] = low < high ? [low, high] : [low];
  for (const difference of listDifferences(payoff))
    prices = between(prices, (from, to) => crossings(difference, from, to));
  return between(prices, (from, to) => subdivideCurve((price) => payoffAt(payoff, price), from, to, 5));
}

/** The prices, with more of them between each two neighbours. */
function between(prices: readonly bigint[], more: (from: bigint, to: bigint) => readonly bigint[]) {
  return prices.flatMap((price, index) => {
    const next = prices[index + 1];
    return next === undefined ? [price] : [price, ...more(price, next)];
  });
}

/** The prices on both sides of each change of sign, found by halving: the curve is monotonic in between. */
function crossings(curve: Curve, from: bigint, to: bigint): readonly bigint[] {
  const signOf = (price: bigint) => signum(curve(price));
  const found: bigint[] = [];
  let start = from;
  while (signOf(start) !== signOf(to)) {
    start = findChange(signOf, start, to);
    found.push(start - 1n, start);
  }
  return found.filter((price, index) => price > from && price < to && price !== found[index - 1]);
}

/** The price at which the answer changes, found by halving. */
export function findChange(test: (price: bigint) => boolean | number, from: bigint, to: bigint): bigint {
  const start = test(from);
  let [same, other] = [from, to];
  while (other - same > 1n) {
    const middle = (same + other) / 2n;
    if (test(middle) === start) same = middle;
    else other = middle;
  }
  return other;
}

/** More points where the middle lies beside the straight line, halving at most `times` times. */
function subdivideCurve(curve: Curve, from: bigint, to: bigint, times: number): readonly bigint[] {
  const price = (from + to) / 2n;
  if (times === 0 || price === from) return [];
  const pointAt = (at: bigint): PayoffPoint => ({ price: at, value: curve(at) });
  if (isOnLine(pointAt(from), pointAt(price), pointAt(to), roundedAway)) return [];
  return [
    ...subdivideCurve(curve, from, price, times - 1),
    price,
    ...subdivideCurve(curve, price, to, times - 1),
  ];
}

function isOnLine(from: PayoffPoint, point: PayoffPoint, to: PayoffPoint, tolerance: bigint): boolean {
  const width = to.price - from.price;
  const error = (point.value - from.value) * width - (to.value - from.value) * (point.price - from.price);
  return (error < 0n ? -error : error) <= tolerance * width;
}

/** What changes its sign where the payoff bends: the two sides of each comparison, inner ones first. */
function listDifferences(payoff: Payoff): readonly Curve[] {
  switch (payoff.kind) {
    case 'zero':
    case 'one':
      return [];
    case 'scale':
      return [...differencesInValue(payoff.by), ...listDifferences(payoff.of)];
    case 'give':
    case 'at':
      return listDifferences(payoff.of);
    case 'cond':
      return [
        ...differencesInTest(payoff.test),
        ...listDifferences(payoff.yes),
        ...listDifferences(payoff.no),
      ];
    default: {
      const inside = [...listDifferences(payoff.left), ...listDifferences(payoff.right)];
      const chosen: Curve = (price) => worthAt(payoff.left, price) - worthAt(payoff.right, price);
      return payoff.kind === 'best' ? [...inside, chosen] : inside;
    }
  }
}

function differencesInValue(value: PriceValue): readonly Curve[] {
  if (value.kind === 'number' || value.kind === 'read') return [];
  if (value.kind === 'if')
    return [
      ...differencesInTest(value.test),
      ...differencesInValue(value.yes),
      ...differencesInValue(value.no),
    ];
  const inside = [...differencesInValue(value.left), ...differencesInValue(value.right)];
  return value.kind === 'min' || value.kind === 'max' ? [...inside, difference(value)] : inside;
}

function differencesInTest(test: PriceTest): readonly Curve[] {
  if (test.kind === 'not') return differencesInTest(test.test);
  if (test.kind === 'and' || test.kind === 'or')
    return [...differencesInTest(test.left), ...differencesInTest(test.right)];
  return [...differencesInValue(test.left), ...differencesInValue(test.right), difference(test)];
}

function difference({ left, right }: { readonly left: PriceValue; readonly right: PriceValue }): Curve {
  return (price) => evaluate(left, () => price) - evaluate(right, () => price);
}

function signum(value: bigint): number {
  return value > 0n ? 1 : value < 0n ? -1 : 0;
}
