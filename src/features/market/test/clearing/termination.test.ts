/** Positions that nobody bid for: the house ends them at their price, or the verdicts say that it did not. */
import { describe, expect, it } from 'vitest';
import { price, rows, trade } from '../support/clearing.ts';
import { type Judged, judgedMarket } from '../support/judged.ts';

/** Account 3 has sold ten calls to its partners 4 and 5. It defaults while it is solvent, and nobody bids. */
function takenOver(): Judged {
  const game = judgedMarket({ 3: '82000', 4: '20000', 5: '20000', 6: '500000' });
  game.ok(trade(4, 3, 7, 'C66', '2000'), trade(5, 3, 3, 'C66', '2000'), price('69000', '1d'), rows.check(3));
  game.close(3);
  return game;
}

/** Bitcoin rises by 1,500 USD a day until the calls expire. Then everybody is settled. */
function riseUntilExpiry(game: Judged): void {
  for (let day = 2; day <= 30; day++) game.ok(price(`${67_500 + 1_500 * day}`, `${day}d`));
  for (const account of [0, 4, 5, 4]) game.send(rows.settle(account));
}

const gainOfPartners = ({ cash }: Judged) => cash(3) + cash(4) + cash(5) - 122_000;
const positionsOf = ({ market }: Judged, account: number) => market.record('portfolio', account)[0];

describe('a default without a bid, and honest prices until the expiry', () => {
  it('brings the partners nothing when the house ends the calls', () => {
    const game = takenOver();
    game.ok(rows.terminate(4), rows.terminate(5));
    riseUntilExpiry(game);
    expect([game.cash(0), game.share(1), game.share(2)]).toEqual([10_000, 100_000, 100_000]);
    // They lose the penalty.
    expect(gainOfPartners(game) + game.share(0)).toBeCloseTo(0, -1);
    expect([game.share(0) > 0, game.brokenAssumption()]).toEqual([true, null]);
  });

  it('breaks an assumption when the house keeps them', () => {
    const game = takenOver();
    riseUntilExpiry(game);
    expect(gainOfPartners(game)).toBeGreaterThan(390_000);
    expect(game.brokenAssumption()).toBe('house-kept');
  });

  it('breaks it too when the house keeps a part', () => {
    const game = takenOver();
    game.ok(rows.terminate(4), price('69000', '2d'));
    expect(game.brokenAssumption()).toBe('house-kept');
  });
});

describe('the early end of options', () => {
  it('pays their price, for no more than the house has sold', () => {
    const game = takenOver();
    game.ok(trade(4, 6, 5, 'C66', '0'), rows.terminate(4));
    expect([game.cash(4), positionsOf(game, 4), positionsOf(game, 0)]).toEqual([69_552, '2 C66', undefined]);
    expect(game.send(rows.terminate(5))).toBe('E_NOT_HOLDER');
  });

  it('makes a seller pay for what the house has bought, and leaves a claim if cash is lacking', () => {
    const game = judgedMarket({ 3: '120000', 4: '500000', 5: '500000' }, 0);
    game.ok(trade(3, 5, 10, 'FAR', '10000'), trade(4, 3, 10, 'AM', '10000'), rows.withdraw(3, '112000'));
    // The least margin of a sold option rises with the price, and so the account lacks margin.
    game.ok(price('82000', '1d'));
    for (let tick = 0; tick < 4; tick++) game.ok(rows.check(3));
    game.close(3);
    game.ok(rows.terminate(4, 'AM'));
    expect(game.unpaid(4)).toBeGreaterThan(300_000);
    game.ok(rows.terminate(5, 'FAR'), rows.collect(4));
    expect([game.cash(4), game.cash(5), game.cash(0), game.unpaid(4)]).toEqual([720_137, 279_863, 10_000, 0]);
    expect(game.market.idsOf('portfolio')).toEqual([]);
  });

  it.each([
    ['an unknown series', 'E_SERIES', [], rows.terminate(4, 'X')],
    ['an account without the series', 'E_NOT_HOLDER', [], rows.terminate(6)],
    ['another seller', 'E_NOT_HOLDER', [trade(4, 6, 1, 'C66', '0')], rows.terminate(6)],
    ['the house itself', 'E_NOT_HOLDER', [], rows.terminate(0)],
    ['an expired series', 'E_PHASE', [price('69000', '30d')], rows.terminate(4)],
    ['an old price', 'E_STALE', Array(16).fill(rows.withdraw(6, '1')), rows.terminate(4)],
    ['an insolvent house', 'E_MARGIN', [price('79000', '2d')], rows.terminate(4)],
  ])('is refused for %s', (_, code, before, row) => {
    const game = takenOver();
    game.ok(...before);
    expect(game.send(row)).toBe(code);
  });
});

it('the house trades only to get rid of positions', () => {
  const game = takenOver();
  const opening = [trade(6, 0, 1, 'C66', '1'), trade(0, 6, 11, 'C66', '1'), trade(0, 6, 1, 'FAR', '1')];
  expect(opening.map(game.send)).toEqual(Array(3).fill('E_RESTRICTED'));
  game.ok(trade(0, 6, 10, 'C66', '6400'), price('70000', '2d'));
  expect(game.brokenAssumption()).toBeNull();
});
