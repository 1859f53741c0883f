/** Contracts for property tests: payoffs, processes, and what people send to them. */
import * as fc from 'fast-check';
import type { Action, Amount, ContractInput, Term, TermCondition } from '../../model/contracts/escrow.ts';
import type { Expression, Test } from '../../model/contracts/expression.ts';
import type { Payoff, PriceAt, PriceValue } from '../../model/contracts/payoff.ts';

/** `wild` is sent as it is; otherwise the input fits the case number `which` of the waiting contract. */
export interface Move {
  readonly wait: bigint;
  readonly which: number;
  readonly wild: ContractInput | null;
}

const asset = fc.constantFrom(1, 2);
const party = fc.constantFrom('ann', 'bob');
/** For payoffs, and for processes. */
const [small, tiny] = [fc.bigInt(-20n, 120_000n), fc.bigInt(-20n, 200n)];

/** Expressions over what `source` draws. */
function expressions<S>(source: fc.Arbitrary<S>, numbers: fc.Arbitrary<bigint>, isStraight = false) {
  const operators = isStraight
    ? (['add', 'subtract', 'min', 'max'] as const)
    : (['add', 'subtract', 'min', 'max', 'multiply', 'divide'] as const);
  return fc.letrec<{ value: Expression<S>; test: Test<S> }>((tie) => ({
    value: fc.oneof(
      { maxDepth: 3, depthIdentifier: 'value' },
      fc.record({ kind: fc.constant('number' as const), number: numbers }),
      fc.record({ kind: fc.constant('read' as const), source }),
      fc.record({ kind: fc.constantFrom(...operators), left: tie('value'), right: tie('value') }),
      fc.record({ kind: fc.constant('if' as const), test: tie('test'), yes: tie('value'), no: tie('value') }),
    ),
    test: fc.oneof(
      { maxDepth: 2, depthIdentifier: 'value' },
      fc.record({
        kind: fc.constantFrom('at-least' as const, 'above' as const, 'equal' as const),
        left: tie('value'),
        right: tie('value'),
      }),
      fc.record({ kind: fc.constant('not' as const), test: tie('test') }),
      fc.record({ kind: fc.constant('and' as const), left: tie('test'), right: tie('test') }),
      fc.record({ kind: fc.constant('or' as const), left: tie('test'), right: tie('test') }),
    ),
  }));
}

/** Payoffs that keep to the order of times, with the payments inside a choice at one time. */
function payoffs(isStraight: boolean): fc.Arbitrary<Payoff> {
  const { value, test } = expressions(fc.constant('price' as const), small, isStraight);
  const { later } = fc.letrec<{ now: Payoff; later: Payoff }>((tie) => {
    const shapes = (inside: fc.Arbitrary<Payoff>) =>
      [
        fc.record({ kind: fc.constant('both' as const), left: inside, right: inside }),
        fc.record({ kind: fc.constant('give' as const), of: inside }),
        fc.record({ kind: fc.constant('cond' as const), test, yes: inside, no: inside }),
      ] as const;
    // A price that multiplies a payment in bitcoins makes a curve: these are paid in fixed amounts.
    const leaf = isStraight
      ? fc.oneof(
          fc.record({ kind: fc.constant('scale' as const), by: value, of: fc.constant(one(1)) }),
          small.map((number): Payoff => ({ kind: 'scale', by: { kind: 'number', number }, of: whole })),
        )
      : fc.oneof(
          fc.constant<Payoff>({ kind: 'zero' }),
          asset.map(one),
          fc.record({ kind: fc.constant('scale' as const), by: value, of: asset.map(one) }),
        );
    return {
      now: fc.oneof(
        { maxDepth: 3, depthIdentifier: 'payoff' },
        leaf,
        ...shapes(tie('now')),
        fc.record({ kind: fc.constant('best' as const), left: tie('now'), right: tie('now') }),
      ),
      later: fc.oneof(
        { maxDepth: 3, depthIdentifier: 'payoff' },
        fc.record({
          kind: fc.constant('at' as const),
          time: fc.constantFrom(1000n, 2000n, 2005n),
          of: tie('now'),
        }),
        tie('now'),
        ...shapes(tie('later')),
      ),
    };
  });
  return later;
}

function one(number: number): Payoff {
  return { kind: 'one', asset: number };
}

/** A whole bitcoin, so that its value has no fraction of a unit. */
const whole: Payoff = { kind: 'scale', by: { kind: 'number', number: 100_000_000n }, of: one(2) };

export const drawnPayoff: fc.Arbitrary<Payoff> = payoffs(false);
/** Without curves: prices are neither multiplied nor divided. */
export const drawnStraight: fc.Arbitrary<Payoff> = payoffs(true);
export const drawnValue: fc.Arbitrary<PriceValue> = expressions(fc.constant('price' as const), small).value;

/** Another price at each of the times that payoffs use. */
export const drawnPrices: fc.Arbitrary<PriceAt> = fc
  .array(fc.bigInt(0n, 120_000n), { minLength: 3, maxLength: 3 })
  .map((prices) => (time) => prices[time === 1000n ? 0 : time === 2000n ? 1 : 2] ?? 0n);

const name = fc.record({ name: fc.constantFrom('n', 'm'), by: fc.constantFrom('ann', 'bob', '') });
const amounts: { value: fc.Arbitrary<Amount>; test: fc.Arbitrary<TermCondition> } = expressions(name, tiny);
/** Mostly a small deposit; some are so large that a contract cannot hold two of them. */
const owed = fc.oneof(
  { weight: 6, arbitrary: fc.bigInt(1n, 200n).map((number): Amount => ({ kind: 'number', number })) },
  { weight: 1, arbitrary: amounts.value },
  { weight: 2, arbitrary: fc.constant<Amount>({ kind: 'number', number: (1n << 96n) - 1n }) },
);

const action: fc.Arbitrary<Action> = fc.oneof(
  fc.record({ kind: fc.constant('deposit' as const), by: party, into: party, asset, amount: owed }),
  fc.record({
    kind: fc.constant('choice' as const),
    name: fc.constantFrom('n', 'm'),
    by: party,
    bounds: fc.array(
      fc.tuple(tiny, tiny).map(([low, width]) => ({ low, high: low + (width < 0n ? 0n : width) })),
      { maxLength: 2 },
    ),
  }),
  fc.record({ kind: fc.constant('notify' as const), test: amounts.test }),
);

/** Starts with a wait. Timeouts are drawn as seconds to wait, then added up along each path. */
export const drawnTerm: fc.Arbitrary<Term> = fc
  .letrec<{ term: Term; wait: Term }>((tie) => ({
    term: fc.oneof(
      { maxDepth: 5, depthSize: 'large' },
      fc.constant<Term>({ kind: 'close' }),
      { weight: 3, arbitrary: tie('wait') },
      {
        weight: 2,
        arbitrary: fc.record({
          kind: fc.constant('pay' as const),
          from: party,
          to: party,
          inside: fc.boolean(),
          asset,
          amount: amounts.value,
          next: tie('term'),
        }),
      },
      fc.record({ kind: fc.constant('if' as const), test: amounts.test, yes: tie('term'), no: tie('term') }),
      fc.record({
        kind: fc.constant('let' as const),
        name: fc.constantFrom('n', 'm'),
        value: amounts.value,
        next: tie('term'),
      }),
    ),
    wait: fc.record({
      kind: fc.constant('when' as const),
      cases: fc.array(fc.record({ action, next: tie('term') }), { maxLength: 2 }),
      timeout: fc.bigInt(0n, 100n),
      late: tie('term'),
    }),
  }))
  .wait.map((term) => inOrder(term, 1000n));

function inOrder(term: Term, earliest: bigint): Term {
  switch (term.kind) {
    case 'close':
      return term;
    case 'if':
      return { ...term, yes: inOrder(term.yes, earliest), no: inOrder(term.no, earliest) };
    case 'when': {
      const timeout = earliest + term.timeout;
      const cases = term.cases.map((branch) => ({ ...branch, next: inOrder(branch.next, timeout) }));
      return { ...term, cases, timeout, late: inOrder(term.late, timeout) };
    }
    default:
      return { ...term, next: inOrder(term.next, earliest) };
  }
}

export const drawnInput: fc.Arbitrary<ContractInput> = fc.oneof(
  fc.record({
    kind: fc.constant('deposit' as const),
    by: party,
    into: party,
    asset,
    amount: fc.bigInt(0n, 200n),
  }),
  fc.record({
    kind: fc.constant('choice' as const),
    name: fc.constantFrom('n', 'm'),
    by: party,
    number: small,
  }),
  fc.record({ kind: fc.constant('notify' as const) }),
);

export const drawnMove: fc.Arbitrary<Move> = fc.record({
  wait: fc.bigInt(-1n, 8n),
  which: fc.nat(3),
  wild: fc.oneof({ weight: 4, arbitrary: fc.constant(null) }, { weight: 1, arbitrary: drawnInput }),
});
