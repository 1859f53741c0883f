/** Files that invite a wrong number of a market: each gives the right rows, or a refusal with the line. */
import { describe, expect, it } from 'vitest';
import { parseRows } from '../../../../test/support/ledger/rows.ts';

/** The values of one field, or the place of the refusal. */
function read(field: string, lines: readonly string[]): unknown {
  const rows = parseRows(lines.join('\n'));
  return rows.ok ? rows.value.map((row) => row[field]) : /^line \d+/.exec(rows.problem)?.[0];
}

describe('the numbers of a market', () => {
  const price = (field: string, prices: string, volatility: string) =>
    read(field, [
      'kind\treporters\tprices\tvolatility\trate\ttime',
      `price\t101 102 103\t${prices}\t${volatility}\t0\t0s`,
    ]);

  it.each([
    ['60.000 60.010 59.990', '0,6', ['60000 60010 59990']],
    ['60,000 60,010 59,990', '0.6', ['60000 60010 59990']],
    ['60000,5 60010,5 59990', '1', ['60000.5 60010.5 59990']],
    ['$60,000.5, $60,010, $59,990', '1', ['60000.5 60010 59990']],
    ['60 000; 60 010; 59 990', '1', ['60000 60010 59990']],
    ['60\u00a0000 60\u00a0010 59\u00a0990', '1', ['60000 60010 59990']],
    ['[60000,60010,59990]', '1', ['60000 60010 59990']],
    ['60.000 60.010 59.990', '1', 'line 2'],
    ['60 500 60 510 59 990', '1', 'line 2'],
    ['60 50; 1; 2', '1', 'line 2'],
  ])('prices of %s beside %s', (prices, volatility, expected) => {
    expect(price('prices', prices, volatility)).toEqual(expected);
  });

  it('a share may be in percent, and is no money', () => {
    expect(['60 %', '62,5%', '$1'].map((volatility) => price('volatility', '1 2 3', volatility))).toEqual([
      ['0.6'],
      ['0.625'],
      'line 2',
    ]);
  });

  it('a strike is in dollars, and 3M is not taken for minutes', () => {
    const series = (strike: string, expiry = '30d') =>
      read('strike', [
        'kind;series;type;style;strike;expiry',
        `series;C66;call;european;${strike};${expiry}`,
      ]);
    expect(series('$66,000.00')).toEqual(['66000.00']);
    expect([series('66.000'), series('1 BTC'), series('5%'), series('1', '3M')]).toEqual(
      Array(4).fill('line 2'),
    );
  });

  it('a quantity follows the decimal mark of the file', () => {
    const trade = (quantity: string, premium: string) =>
      read('quantity', ['kind;buyer;seller;series;quantity;premium', `trade;1;2;C66;${quantity};${premium}`]);
    expect([trade('1.000', '2,50'), trade('1,000', '2.50'), trade('1 000', '2')]).toEqual(
      Array(3).fill([1000]),
    );
    expect([trade('1.000', '2'), trade('1,5', '2')]).toEqual(['line 2', 'line 2']);
  });

  it('a list in JSON has its own items', () => {
    const row = { kind: 'price', reporters: [101, 102, 103], volatility: '0,6', rate: 0, time: '0s' };
    const text = JSON.stringify([{ ...row, prices: [100.125, '60 000,5', '7'] }]);
    expect(read('prices', [text])).toEqual(['100.125 60000.5 7']);
  });
});
