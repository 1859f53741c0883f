/**
 * Everything that can happen to a contract. The ledger plays all of it in
 * src/features/market/test/ui/sending.test.ts.
 */
import { expect, it } from 'vitest';
import { type ContractEnding, endingsOf } from '../../model/contracts/endings.ts';
import { enforce } from '../../model/contracts/enforce.ts';
import { call } from '../../model/contracts/instruments.ts';
import { dollar } from '../../model/contracts/payoff.ts';
import { purchase } from '../../model/contracts/processes.ts';

const gained = ({ gains }: ContractEnding) =>
  gains.map(({ party, amount }) => `${party} ${amount}`).join(', ');

it('a purchase ends in six ways', () => {
  const term = purchase({ asset: dollar, price: 500n, funded: 10n, accepted: 20n, decided: 30n });
  const endings = endingsOf(term, 1n);
  const paid = 'buyer -500, seller 500';
  // Accepted; refunded and paid by the arbiter; the arbiter, the buyer, and the buyer's money stay away.
  expect(endings.map(gained)).toEqual([paid, '', paid, '', paid, '']);
  expect(endings.map(({ turns }) => turns.length)).toEqual([2, 3, 3, 3, 2, 1]);
  expect(endings[0]?.needs).toMatchObject([{ party: 'buyer', amount: 500n }]);
});

it('an option ends with the price that it asks for, first of all', () => {
  const deposits = [{ by: 'writer', asset: dollar, amount: 100n }] as const;
  const [paid, ...others] = endingsOf(enforce(call(60n, 50n), { start: 1n, grace: 10n, deposits }), 90n);
  expect(paid && gained(paid)).toBe('writer -30, holder 30');
  // No price, and no deposit.
  expect(others.map(gained)).toEqual(['', '']);
});
