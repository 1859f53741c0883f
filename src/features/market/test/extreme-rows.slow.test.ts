/**
 * Rows with the smallest and largest values that a file can have. The ledger executes each or refuses it by a
 * named rule. No verdict is violated, and the page can read every state.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { knownForTests, leastScenario } from '../../../../test/support/known.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { createPricer } from '../model/margin/pricer.ts';
import { readMarket } from '../service/read-market.ts';
import { marketState } from '../service/state.ts';
import { openDefaults } from '../service/whole-market.ts';
import { price, rows, trade } from './support/clearing.ts';
import { judgedMarket } from './support/judged.ts';

const of = fc.constantFrom;
/** 2^96 - 1 of the smallest unit, and 2^96 - 1 with 18 decimals. */
const [maxUsd, maxWad] = ['79228162514264337593543.950335', '79228162514.264337593543950335'];
const account = of(0, 1, 3, 3, 4, 4, 5, 101, 4_294_967_294);
const usd = of('0', '0.000001', '1', '9000', '100000', '30000000000000000000000', maxUsd);
const signed = fc.tuple(of('', '-'), usd).map((parts) => parts.join(''));
const wad = of('0', '0.000000000000000001', '0.000001', '36000', '60000', '84000', '1000000', maxWad);
const code = of('C66', 'NEAR', 'FAR', 'AM', 'X', 'ZZZZZZ');
const quantity = of(1, 10, 1_000_000);
const time = of('0s', '1s', '1d', '172799s', '2d', '3d', '30d', '1825d', '36500d');
const row = <T>(kind: string, fields: { [Name in keyof T]: fc.Arbitrary<T[Name]> }) =>
  fc.record<T>(fields).map((values) => ({ kind, ...values }) as OperationRow);

const extremeRow = fc
  .oneof(
    row('deposit', { account, asset: of('USD'), amount: usd, id: fc.nat().map(String) }),
    row('withdraw', { account, asset: of('USD', 'BTC'), amount: usd }),
    row('transfer', { account, to: account, asset: of('USD'), amount: usd }),
    row('series', {
      series: code,
      type: of('call', 'put'),
      style: of('european', 'american'),
      strike: wad,
      expiry: time,
    }),
    row('price', {
      reporters: of([101, 102, 103], [101, 102, 103], [101, 102, 103, 104], [101]),
      prices: wad.map((spot) => `${spot} ${spot} ${spot}`),
      volatility: of('0', '0.01', '0.6', '10', maxWad),
      rate: of('-0.5', '0', '0.5', `-${maxWad}`),
      time,
    }),
    ...[1, 2, 3].map(() =>
      row('trade', { buyer: account, seller: account, series: code, quantity, premium: usd }),
    ),
    row('exercise', { account, series: code, quantity }),
    row('settle', { series: code, account }),
    row('check', { account }),
    row('bid', { account, estate: of(3, 4), demand: signed }),
    row('close', { estate: of(0, 3, 4) }),
    row('terminate', { series: code, account }),
    row('collect', { account }),
    row('fund', { account, amount: signed }),
  )
  .filter(
    (candidate) =>
      validateScenario({ ...leastScenario, workload: { commands: [candidate] } }, knownForTests).ok,
  );

const rich = '30000000000000000000000';

type Opening = readonly [usd: Readonly<Record<number, string>>, rows: readonly OperationRow[]];

/**
 * Each begins where much can go wrong: with the largest amounts, with a debt, in an auction, and after it.
 */
const openings: readonly Opening[] = [
  [
    { 3: '9000000000', 4: rich, 5: rich },
    [trade(4, 3, 1_000_000, 'C66', '2000'), trade(4, 5, 1_000_000, 'AM', '0')],
  ],
  [
    { 3: '120000', 4: rich, 5: '500000' },
    [
      trade(3, 5, 10, 'FAR', '10000'),
      trade(4, 3, 10, 'AM', '10000'),
      rows.withdraw(3, '110000'),
      rows.exercise(4, 5, 'AM'),
    ],
  ],
  [{ 3: '115000', 4: rich, 5: '1' }, [trade(4, 3, 10, 'AM', '10100'), price('84000', '1s'), rows.check(3)]],
  [
    { 3: '115000', 4: '900000', 5: rich },
    [trade(4, 3, 10, 'AM', '10100'), price('69000', '1s'), ...[3, 4, 4, 4].map(rows.check), rows.close(3)],
  ],
];

it('every row is executed, or refused by a rule with its name', async () => {
  const markets = fc.tuple(of(...openings), fc.array(extremeRow, { minLength: 60, maxLength: 60 }));
  const pricer = createPricer();
  const numRuns = Number(process.env['RUNS'] ?? 12);
  for (const [[balances, opening], drawn] of await fc.sample(markets, { seed: 1, numRuns })) {
    const game = judgedMarket(balances);
    game.ok(...opening);
    for (const drawnRow of drawn) {
      const result = game.send(drawnRow);
      expect(result, JSON.stringify(drawnRow)).toMatch(/^(OK|E_[A-Z_]+)$/);
      if (result !== 'OK') continue;
      const state = marketState(game.market.state, game.market.execution.slot, pricer);
      expect(readMarket(state, null).quote).not.toBeNull();
      expect(openDefaults(state)).toHaveLength(game.market.idsOf('estate').length);
    }
  }
});
