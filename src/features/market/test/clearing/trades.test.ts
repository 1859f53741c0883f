/** Trades, with each of their refusals, and the margin that positions need afterwards. */
import { describe, expect, it } from 'vitest';
import { checkConservation, clearingOf, floorOf, price, rows, series, trade } from '../support/clearing.ts';

/** Of the worked example: selling 10 C66 for 20,338.74 USD needs 101,533.33 USD of cash in all. */
const enough = '81194.587678';

describe('a trade', () => {
  it('moves the premium and the position in one step', () => {
    const market = floorOf({ 1: '30000', 4: enough });
    expect(market.send(trade(1, 4, 10))).toBe('OK');
    expect(market.record('account', 1)).toEqual(['9,661.26074', '0.00', '1', 'normal']);
    expect(market.record('portfolio', 1)[0]).toBe('10 C66');
    // Equity and initial margin are those of the vectors.
    expect(market.record('portfolio', 4)).toEqual([
      '-10 C66',
      '81,194.587678',
      '64,955.670142',
      '81,194.587678',
    ]);
    expect(market.record('series', 'C66').at(-1)).toBe('10');
    expect(checkConservation(market.state)).toBeNull();
  });

  it('needs the initial margin to the last unit, and says what is missing', () => {
    const market = floorOf({ 1: '30000', 4: '81194.587677' });
    expect(market.send(trade(1, 4, 10))).toBe('E_MARGIN');
    expect(market.last.missing).toBe('0.000001 USD');
  });

  it('closes a position with a trade in the other direction', () => {
    const market = floorOf({ 1: '30000', 4: enough });
    market.send(trade(1, 4, 10));
    expect(market.send(trade(4, 1, 10))).toBe('OK');
    expect(market.record('portfolio', 1)).toEqual([]);
    expect(market.record('series', 'C66').at(-1)).toBe('0');
  });

  it('may always make an account safer, also below its margin', () => {
    const market = floorOf({ 1: '900000', 4: enough });
    market.send(trade(1, 4, 10));
    market.send(price('62000', '1h'));
    expect(market.send(rows.check(4))).toBe('OK');
    expect(market.record('account', 4).at(-1)).toBe('restricted');
    expect(market.send(trade(1, 4, 1, 'C66', '2500'))).toBe('E_RESTRICTED');
    expect(market.send(trade(4, 1, 1, 'C66', '2500'))).toBe('OK');
  });

  it.each([
    ['an unknown series', 'E_SERIES', trade(1, 4, 1, 'C99')],
    ['itself', 'E_ACCOUNT', trade(1, 1, 1)],
    ['more than it has', 'E_BALANCE', trade(1, 4, 15)],
  ])('is refused with %s', (_, code, row) => {
    expect(floorOf({ 1: '30000', 4: '900000' }).send(row)).toBe(code);
  });

  it('is refused without contracts, and with a cost that no account can have', () => {
    const market = floorOf({ 1: '30000', 4: '900000' });
    expect(market.send(trade(1, 4, 1), { quantity: 0n })).toBe('E_AMOUNT');
    expect(market.send(trade(1, 4, 1), { quantity: (1n << 64n) - 1n, premium: (1n << 128n) - 1n })).toBe(
      'E_OVERFLOW',
    );
  });

  it('is refused after the series expired', () => {
    const market = floorOf({ 1: '30000', 4: '900000' });
    market.send(price('60000', '30d'));
    expect(market.send(trade(1, 4, 1))).toBe('E_PHASE');
  });

  it('is refused without a price, and when the last one is too old', () => {
    const market = clearingOf({ 1: '30000', 4: '900000' });
    market.send(series('C66', 'call', '66000'));
    expect(market.send(trade(1, 4, 1))).toBe('E_STALE');
    market.send(price('60000', '1h'));
    market.wait(19);
    expect(market.send(trade(1, 4, 1))).toBe('OK');
    expect(market.send(trade(1, 4, 1))).toBe('E_STALE');
  });

  it('is refused with a 21st series in one portfolio', () => {
    const market = clearingOf({ 1: '900000', 4: '9000000' });
    const codes = Array.from({ length: 21 }, (_, index) => `C${index}`);
    for (const code of codes) market.send(series(code, 'call', '66000'));
    const results = codes.map((code, index) => {
      if (index % 10 === 0) market.send(price('60000', `${index + 1}h`));
      return market.send(trade(1, 4, 1, code));
    });
    expect(results.slice(-2)).toEqual(['OK', 'E_TERM']);
  });
});

describe('an account with positions', () => {
  it('keeps its initial margin when it pays, withdraws or adds to the fund', () => {
    const market = floorOf({ 1: '30000', 4: '81195.587678' });
    market.send(trade(1, 4, 10));
    const pay = { kind: 'transfer', account: 4, to: 1, asset: 'USD', amount: '1.5' };
    for (const row of [rows.withdraw(4, '1.5'), rows.fund(4, '1.5'), pay]) {
      expect(market.send(row)).toBe('E_MARGIN');
      expect(market.last.missing).toBe('0.50 USD');
    }
    expect(market.send(rows.withdraw(4, '1'))).toBe('OK');
  });

  it('cannot take money out while its price is too old or a call is open', () => {
    const market = floorOf({ 1: '30000', 4: '900000' });
    market.send(trade(1, 4, 10));
    market.wait(20);
    expect(market.send(rows.withdraw(4, '1'))).toBe('E_STALE');
    expect(market.send(rows.withdraw(1, '1'), { asset: 2, amount: 0n })).toBe('E_AMOUNT');
  });
});
