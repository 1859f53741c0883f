/** The bar's search knows the field's names for this lab's subject. */
import { expect, it } from 'vitest';
import { search } from '../../../../test/support/app/search.ts';

it.each([
  ['layer 2', '#/terms/layer-2'],
  ['L2', '#/terms/layer-2'],
])('"%s" leads to %s', (typed, hash) => {
  expect(search(typed)[0]?.hash).toBe(hash);
});
