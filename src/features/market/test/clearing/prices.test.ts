/** Series and rounds of the oracles, with each of their refusals. */
import { describe, expect, it } from 'vitest';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import { clearingOf, price, series } from '../support/clearing.ts';

/** The results of rows that are sent one after the other. */
function resultsOf(...rows: readonly OperationRow[]): readonly string[] {
  const { send } = clearingOf({ 1: '100' });
  return rows.map((row) => send(row));
}

const c66 = series('C66', 'call', '66000');

describe('a new series', () => {
  it('needs a code that is free, also after another series', () => {
    expect(resultsOf(c66, series('P54', 'put', '54000'), c66)).toEqual(['OK', 'OK', 'E_SERIES']);
  });

  it('must expire after the last price', () => {
    expect(resultsOf(price('60000', '30d'), c66)).toEqual(['OK', 'E_PHASE']);
    expect(resultsOf(price('60000', '29d 23h'), c66)).toEqual(['OK', 'OK']);
  });

  it.each([
    ['a strike above the prices', series('C1', 'call', '1000000.01')],
    ['more than five years', series('C1', 'call', '66000', '1826d')],
  ])('is refused for %s', (_, row) => {
    expect(resultsOf(row)).toEqual(['E_TERM']);
  });

  it('may add the 32nd time of expiry and not the 33rd', () => {
    const rows = Array.from({ length: 33 }, (_, day) => series(`C${day}`, 'call', '66000', `${day + 1}d`));
    const results = resultsOf(...rows, series('D1', 'call', '66000', '1d'));
    expect(results.slice(30)).toEqual(['OK', 'OK', 'E_TERM', 'OK']);
  });
});

describe('a price', () => {
  const reported = (reporters: readonly number[], prices: string): OperationRow => ({
    ...price('1', '1h'),
    reporters,
    prices,
  });

  it('is the one in the middle, so that one liar cannot move it', () => {
    const market = clearingOf({ 1: '100' });
    expect(market.send(reported([101, 102, 103, 104], '60000 999999 60010 59990'))).toBe('OK');
    // 40 % above 60,000 but not above 59,990.
    expect(market.send(price('84000.01', '2h'))).toBe('E_ORACLE_BAND');
    expect(market.send(price('84000', '2h'))).toBe('OK');
  });

  it.each([
    ['two oracles', [101, 102], '60000 60000'],
    ['an account that is no oracle', [101, 102, 1], '60000 60000 60000'],
    ['one oracle twice', [101, 102, 102], '60000 60000 60000'],
    ['more oracles than prices', [101, 102, 103], '60000 60000'],
  ])('needs three oracles, each with a price: not %s', (_, reporters, prices) => {
    expect(resultsOf(reported(reporters, prices))).toEqual(['E_ORACLE_QUORUM']);
  });

  it('must be later than the last one', () => {
    const [first, same, later] = [price('60000', '0s'), price('60001', '0s'), price('60001', '1s')];
    expect(resultsOf(first, same, later)).toEqual(['OK', 'E_ORACLE_ROUND', 'OK']);
  });

  it('needs a volatility between 1 % and 1000 %', () => {
    expect(resultsOf(price('60000', '1h', '0.009'), price('60000', '1h', '0.01'))).toEqual(['E_TERM', 'OK']);
  });

  it('may fall by 40 % at once, and further in a second round', () => {
    const rows = [price('60000', '1h'), price('35999.99', '2h'), price('36000', '2h'), price('21600', '3h')];
    expect(resultsOf(...rows)).toEqual(['OK', 'E_ORACLE_BAND', 'OK', 'OK']);
  });
});
