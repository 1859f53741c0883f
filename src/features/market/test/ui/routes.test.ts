/** The address of the proof of collateral holds its settings, and names one that it cannot use. */
import { expect, it } from 'vitest';
import { collateralRoute } from '../../ui/routes.ts';

it('reads the settings that it wrote', () => {
  const day = { rise: -5, fund: 20_000, fault: 'liars' };
  const settings = { house: 'balance', account: 1004, balance: 0, viewer: 1001, ...day };
  const hash = collateralRoute.hash(settings);
  expect(collateralRoute.read(hash)).toEqual({ ok: true, value: settings });
  expect(collateralRoute.ignored(hash)).toBeNull();
});

it.each([
  ['house=steal', 'steal'],
  ['account=7', 'account'],
  ['viewer=nobody', 'viewer'],
  ['balance=1000001', 'balance'],
  ['colour=red', 'colour'],
])('opens with %s, and names it', (setting, named) => {
  const hash = `#/collateral?fault=shared&${setting}`;
  expect(collateralRoute.read(hash).value).toMatchObject({ house: 'none', balance: 50_000, fault: 'shared' });
  expect(collateralRoute.ignored(hash)).toContain(named);
});
