/** The released addresses of the page of races. */
import { expect, it } from 'vitest';
import { route } from '../ui/mining-page.tsx';

it.each([
  ['#/mining', 30],
  ...[10, 20, 40, 45].map((attacker) => [`#/mining?attacker=${attacker}`, attacker]),
  ['#/mining?attacker=50', 30],
  ['#/mining?attacker=x', 30],
])('%s shows an attacker with %i %', (hash, attacker) =>
  expect(route.read(hash)).toEqual({ ok: true, value: { attacker, blocks: 3 } }),
);

it('names the blocks to wait for, and the race that plays', () => {
  const value = { attacker: 45, blocks: 6, race: 2 };
  expect(route.read(route.hash(value))).toEqual({ ok: true, value });
});
