/** Settlement at expiry: everybody pays before anybody is paid, and each position counts once. */
import { describe, expect, it } from 'vitest';
import { type Clearing, checkConservation, floorOf, price, rows, trade } from '../support/clearing.ts';

/** Account 1 holds 10 calls at 66,000 USD that accounts 4 and 5 sold, 5 each. */
function expired(spot = '70000'): Clearing {
  const market = floorOf({ 0: '10000', 1: '30000', 4: '300000', 5: '300000' });
  market.send(trade(1, 4, 5));
  market.send(trade(1, 5, 5));
  market.send(price(spot, '30d'));
  return market;
}

describe('settlement', () => {
  it('pays the winner when all others have paid, and once', () => {
    const market = expired();
    expect(market.send(rows.settle(1))).toBe('OK');
    expect(market.send(rows.settle(1))).toBe('E_NOT_DUE');
    expect(market.send(rows.settle(4))).toBe('OK');
    expect(market.record('expiry', '30d')).toEqual(['70,000.00', '5', '20,000.00', '40,000.00']);
    expect(market.send(rows.settle(4))).toBe('E_NOT_HOLDER');
    expect(market.send(rows.settle(5))).toBe('OK');
    expect(market.send(rows.settle(1))).toBe('OK');
    expect(market.record('account', 1)[0]).toBe('49,661.26074');
    expect(market.send(rows.settle(1))).toBe('E_NOT_HOLDER');
    expect(checkConservation(market.state)).toBeNull();
  });

  it('uses the first price at or after expiry, not a later one', () => {
    const market = expired();
    market.send(price('90000', '31d'));
    market.send(rows.settle(4));
    expect(market.record('expiry', '30d')[2]).toBe('20,000.00');
  });

  it('pays nobody for options that ended worthless', () => {
    const market = expired('66000');
    expect([4, 5, 1].map((account) => market.send(rows.settle(account)))).toEqual(['OK', 'OK', 'OK']);
    expect(market.record('account', 4)[0]).toBe('310,169.36963');
  });

  it('adds up all options that expire together, so that a spread needs only its difference', () => {
    const market = floorOf({ 1: '300000', 2: '30000' });
    // Account 2 sells calls at 66,000 USD and buys as many at 72,000 USD.
    market.send(trade(2, 1, 10, 'C72', '875.204916'));
    expect(market.send(trade(1, 2, 10))).toBe('OK');
    market.send(price('80000', '29d'));
    market.send(price('100000', '30d'));
    // It owes 340,000 USD for one series and is owed 280,000 USD for the other.
    market.send({ kind: 'deposit', account: 2, asset: 'USD', amount: '30000', id: 'more' });
    expect(market.send(rows.settle(2))).toBe('OK');
    expect(market.record('account', 2)[0]).toBe('11,586.6901');
  });

  it('waits for the price, and needs a series and a position', () => {
    const market = floorOf({ 1: '30000', 4: '300000' });
    market.send(trade(1, 4, 5));
    expect(market.send(rows.settle(1))).toBe('E_PHASE');
    expect(market.send(rows.settle(1, 'C99'))).toBe('E_SERIES');
    market.send(price('70000', '30d'));
    expect(market.send(rows.settle(2))).toBe('E_NOT_HOLDER');
  });

  it('sells the positions of who cannot pay, and the buyer settles them', () => {
    const market = floorOf({ 0: '50000', 1: '300000', 4: '81194.587678' });
    market.send(trade(1, 4, 10));
    market.send(price('80000', '30d'));
    expect(market.send(rows.settle(4))).toBe('OK');
    expect(market.record('estate', 4).slice(0, 2)).toEqual(['101,533.326938', '-10 C66']);
    market.wait(3);
    expect(market.send(rows.close(4))).toBe('OK');
    // 140,000 USD are owed, and the clearing house adds 38,466.67 USD.
    expect([0, 1, 1].map((account) => market.send(rows.settle(account)))).toEqual([
      'OK',
      'OK',
      'E_NOT_HOLDER',
    ]);
    expect(market.record('account', 0)[0]).toBe('11,533.326938');
    expect(checkConservation(market.state)).toBeNull();
  });

  it('pays all winners less, in proportion, when even the clearing house cannot pay', () => {
    const market = floorOf({ 1: '300000', 2: '300000', 4: '81194.587678' });
    market.send(trade(1, 4, 7));
    market.send(trade(2, 4, 3));
    market.send(price('80000', '30d'));
    market.send(rows.settle(4));
    market.wait(3);
    market.send(rows.close(4));
    const before = [1, 2].map((account) => market.record('account', account)[0]);
    for (const account of [0, 1, 2, 1]) market.send(rows.settle(account));
    expect(before).toEqual(['285,762.882518', '293,898.378222']);
    // 101,533.326938 USD of 140,000 USD, seven parts of ten and three.
    expect([1, 2].map((account) => market.record('account', account)[0])).toEqual([
      '356,836.211375',
      '324,358.376303',
    ]);
    expect(checkConservation(market.state)).toBeNull();
  });
});
