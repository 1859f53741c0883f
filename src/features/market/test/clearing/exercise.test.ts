/** American options before they expire: who is assigned, and each refusal. */
import { describe, expect, it } from 'vitest';
import { type Clearing, checkConservation, floorOf, price, rows, trade } from '../support/clearing.ts';

/** Account 1 holds 5 calls at 60,000 USD that accounts 2 and 3 sold, 3 and then 2. */
function holding(usd: Readonly<Record<number, string>> = {}): Clearing {
  const market = floorOf({ 1: '100000', 2: '200000', 3: '200000', ...usd });
  const terms = { series: 'A60', type: 'call', style: 'american', strike: '60000', expiry: '30d' };
  market.send({ kind: 'series', ...terms });
  market.send(trade(1, 2, 3, 'A60', '4000'));
  market.send(trade(1, 3, 2, 'A60', '4000'));
  market.send(price('61000', '1h'));
  return market;
}

describe('exercise', () => {
  it('is paid by those who sold first', () => {
    const market = holding();
    expect(market.send(rows.exercise(1, 4))).toBe('OK');
    expect([2, 3].map((account) => market.record('portfolio', account)[0])).toEqual([undefined, '-1 A60']);
    expect(market.record('account', 1)[0]).toBe('84,000.00');
    expect(market.record('account', 2)[0]).toBe('209,000.00');
    expect(market.send(rows.exercise(1, 1))).toBe('OK');
    expect(market.record('series', 'A60').at(-1)).toBe('0');
    expect(checkConservation(market.state)).toBeNull();
  });

  it('passes over who has bought back', () => {
    const market = holding();
    market.send(trade(2, 1, 2, 'A60', '4000'));
    expect(market.send(rows.exercise(1, 3))).toBe('OK');
    expect([2, 3].map((account) => market.record('portfolio', account))).toEqual([[], []]);
  });

  it.each([
    ['an unknown series', 'E_SERIES', rows.exercise(1, 1, 'C99')],
    ['a European option', 'E_PHASE', rows.exercise(1, 1, 'C66')],
    ['more than it holds', 'E_NOT_HOLDER', rows.exercise(1, 6)],
    ['what it sold', 'E_NOT_HOLDER', rows.exercise(2, 1)],
  ])('is refused for %s', (_, code, row) => {
    expect(holding().send(row)).toBe(code);
  });

  it('is refused for nothing, for options that pay nothing, and at an old price', () => {
    const market = holding();
    expect(market.send(rows.exercise(1, 1), { quantity: 0n })).toBe('E_AMOUNT');
    market.send(price('60000', '2h'));
    expect(market.send(rows.exercise(1, 1))).toBe('E_NOT_DUE');
    market.wait(20);
    expect(market.send(rows.exercise(1, 1))).toBe('E_STALE');
  });

  it('is refused if it would leave sold options without their hedge', () => {
    const market = holding({ 5: '900000' });
    expect(market.send(trade(5, 1, 5, 'C66', '2000'))).toBe('OK');
    market.send(rows.withdraw(1, '70000'));
    expect(market.send(rows.exercise(1, 5))).toBe('E_MARGIN');
  });
});
