/**
 * Rows about contracts with the smallest and largest values, and with damaged terms. The ledger executes each
 * or refuses it by a named rule. No verdict is violated, and the page can read every state.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decimalText } from '../../../core/kernel/amount.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { partiesOf } from '../model/contracts/bounds.ts';
import { termCodec } from '../model/contracts/bytes.ts';
import type { Action, Amount, Term } from '../model/contracts/escrow.ts';
import { answers } from '../model/contracts/processes.ts';
import { createPricer } from '../model/margin/pricer.ts';
import { marketState } from '../service/state.ts';
import { readContracts } from '../service/whole-market.ts';
import { price, rows, trade } from './support/clearing.ts';
import { judgedMarket } from './support/judged.ts';

const of = fc.constantFrom;
const kind = <const K>(name: K) => fc.constant(name);
/** Mostly a usual value, so that most terms are accepted. */
const mostly = <T>(usual: readonly T[], extreme: readonly T[]) =>
  fc.oneof({ weight: 14, arbitrary: of(...usual) }, { weight: 1, arbitrary: of(...extreme) });

const [maxUnits, maxI128] = [(1n << 96n) - 1n, (1n << 127n) - 1n];
const deposits = [1n, 10n ** 10n, 3n * 10n ** 28n];
const number = mostly([0n, ...deposits], [-1n, maxUnits, -maxUnits, maxUnits + 1n, maxI128, -maxI128 - 1n]);
const party = mostly(['a', 'b'], ['oracle', 'c', '__proto__', 'p'.repeat(64)]);
const asset = mostly([1, 1, 2], [0, 3, 65_535]);
const priceTimes = [0n, 86_400n, 157_680_000n, 1n << 53n, (1n << 64n) - 1n, 1n << 64n, 10n ** 50n];
const name = fc.oneof(
  fc.record({ name: of('price', ...priceTimes.map((time) => `price.${time}`)), by: kind('oracle') }),
  fc.record({ name: of(...answers.map((answer) => answer.name)), by: party }),
  fc.record({ name: of('', 'n'), by: party }),
);

const { amount } = fc.letrec<{ amount: Amount }>((tie) => ({
  amount: fc.oneof(
    { maxDepth: 2 },
    { weight: 6, arbitrary: fc.record({ kind: kind('number'), number }) },
    fc.record({ kind: kind('read'), source: fc.oneof(name, fc.constant({ name: 'n', by: '' })) }),
    fc.record({
      kind: of(...(['add', 'subtract', 'multiply', 'divide'] as const)),
      left: tie('amount'),
      right: tie('amount'),
    }),
  ),
}));
const test = fc.record({ kind: kind('at-least'), left: amount, right: amount });
const range = fc.oneof(fc.constant({ low: 0n, high: 10n ** 15n }), fc.record({ low: number, high: number }));
const action: fc.Arbitrary<Action> = fc.oneof(
  fc.record({ kind: kind('deposit'), by: party, into: party, asset, amount }),
  fc
    .tuple(name, fc.array(range, { maxLength: 2 }))
    .map(([chosen, bounds]) => ({ kind: 'choice' as const, ...chosen, bounds })),
  fc.record({ kind: kind('notify'), test }),
);

const { wait: drawnTerm } = fc.letrec<{ term: Term; wait: Term }>((tie) => ({
  term: fc.oneof(
    { maxDepth: 3 },
    fc.constant<Term>({ kind: 'close' }),
    tie('wait'),
    fc.record({
      kind: kind('pay'),
      from: party,
      to: party,
      inside: fc.boolean(),
      asset,
      amount,
      next: tie('term'),
    }),
    fc.record({ kind: kind('if'), test, yes: tie('term'), no: tie('term') }),
    fc.record({ kind: kind('let'), name: of('', 'n'), value: amount, next: tie('term') }),
  ),
  wait: fc.record({
    kind: kind('when'),
    cases: fc.array(fc.record({ action, next: tie('term') }), { minLength: 1, maxLength: 3 }),
    timeout: mostly([172_800n], [0n, 157_680_000n, 157_680_001n, (1n << 64n) - 1n]),
    late: tie('term'),
  }),
}));

const contract = mostly(['C1', 'C2', 'C3'], ['C66', 'ZZZZZZ']);
const account = mostly([3, 4], [0, 5, 101, 4_294_967_294]);

/** Leaves the bytes alone, cuts them off, or replaces one. */
const damage = fc.tuple(
  mostly(['none'], ['cut', 'replace', 'replace']),
  fc.nat(),
  of('00', '01', '7f', 'ff'),
);

const opening = fc
  .tuple(
    contract,
    drawnTerm,
    damage,
    mostly(
      [[3, 4, 5, 1, 2]],
      [
        [0, 4, 3],
        [3, 3],
        [101, 9, 4],
      ],
    ),
  )
  .map(([code, term, [how, place, byte], accounts]): OperationRow => {
    const whole = termCodec.write(term);
    const at = 2 * (place % (whole.length / 2));
    const rest = how === 'cut' ? '' : `${byte}${whole.slice(at + 2)}`;
    const parties = accounts.slice(0, Math.max(partiesOf(term).length, 1));
    return {
      kind: 'contract',
      contract: code,
      parties,
      term: how === 'none' ? whole : whole.slice(0, at) + rest,
    };
  });

const input = fc
  .tuple(account, contract, of(1, 1, 2), mostly(deposits, [0n, maxUnits]))
  .map(([payer, code, paidIn, units]): OperationRow => {
    const [unit, decimals] = paidIn === 1 ? (['USD', 6] as const) : (['BTC', 8] as const);
    return {
      kind: 'input',
      account: payer,
      contract: code,
      asset: unit,
      amount: decimalText(units, decimals),
    };
  });

const extremeRow: fc.Arbitrary<OperationRow> = fc.oneof(
  { weight: 4, arbitrary: opening },
  { weight: 6, arbitrary: input },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: kind('decide'),
      account,
      contract,
      answer: of('accept', 'dispute', 'pay', 'refund'),
    }),
  },
  fc.record({ kind: kind('step'), contract }),
  fc.tuple(of('60000', '84000'), of('1s', '2s', '1d')).map(([spot, time]) => price(spot, time)),
  of(rows.check(3), rows.close(3)),
);

const rich = '30000000000000000000000';
const bitcoins = (to: number): OperationRow => ({
  kind: 'deposit',
  account: to,
  asset: 'BTC',
  amount: '100',
  id: `${to}`,
});
const lastRows = [
  price('60000', '36500d'),
  ...['C1', 'C2', 'C3'].map((code) => ({ kind: 'step', contract: code })),
];

it('every row about a contract is executed, or refused by a rule with its name', async () => {
  const pricer = createPricer();
  const results = new Set<string>();
  const numRuns = Number(process.env['RUNS'] ?? 130);
  const drawn = await fc.sample(fc.array(extremeRow, { minLength: 50, maxLength: 50 }), { seed: 1, numRuns });
  for (const [run, drawnRows] of drawn.entries()) {
    // In every second run, a party has sold options and can default.
    const game = judgedMarket({ 3: run % 2 === 0 ? rich : '115000', 4: rich, 5: '1' });
    game.ok(bitcoins(3), bitcoins(4), ...(run % 2 === 0 ? [] : [trade(4, 3, 10, 'C66', '2000')]));
    for (const row of [...drawnRows, ...lastRows]) {
      const result = game.send(row);
      expect(result, JSON.stringify(row)).toMatch(/^(OK|E_[A-Z_]+)$/);
      results.add(`${row.kind} ${result}`);
      if (result !== 'OK') continue;
      const state = marketState(game.market.state, game.market.execution.slot, pricer);
      expect(readContracts(state)).toHaveLength(game.market.idsOf('contract').length);
    }
  }
  const reached = ['contract OK', 'contract E_TERM', 'input OK', 'decide OK', 'step OK'];
  expect([...results]).toEqual(expect.arrayContaining(reached));
});
