/** The numbers of the market as files: one value a cell, with the unit in the name of its column. */
import { expect, it } from 'vitest';
import { createPricer } from '../../model/margin/pricer.ts';
import { readMarket } from '../../service/read-market.ts';
import { marketState } from '../../service/state.ts';
import { shownStatus } from '../../ui/panel/accounts-table.tsx';
import { accountsCsv, optionsCsv, scenariosCsv } from '../../ui/panel/tables.ts';
import { floorOf, trade } from '../support/clearing.ts';

const ledger = floorOf({ 1001: '500000', 1004: '96194.587678' });
ledger.send(trade(1001, 1004, 10));
const market = readMarket(marketState(ledger.state, 5, createPricer()), null);

it('lists accounts', () => {
  expect(accountsCsv(market.accounts).rows.at(-1)).toEqual([
    1004,
    '116533.326938',
    '96194.587678',
    '64955.670142',
    '81194.587678',
    'normal',
    '-10 C66',
  ]);
});

it('does not call an account normal that lacks its margin', () => {
  const seller = market.accounts.at(-1) ?? expect.unreachable();
  const poor = { ...seller, equity: seller.maintenance - 1n };
  const shown = [seller, poor, { ...poor, status: 'called' } as const].map(shownStatus);
  expect(shown).toEqual(['normal', 'unchecked', 'called']);
});

it('lists options', () => {
  expect(optionsCsv(market.series).rows[1]).toEqual([
    'C66',
    'call',
    '66000.000000',
    2_592_000,
    '2033.873926',
    '10',
  ]);
});

it('lists the scenarios of a margin', () => {
  const { columns, rows } = scenariosCsv(market.risk ?? { outcomes: [] });
  expect(rows[14]).toEqual([45, 0, '194867.010426', 3, '98672.422748']);
  expect(rows.every((row) => row.length === columns.length)).toBe(true);
});
