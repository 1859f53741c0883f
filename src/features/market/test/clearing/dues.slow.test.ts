/** Money that is owed and not paid yet: claims, debts, and the promises that the house has taken over. */
import { describe, expect, it } from 'vitest';
import { price, rows, trade } from '../support/clearing.ts';
import { type Judged, judgedMarket } from '../support/judged.ts';

/** Account 3 buys ten of one series, sells ten of another one to account 4, and keeps 10,000 USD. */
function hedged(bought: string, sold: string, share?: number): Judged {
  const game = judgedMarket({ 3: '120000', 4: '500000', 5: '500000' }, share);
  game.ok(trade(3, 5, 10, bought, '10000'), trade(4, 3, 10, sold, '10000'), rows.withdraw(3, '110000'));
  return game;
}

describe('a claim', () => {
  /** Account 3 has won 100,000 USD, and still owes about as much. */
  function claiming(): Judged {
    const game = hedged('NEAR', 'FAR');
    game.ok(price('60000', '2d'), rows.settle(3, 'NEAR'));
    return game;
  }

  it('counts as equity', () => {
    expect(claiming().market.record('portfolio', 3)[1]).toMatch(/^9,93\d\./);
  });

  it('belongs to the estate, so nobody else pays', () => {
    const game = claiming();
    game.ok(rows.check(3), rows.settle(5, 'NEAR'));
    expect(game.send(rows.settle(3, 'NEAR'))).toBe('E_RESTRICTED');
    game.close(3);
    expect(game.send(rows.settle(3, 'NEAR'))).toBe('E_NOT_HOLDER');
    game.ok(rows.settle(0, 'NEAR'));
    expect([game.share(1), game.share(2), game.cash(0)]).toEqual([100_000, 100_000, 110_068]);
  });

  it('goes to the bidder who wins', () => {
    const game = claiming();
    game.ok(rows.check(3), rows.bid(4, 3, '5000'));
    game.close(3);
    game.ok(rows.settle(5, 'NEAR'), rows.settle(4, 'NEAR'));
    expect(game.cash(4)).toBe(505_000);
  });
});

describe('promises that the house took over', () => {
  /** The house has 87,063 USD, and owes account 4 200,000 USD. */
  function expired(share: number): Judged {
    const game = judgedMarket({ 3: '82000', 4: '20000' }, share);
    game.ok(trade(4, 3, 10, 'C66', '2000'), price('71000', '1d'), rows.check(3));
    game.close(3);
    game.ok(price('86000', '30d'));
    return game;
  }

  it.each([
    ['the fund', 100_000, 200_000],
    ['the second call', 30_000, 200_000],
    ['the winner, when all else is used up', 10_000, 131_981],
  ])('are paid by %s', (_, share, paid) => {
    const game = expired(share);
    game.ok(rows.settle(0), rows.settle(4));
    expect([game.cash(4), game.cash(0), game.share(0)]).toEqual([paid, 0, 0]);
    expect([game.share(1) > 0, game.cash(1) < 2 * share]).toEqual([share === 100_000, share < 100_000]);
  });

  it('keep the members in the fund while the house lacks money', () => {
    const game = expired(30_000);
    expect(game.send(rows.fund(1, '-30000'))).toBe('E_RESTRICTED');
    expect(game.send(rows.withdraw(1, '60000'))).toBe('E_PLEDGED');
  });

  it('keep their money when a second trader defaults', () => {
    const game = judgedMarket({ 3: '82000', 4: '90000', 5: '82000' });
    game.ok(trade(4, 3, 10, 'C66', '2000'), trade(4, 5, 10, 'C66', '2000'), price('80000', '1d'));
    for (const account of [3, 5]) {
      game.ok(rows.check(account));
      game.close(account);
    }
    expect(game.market.record('portfolio', 0).slice(0, 2)).toEqual(['-20 C66', '0.00']);
  });

  /** Account 3 is solvent, and has no cash for the options that expire first. */
  function illiquid(share: number): Judged {
    const game = hedged('FAR', 'NEAR', share);
    game.ok(price('60000', '2d'), rows.settle(3, 'NEAR'));
    game.close(3);
    return game;
  }

  it('cost the members nothing if the house only lacks cash', () => {
    const game = illiquid(100_000);
    game.ok(rows.settle(0, 'NEAR'), rows.settle(4, 'NEAR'));
    expect([game.cash(4), game.debt(0), game.share(1)]).toEqual([500_000, 90_068, 100_000]);
    game.ok(price('60000', '3d'), rows.settle(5, 'FAR'), rows.settle(0, 'FAR'));
    expect([game.debt(0), game.share(1)]).toEqual([0, 100_000]);
  });

  it('make the winner wait if nobody can lend, and do not cut it', () => {
    const game = illiquid(0);
    expect(game.send(rows.settle(0, 'NEAR'))).toBe('E_LIQUIDITY');
    game.ok(price('60000', '3d'), rows.settle(5, 'FAR'), rows.settle(0, 'FAR'));
    game.ok(rows.settle(0, 'NEAR'), rows.settle(4, 'NEAR'));
    expect(game.cash(4)).toBe(500_000);
  });
});

describe('an exercise against a seller with little cash', () => {
  it('is paid, and the seller repays its debt with its winnings', () => {
    const game = hedged('FAR', 'AM');
    game.ok(rows.exercise(4, 10, 'AM'));
    expect([game.cash(4), game.debt(3), game.cash(0), game.share(1)]).toEqual([
      500_000, 90_000, 10_000, 100_000,
    ]);
    game.ok(price('60000', '3d'), rows.settle(5, 'FAR'), rows.settle(3, 'FAR'));
    expect([game.debt(3), game.cash(3)]).toEqual([0, 10_000]);
  });

  it('leaves a debt that the seller cannot run from', () => {
    const game = hedged('FAR', 'AM');
    game.ok(rows.exercise(4, 10, 'AM'), { ...rows.withdraw(4, '500'), kind: 'transfer', to: 3 });
    expect(game.send(rows.withdraw(3, '500'))).toBe('E_BALANCE');
    expect(game.send(trade(4, 3, 10, 'FAR', '1'))).toBe('E_MARGIN');
    game.ok(rows.check(3));
    game.close(3);
    expect([game.debt(3), game.share(1)]).toEqual([0, 100_000]);
  });

  it('keeps in the fund and in the house what they have lent', () => {
    const game = hedged('FAR', 'AM', 50_000);
    game.ok(rows.exercise(4, 10, 'AM'), rows.fund(1, '-20000'));
    for (const row of [rows.fund(2, '-1'), rows.withdraw(0, '1')]) expect(game.send(row)).toBe('E_PLEDGED');
  });

  /** Seller and house have 20,000 of the 100,000 USD that account 4 is owed. */
  function exercised(): Judged {
    const game = hedged('FAR', 'AM', 0);
    game.ok(rows.exercise(4, 10, 'AM'));
    return game;
  }

  it('is never paid with the money of traders', () => {
    const game = exercised();
    expect([game.cash(4), game.unpaid(4), game.debt(3)]).toEqual([420_000, 80_000, 90_000]);
    expect([game.send(rows.collect(4)), game.market.last.missing]).toEqual(['E_LIQUIDITY', '80,000.00 USD']);
    expect(game.send(rows.withdraw(4, '420001'))).toBe('E_BALANCE');
  });

  it('leaves the holder a claim, which counts as equity', () => {
    const game = exercised();
    game.ok(rows.withdraw(4, '420000'), trade(5, 4, 5, 'C66', '0'));
    expect(game.market.record('portfolio', 4)[1]).toMatch(/^69,830\./);
  });

  it('pays the claim as the seller repays, before the house gets its own money back', () => {
    const game = exercised();
    game.ok({ ...rows.withdraw(5, '20000'), kind: 'transfer', to: 3 }, trade(5, 3, 1, 'FAR', '10000'));
    expect(game.send(rows.withdraw(0, '1'))).toBe('E_PLEDGED');
    game.ok(rows.collect(4));
    expect([game.cash(4), game.unpaid(4)]).toEqual([450_000, 50_000]);
  });

  it('pays the whole claim after the settlement of the seller', () => {
    const game = exercised();
    game.ok(price('60000', '3d'), rows.settle(5, 'FAR'), rows.settle(3, 'FAR'), rows.collect(4));
    expect([game.cash(4), game.unpaid(4), game.cash(0), game.debt(3)]).toEqual([500_000, 0, 10_000, 0]);
    expect(game.send(rows.collect(4))).toBe('E_NOT_HOLDER');
  });

  it('leaves a claim that belongs to the estate of the holder, and loses nothing in its auction', () => {
    const game = exercised();
    game.ok(rows.withdraw(4, '420000'), trade(5, 4, 7, 'C66', '0'), price('69000', '1d'));
    for (let tick = 0; tick < 5; tick++) game.send(rows.check(4));
    expect(game.send(rows.collect(4))).toBe('E_RESTRICTED');
    game.close(4);
    // The calls cost 44,486 USD, and the rest of the 80,000 USD pays the penalty or stays a claim.
    expect(game.cash(4) + game.unpaid(4) + game.share(0)).toBeCloseTo(35_514, -1);
    expect([game.cash(4), game.unpaid(0)]).toEqual([0, 0]);
  });

  it('is paid during the auction of the seller', () => {
    const game = judgedMarket({ 3: '115000', 4: '500000' });
    game.ok(trade(4, 3, 10, 'AM', '10100'), price('69000', '1d'), rows.check(3), rows.exercise(4, 4, 'AM'));
    expect(game.market.record('estate', 3).slice(0, 2)).toEqual(['140,000.00', '-6 AM']);
    game.close(3);
    game.ok(rows.exercise(4, 6, 'AM'));
    expect(game.cash(4)).toBe(589_000);
  });

  it('is not blocked by many sales that were bought back', () => {
    const { market } = judgedMarket({ 3: '500000', 4: '500000' });
    for (let sale = 0; sale < 40; sale++)
      market.sendAll([
        price('60000', `${sale + 1}s`),
        trade(3, 4, 1, 'AM', '10100'),
        trade(4, 3, 1, 'AM', '10100'),
      ]);
    market.send(trade(4, 3, 1, 'AM', '10100'));
    expect(market.send(rows.exercise(4, 1, 'AM'))).toBe('OK');
    expect(market.idsOf('portfolio')).toEqual([]);
  });
});
