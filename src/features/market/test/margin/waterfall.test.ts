/** Close-out and waterfall where the published example does not go: small estates and the last layers. */
import { describe, expect, it } from 'vitest';
import { closeOut, proRata, waterfall } from '../../model/margin/waterfall.ts';

const survivors = [
  { account: 2, contribution: 30n, cash: 100n },
  { account: 1, contribution: 30n, cash: 5n },
];
const layers = { defaulter: 10n, capital: 20n, survivors };

function paid(amount: bigint) {
  const { defaulter, capital, contributions, assessments, uncovered } = waterfall(amount, layers);
  const amounts = [contributions, assessments].map((parts) => parts.map((part) => part.amount));
  return [defaulter, capital, ...amounts, uncovered];
}

describe('waterfall', () => {
  it.each<[amount: bigint, ...layers: (bigint | bigint[])[]]>([
    [0n, 0n, 0n, [0n, 0n], [0n, 0n], 0n],
    [10n, 10n, 0n, [0n, 0n], [0n, 0n], 0n],
    [31n, 10n, 20n, [1n, 0n], [0n, 0n], 0n],
    [90n, 10n, 20n, [30n, 30n], [0n, 0n], 0n],
    // Account 1 has 5 left; account 2 is asked for at most what it contributed.
    [97n, 10n, 20n, [30n, 30n], [1n, 6n], 0n],
    [126n, 10n, 20n, [30n, 30n], [5n, 30n], 1n],
  ])('%d', (amount, ...expected) => {
    expect(paid(amount)).toEqual(expected);
  });

  it('leaves everything uncovered without layers', () => {
    const found = waterfall(7n, { defaulter: 0n, capital: 0n, survivors: [] });
    expect(found).toMatchObject({ contributions: [], uncovered: 7n });
  });
});

describe('close-out', () => {
  it('takes five percent of the margin, rounded up, but not more than is left', () => {
    expect(closeOut(100n, -50n, 101n)).toEqual({ penalty: 6n, returned: 144n, shortfall: 0n });
    expect(closeOut(100n, 97n, 101n)).toEqual({ penalty: 3n, returned: 0n, shortfall: 0n });
    expect(closeOut(100n, 101n, 101n)).toEqual({ penalty: 0n, returned: 0n, shortfall: 1n });
  });
});

describe('pro rata', () => {
  it('refuses to divide an amount among nobody', () => {
    expect(() => proRata(1n, [{ account: 1, amount: 0n }])).toThrow('weights');
  });
});
