/** The address of the page about a cut. */
import { expect, it } from 'vitest';
import { moveAcrossCut } from '../model/cut.ts';
import { hashOfCut, route } from '../ui/route.ts';

const usual = { right: [3], seconds: 20, seed: 42 };

it('reads and writes a released address', () => {
  const [hash, value] = ['#/cut?right=2,3&seconds=60&seed=7', { right: [2, 3], seconds: 60, seed: 7 }];
  expect(route.read(hash)).toEqual({ ok: true, value });
  expect(hashOfCut(value)).toBe(hash);
});

it.each([
  '#/cut',
  '#/cut/more?other=1',
  '#/cut?right=',
  '#/cut?right=0,1,2,3&seconds=-1&seed=1.5',
  '#/cut?right=9&seconds=1e9&seed=-3',
  '#/cut?right=%&seconds=x&seed=',
])('shows the usual cut where it cannot read one: %s', (hash) =>
  expect(route.read(hash)).toEqual({ ok: true, value: usual }),
);

it('names the run that plays, and its moment', () => {
  const shown = { ...usual, protocol: 'pbft', at: 7 };
  expect(route.read(hashOfCut(shown))).toEqual({ ok: true, value: shown });
  expect(route.read('#/cut?at=x')).toEqual({ ok: true, value: usual });
});

it('takes the first of two values', () =>
  expect(route.read('#/cut?seed=7&seed=8')).toMatchObject({ value: { seed: 7 } }));

it('leaves a scenario its address', () => expect(route.read('#/cut-longest-chain')).toBeNull());

it('moves a replica to the other side, unless its side would be empty', () => {
  expect(moveAcrossCut(usual, 2)?.right).toEqual([2, 3]);
  expect(moveAcrossCut(usual, 3)).toBeNull();
});
