/** Accounts that work together try to take the others' money, or to escape their own part of a loss. */
import { describe, expect, it } from 'vitest';
import { price, rows, trade } from '../support/clearing.ts';
import { type Judged, judgedMarket } from '../support/judged.ts';

/** Account 3 has 102,000 USD, and has sold ten calls to account 4. Then the price rises. */
function short(spot: string, share?: number): Judged {
  const game = judgedMarket({ 3: '82000', 4: '500000' }, share);
  game.ok(trade(4, 3, 10, 'C66', '2000'), price(spot, '1d'));
  return game;
}

const pay = (account: number, to: number, amount: string) => ({
  ...rows.withdraw(account, amount),
  kind: 'transfer',
  to,
});

describe('the reserve of an auction', () => {
  it('is what a solvent estate has, so nobody else pays', () => {
    const game = short('69000');
    game.ok(rows.check(3));
    expect(game.send(rows.bid(4, 3, '420000'))).toBe('E_RESERVE');
    expect(game.send(rows.bid(4, 3, '102000.000001'))).toBe('E_RESERVE');
    game.ok(rows.bid(4, 3, '102000'));
    game.close(3);
    expect([game.cash(4), game.cash(0), game.share(1), game.share(2)]).toEqual([
      582_000, 10_000, 100_000, 100_000,
    ]);
  });

  it('at most doubles what an insolvent estate lacks', () => {
    // The calls cost 150,049 USD.
    const game = short('80000');
    game.ok(rows.check(3));
    expect(game.send(rows.bid(4, 3, '198200'))).toBe('E_RESERVE');
    game.ok(rows.bid(4, 3, '198000'));
  });

  it('is at most the price and the margin', () => {
    const game = short('84000');
    game.ok(price('110000', '2d'), rows.check(3));
    // The calls cost 442,563 USD, and their margin is 165,000 USD.
    expect(game.send(rows.bid(4, 3, '610000'))).toBe('E_RESERVE');
    game.ok(rows.bid(4, 3, '600000'));
  });

  it('counts again when the auction ends', () => {
    const game = short('80000');
    game.ok(rows.check(3), rows.bid(4, 3, '190000'), price('69000', '2d'));
    game.close(3);
    expect([game.market.record('portfolio', 0)[0], game.share(1)]).toEqual(['-10 C66', 100_000]);
  });
});

describe('a trade below the margin', () => {
  it('may not make the account insolvent, or take more than its part of the equity', () => {
    const game = short('71000');
    // The calls are worth 7,706 USD.
    expect(game.send(trade(3, 4, 6, 'C66', '16900'))).toBe('E_MARGIN');
    expect(game.send(trade(3, 4, 6, 'C66', '11000'))).toBe('E_MARGIN');
    game.ok(trade(3, 4, 6, 'C66', '9000'));
  });

  it('may take nothing from an insolvent account', () => {
    const game = short('80000');
    expect(game.send(trade(3, 4, 5, 'C66', '16000'))).toBe('E_MARGIN');
    game.ok(trade(3, 4, 5, 'C66', '15000'));
  });

  it('must lower the margin, whatever the premium', () => {
    const game = judgedMarket({ 3: '1', 4: '900000' });
    expect(game.send(trade(4, 3, 100, 'C66', '8600'))).toBe('E_MARGIN');
    expect(short('71000').send(trade(4, 3, 1, 'C66', '30000'))).toBe('E_MARGIN');
  });
});

describe('while an auction is open', () => {
  /** The members have 10,000 USD in the fund, and 20,001 USD besides. */
  function open(): Judged {
    const game = short('80000', 10_000);
    game.ok(rows.check(3));
    return game;
  }

  it('a member keeps what the second call may ask for, and pays as much as its equal', () => {
    const game = open();
    for (const row of [rows.withdraw(1, '20001'), pay(1, 4, '10002'), trade(1, 4, 1, 'C66', '20001')])
      expect(game.send(row)).toBe('E_PLEDGED');
    game.ok(rows.withdraw(1, '10001'));
    game.close(3);
    expect([10_000 - game.cash(1), 20_001 - game.cash(2)]).toEqual([9_025, 9_025]);
    game.ok(rows.withdraw(2, '10000'));
  });

  it('the house keeps its capital', () => {
    const game = open();
    for (const row of [rows.withdraw(0, '1'), pay(0, 4, '1'), rows.fund(0, '1')])
      expect(game.send(row)).toBe('E_PLEDGED');
  });

  it('money that reaches the defaulter belongs to its estate', () => {
    const game = open();
    game.ok(pay(4, 3, '50000'));
    expect(game.send(rows.withdraw(3, '50000'))).toBe('E_RESTRICTED');
    game.close(3);
    expect([game.share(1), game.cash(3)]).toEqual([10_000, 0]);
  });
});

describe('the planted mistakes', () => {
  function flawed(bug: string): Judged {
    const game = judgedMarket({ 3: '82000', 4: '500000' }, 100_000, [bug]);
    game.ok(trade(4, 3, 10, 'C66', '2000'), price('69000', '1d'));
    return game;
  }

  it('let one bid take the fund', () => {
    const game = flawed('no-reserve');
    game.ok(rows.check(3), rows.bid(4, 3, '312000'));
    game.close(3);
    expect([game.share(1), ...game.violated]).toEqual([0, 'ledger/estate-first', 'ledger/reserve']);
  });

  it('let a trade empty an account', () => {
    const game = flawed('safer-at-any-price');
    game.ok(trade(3, 4, 7, 'C66', '14500'));
    expect([...game.violated]).toEqual(['ledger/solvency']);
  });
});
