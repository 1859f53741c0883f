/**
 * The greedy trader finds the planted robberies, and nothing in the real rules. trader.bench.ts searches
 * longer.
 */
import { expect, it } from 'vitest';
import { wholeDollar } from '../../../../core/kernel/assets.ts';
import { clearingOf } from '../support/clearing.ts';
import { robberies } from '../support/drawn-market.ts';
import { gameOf, openingUsd } from './game.ts';
import { honestChanges, jumps, search } from './search.ts';

it.each(robberies)('makes a profit with the mistake %s, and a verdict notices', (bug) => {
  const { best, faults } = search(gameOf(clearingOf(openingUsd, [], [bug])), {
    seed: 1,
    changes: honestChanges,
    isOver: (found) => (found.best.profit > 0n && found.faults.size > 0) || found.sent > 20_000,
  });
  expect([best.profit > 0n, faults.size > 0]).toEqual([true, true]);
});

it.each([
  ['gains nothing at honest prices', honestChanges, false],
  ['gains from jumps, and no verdict is violated', jumps, true],
])('%s', (_, changes, gains) => {
  const { best, faults, results } = search(gameOf(clearingOf(openingUsd)), {
    seed: 1,
    changes,
    isOver: ({ sent }) => sent > 2_500,
  });
  expect([best.profit > 0n, [...faults.keys()]]).toEqual([gains, []]);
  expect([...results.keys()]).toEqual(expect.arrayContaining(['close OK', 'bid E_RESERVE', 'exercise OK']));
});

it('gains at honest prices if the house keeps what it takes over, and the verdicts say why', () => {
  const { best, faults } = search(gameOf(clearingOf(openingUsd)), {
    seed: 1,
    changes: honestChanges,
    houseKeeps: true,
    isOver: (found) => found.best.profit > 10_000n * wholeDollar || found.sent > 10_000,
  });
  expect(best.profit).toBeGreaterThan(10_000n * wholeDollar);
  expect([best.brokenAssumption, [...faults.keys()]]).toEqual(['house-kept', []]);
});
