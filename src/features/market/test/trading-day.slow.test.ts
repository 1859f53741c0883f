/** The built-in trading day: what it asks for, and what the ledger answers. */
import { expect, it } from 'vitest';
import { knownForTests, leastScenario } from '../../../../test/support/known.ts';
import { good } from '../../../../test/support/pages.ts';
import { fillNames } from '../../../core/scenario/rows/rows.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { createEngine } from '../../../engine/engine.ts';
import { builtinTradingDay } from '../scenarios/builtin-trading-day.ts';
import { checkConservation, clearingOf } from './support/clearing.ts';

const accounts = [0, 1001, 1002, 1003, 1004, 1005, 1006, 1007, 1008];

/** Executes the rows of some days. Returns the market, and the refusals as "row kind code". */
function played(days: number) {
  const market = clearingOf({}, accounts);
  const rows = fillNames(builtinTradingDay(200 * days), knownForTests.application);
  const results = rows.map((row, index) => `${index + 1} ${row.kind} ${market.send(row)}`);
  return { market, rows, refusals: results.filter((result) => !result.endsWith(' OK')) };
}

it('has 200 valid rows', () => {
  const rows = builtinTradingDay();
  expect(rows).toHaveLength(200);
  const scenario = { ...leastScenario, workload: { commands: rows } };
  expect(validateScenario(scenario, knownForTests)).toMatchObject({ ok: true });
});

it('is refused only what it should be: margin taken out, a member who leaves, a second payment', () => {
  const { market, refusals } = played(1);
  expect(refusals).toEqual(['80 withdraw E_MARGIN', '130 fund E_RESTRICTED', '160 settle E_NOT_HOLDER']);
  expect(checkConservation(market.state)).toBeNull();
});

it('leaves the guarantee fund as the worked example does, and nobody with a position', () => {
  const { market } = played(1);
  expect([1001, 1002, 1003].map((account) => market.record('guarantee fund', account)[0])).toEqual([
    '19,340.958287',
    '12,893.972192',
    '32,234.930479',
  ]);
  expect(accounts.map((account) => market.record('portfolio', account))).toEqual(accounts.map(() => []));
});

it('can be repeated', () => {
  expect(played(3).refusals).toHaveLength(9);
  expect(builtinTradingDay(600).slice(0, 200)).toEqual(builtinTradingDay());
});

it.each(['trading-day', 'ledger-two-browsers'])(
  'no correction of the first edition concerns %s',
  async (scenario) => {
    const value = { version: 1, session: { scenario, commands: [] } };
    const moved = good(await createEngine().open({ kind: 'json', value }, 'inline', 50));
    expect(moved.corrected).toBeUndefined();
  },
);
