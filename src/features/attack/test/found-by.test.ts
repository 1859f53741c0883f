/** The bar's search knows the field's names for this lab's subject. */
import { expect, it } from 'vitest';
import { search } from '../../../../test/support/app/search.ts';

it.each([
  ['formal verification', '#/attack'],
  ['model checking', '#/attack'],
])('"%s" leads to %s', (typed, hash) => {
  // The proofs share a name with it.
  expect(
    search(typed)
      .slice(0, 5)
      .map((place) => place.hash),
  ).toContain(hash);
});
