/** A user's protocol may take the name of a built-in one. It then gets nothing that was written for that. */
import { afterEach, expect, it } from 'vitest';
import '../../src/assembly/known.ts';
import { loaded } from '../../src/assembly/loaded.ts';
import { loadProof } from '../../src/assembly/on-demand/proof.ts';
import { loadPractice } from '../../src/features/practice/service/protocols.ts';
import { loadSolver } from '../../src/features/situations/service/ask.ts';

afterEach(() => {
  loaded.customIds = [];
});

it.each([
  ['proof', async () => (await loadProof('pbft')) !== undefined],
  ['solver', async () => (await loadSolver('pbft')).ok],
  ['practice', async () => (await loadPractice({ protocol: 'pbft', seed: 1 })).ok],
])('only the built-in protocol has its %s', async (_, isServed) => {
  expect(await isServed()).toBe(true);
  loaded.customIds = ['pbft'];
  expect(await isServed()).toBe(false);
});
