/**
 * Traders who cannot pay: margin checks, the auction of their positions and the waterfall. The numbers are
 * those of the worked examples in src/features/market/test/vectors/margin.json.
 */
import { describe, expect, it } from 'vitest';
import { type Clearing, checkConservation, floorOf, price, rows, trade } from '../support/clearing.ts';
import { margin } from '../support/vectors.ts';

const { default_example: example, account_A_timeline: timeline } = margin();

/** The default of the vectors: account 1004 has sold 10 C66 and paid into the fund, then the price jumps. */
function gap(capital = '10000'): Clearing {
  const market = floorOf({
    0: capital,
    1001: '500000',
    1002: '400000',
    1003: '300000',
    1004: '96194.587678',
  });
  for (const [account, amount] of Object.entries(example.guarantee_fund_micro))
    market.send(rows.fund(Number(account), String(BigInt(amount) / 1_000_000n)));
  expect(market.send(trade(1001, 1004, 10))).toBe('OK');
  expect(market.send(price('78000', '1d', '0.85'))).toBe('OK');
  return market;
}

const demand = '162063.46598';

describe('a margin check', () => {
  it('walks through the statuses of the vectors', () => {
    const market = floorOf({ 2: '9000000', 4: '77586.69001' });
    market.send(trade(4, 2, 10, 'C72', '875.204916'));
    expect(market.send(trade(2, 4, 10))).toBe('OK');
    expect(market.send(trade(2, 4, 5, 'P54', '1549.57835'))).toBe('OK');
    // Leaves the cash of the vectors.
    const spare = Number(market.record('account', 4)[0]?.replaceAll(',', '')) - 60_000;
    expect(market.send(rows.withdraw(4, spare.toFixed(6)))).toBe('OK');
    const seen = timeline.steps.slice(1).map(({ spot, sigma, seconds_to_expiry: seconds }) => {
      market.send(price(spot, `${2_592_000 - seconds}s`, sigma));
      market.send(rows.check(4));
      return market.record('account', 4).at(-1);
    });
    expect(seen.map((status) => status?.split(' ')[0])).toEqual([
      'normal',
      'normal',
      'called',
      'called',
      'liquidated',
    ]);
  });

  it('is refused for the operator, for nobody, during an auction and at an old price', () => {
    const market = gap();
    expect(market.send(rows.check(0))).toBe('E_ACCOUNT');
    expect(market.send(rows.check(9))).toBe('E_ACCOUNT');
    expect(market.send(rows.check(1004))).toBe('OK');
    expect(market.send(rows.check(1004))).toBe('E_PHASE');
    market.wait(20);
    expect(market.send(rows.check(1001))).toBe('E_STALE');
    expect(market.send(rows.check(1002))).toBe('OK');
  });
});

describe('a default', () => {
  it('is paid by the defaulter, the clearing house and the survivors, as in the vectors', () => {
    const market = gap();
    market.send(rows.check(1004));
    expect(market.record('account', 1004)[0]).toBe('0.00');
    expect(market.send(rows.bid(1002, 1004, demand))).toBe('OK');
    market.wait(2);
    expect(market.send(rows.close(1004))).toBe('OK');
    const shares = example.waterfall[2]?.[2] ?? {};
    expect(Object.keys(shares)).toHaveLength(3);
    for (const [account, share] of Object.entries(shares)) {
      const left = BigInt(example.guarantee_fund_micro[account] ?? 0) - BigInt(share);
      const shown = market.record('guarantee fund', account)[0]?.replaceAll(/[,.]/g, '');
      expect(BigInt(shown ?? 0)).toBe(left);
    }
    expect(market.record('guarantee fund', 1004)).toEqual([]);
    expect(market.record('account', 0)[0]).toBe('0.00');
    expect(market.record('account', 1004)).toEqual(['0.00', '0.00', '2', 'normal']);
    expect(market.record('portfolio', 1002)[0]).toBe('-10 C66');
    expect(checkConservation(market.state)).toBeNull();
  });

  it('goes to the clearing house at the price of the positions if nobody bids', () => {
    const market = gap();
    market.send(rows.check(1004));
    market.wait(3);
    expect(market.send(rows.close(1004))).toBe('OK');
    expect(market.record('portfolio', 0)[0]).toBe('-10 C66');
    // 146,463.47 USD, of which it paid 10,000 USD itself.
    expect(market.record('account', 0)[0]).toBe('146,463.46598');
    expect(checkConservation(market.state)).toBeNull();
  });

  it('does not pay a bidder whom the waterfall cannot pay', () => {
    const market = floorOf({ 0: '50000', 1001: '500000', 1002: '400000', 1004: '81194.587678' });
    market.send(trade(1001, 1004, 10));
    market.send(price('78000', '1d', '0.85'));
    market.send(rows.check(1004));
    expect(market.send(rows.bid(1002, 1004, demand))).toBe('OK');
    market.wait(2);
    market.send(rows.close(1004));
    expect(market.record('portfolio', 1002)).toEqual([]);
    expect(market.record('portfolio', 0)[0]).toBe('-10 C66');
  });

  it('returns what is left after the penalty', () => {
    const market = floorOf({ 0: '10000', 2: '900000', 4: '81194.587678' });
    market.send(trade(2, 4, 10));
    market.send(price('69000', '1d'));
    market.send(rows.check(4));
    expect(market.record('account', 4).at(-1)).toBe('liquidated');
    market.send(rows.bid(2, 4, '80000'));
    market.wait(2);
    expect(market.send(rows.close(4))).toBe('OK');
    const [penalty = ''] = market.record('guarantee fund', 0);
    const [returned = ''] = market.record('account', 4);
    const sum = [penalty, returned].map((text) => BigInt(text.replace(/[,.]/g, ''))).reduce((a, b) => a + b);
    expect(sum).toBe(101_533_326_938n - 80_000_000_000n);
  });
});

describe('a bid', () => {
  it('must be the best one of an open auction', () => {
    const market = gap();
    expect(market.send(rows.bid(1002, 1004, demand))).toBe('E_BID');
    market.send(rows.check(1004));
    expect(market.send(rows.bid(1002, 1004, '170000'))).toBe('OK');
    // At the same demand, the lower account wins.
    expect(market.send(rows.bid(1003, 1004, '170000'))).toBe('E_BID');
    expect(market.send(rows.bid(1001, 1004, '170000'))).toBe('OK');
    expect(market.send(rows.bid(1002, 1004, '160000'))).toBe('E_BID');
  });

  it('must come from another account that can bear the positions', () => {
    const market = gap();
    market.send(rows.check(1004));
    expect(market.send(rows.bid(1004, 1004, demand))).toBe('E_ACCOUNT');
    expect(market.send(rows.bid(1003, 1004, '-250000.5'))).toBe('E_BALANCE');
    expect(market.last.missing).toBe('0.50 USD');
    expect(market.send(rows.bid(1003, 1004, '-200000'))).toBe('E_MARGIN');
  });
});

describe('the end of an auction', () => {
  it('is due after three ticks, once, and needs a price', () => {
    const market = gap();
    expect(market.send(rows.close(1004))).toBe('E_NOT_DUE');
    market.send(rows.check(1004));
    market.wait(2);
    expect(market.send(rows.close(1004))).toBe('E_NOT_DUE');
    market.wait(20);
    expect(market.send(rows.close(1004))).toBe('E_STALE');
    market.send(price('78000', '2d'));
    expect(market.send(rows.close(1004))).toBe('OK');
    expect(market.send(rows.close(1004))).toBe('E_NOT_DUE');
  });
});

describe('the guarantee fund', () => {
  it('gives a contribution back to who has no positions, unless an auction is open', () => {
    const market = gap();
    expect(market.send(rows.fund(1003, '-50000.25'))).toBe('E_BALANCE');
    expect(market.last.missing).toBe('0.25 USD');
    expect(market.send(rows.fund(1003, '-10000'))).toBe('OK');
    expect(market.record('account', 1003)[0]).toBe('260,000.00');
    expect(market.send(rows.fund(1001, '-1'))).toBe('E_RESTRICTED');
    market.send(rows.check(1004));
    expect(market.send(rows.fund(1003, '-1'))).toBe('E_RESTRICTED');
  });

  it('takes what an account has, and not nothing', () => {
    const market = floorOf({ 1: '100' });
    expect(market.send(rows.fund(1, '0'))).toBe('E_AMOUNT');
    expect(market.send(rows.fund(1, '101'))).toBe('E_BALANCE');
    expect(market.send(rows.fund(1, '100'))).toBe('OK');
  });

  it('has at most 64 members', () => {
    const usd = Object.fromEntries(Array.from({ length: 65 }, (_, account) => [account + 1, '1']));
    const market = floorOf(usd);
    const results = Object.keys(usd).map((account) => market.send(rows.fund(Number(account), '1')));
    expect(results.slice(63)).toEqual(['OK', 'E_TERM']);
  });
});
