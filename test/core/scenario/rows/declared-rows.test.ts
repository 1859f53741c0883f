/** Rows, their schema and their columns follow from the operations of an application, whatever they are. */
import { describe, expect, it } from 'vitest';
import { declaration } from '../../../../src/assembly/ledger-modules.ts';
import type { Declaration, Operation } from '../../../../src/core/kernel/operation.ts';
import { payments } from '../../../../src/core/ledger/payments.ts';
import { scenarioJsonSchema } from '../../../../src/core/scenario/json-schema.ts';
import { parseRows } from '../../../../src/core/scenario/rows/rows.ts';
import { validateScenario } from '../../../../src/core/scenario/validate.ts';
import { knownForTests, leastScenario } from '../../../support/known.ts';
import { payout, trade } from '../../../support/ledger/more-operations.ts';

const text = { label: '', says: 'A field.' };
/** Several keys sign a price with 18 decimals and a change that can be negative. */
const price: Operation = {
  name: 'price',
  says: 'Oracles report a price.',
  sentence: '{price}',
  signedBy: ['oracles'],
  fields: [
    { ...text, name: 'oracles', kind: 'accounts' },
    { ...text, name: 'price', kind: 'amount', of: 18 },
    { ...text, name: 'change', kind: 'amount', of: 'EUR', signed: true },
  ],
};
const application: Declaration = {
  assets: [...declaration.assets, { name: 'EUR', decimals: 2, signs: ['€'] }],
  operations: [...payments.map(({ declared }) => declared), payout.declared, trade.declared, price],
  damage: [],
};

const rows = [
  { kind: 'transfer', account: 1, to: 2, asset: 'EUR', amount: '1.25' },
  { kind: 'payout', account: 1, asset: 'EUR', amount: '5', iban: 'DE 12' },
  { kind: 'trade', buyer: 1004, seller: 1001, series: 'C66', quantity: 10, premium: '2033.87' },
  { kind: 'price', oracles: [7, 8, 9], price: '60000.000000000000000001', change: '-3.50' },
];

describe('a file', () => {
  it('has the columns of every operation, under each of their names', () => {
    const csv = [
      'kind,account,to,asset,amount,Bank account,series,quantity,premium,oracles,price,change',
      'transfer,1,2,EUR,€1.25,,,,,,,',
      'payout,1,,eur,5,DE 12,,,,,,',
      'trade,1004,1001,,,,c66,10,"$2,033.87",,,',
      'price,,,,,,,,,7 8 9,60000.000000000000000001,-3.50',
    ];
    expect(parseRows(csv.join('\n'), application)).toEqual({ ok: true, value: rows });
    expect(parseRows(JSON.stringify(rows), application)).toEqual({ ok: true, value: rows });
  });

  it.each([
    ['trade,1,2,C99,1,1,', 'line 2, column 4 (series)'],
    ['trade,1,2,C66,1001,1,', 'line 2, column 5 (quantity)'],
    ['trade,1,2,C66,1,€1,', 'line 2, column 6 (premium)'],
    ['trade,1,2,C66,1,0.0000001,', 'line 2, column 6 (premium)'],
    ['trade,1,2,C66,1,1,USD', 'line 2, column 7 (asset)'],
    ['trade,1,,C66,1,1,', 'line 2, column 3 (seller)'],
  ])('refuses %s at its place', (line, place) => {
    const parsed = parseRows(`kind,account,to,series,quantity,premium,asset,amount\n${line},`, application);
    expect(parsed.ok ? '' : parsed.problem.split(': expected')[0]).toBe(place);
  });
});

it('a scenario may hold such rows, and its JSON Schema names them', () => {
  const known = { ...knownForTests, application };
  const scenario = { ...leastScenario, workload: { commands: rows } };
  expect(validateScenario(scenario, known)).toMatchObject({
    ok: true,
    value: { workload: { commands: rows } },
  });
  expect(validateScenario(scenario, knownForTests)).toMatchObject({ ok: false });
  expect(JSON.stringify(scenarioJsonSchema(known))).toContain('"enum":["C66","P54"]');
});
