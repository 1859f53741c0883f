/** More than f liars: whoever follows the run is stopped where agreement breaks, once, and can go on. */

import { expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import type { Intervention } from '../../../src/session/branches/intervention.ts';
import type { Moved, Problem } from '../../../src/session/open/call.ts';
import { twoLiars } from '../../support/runs/two-liars.ts';

const agreement = { kind: 'broken', property: 'agreement' };

const lie = (replica: number, types: readonly string[]): Intervention => ({
  do: 'behave',
  replica,
  as: 'tell',
  lies: types.map((type) => ({ type, slot: 2, versions: [{ to: [3], edits: { digest: 'c0/1' } }] })),
});

it.each(['round', 'commit', 'quiet'] as const)('by hand, goal after goal (%s), to the fork', async (kind) => {
  const engine = createEngine();
  expectMoved(await engine.open({ kind: 'catalogue', id: 'proving-ground' }, 'inline'));
  const told = expectMoved(await engine.intervene(8, lie(0, ['PRE-PREPARE', 'COMMIT'])));
  let at = expectMoved(await engine.intervene(told.frame.cursor, lie(1, ['PREPARE', 'COMMIT']), true));
  for (let moves = 0; moves < 20 && at.stopped === null; moves++) {
    at = expectMoved(await engine.move(at.frame.cursor, { kind }));
  }
  expect(at.stopped).toMatchObject({
    property: 'agreement',
    because: expect.stringMatching(/R2.*slot 2,\sR3/),
  });
  expect(at.frame.broken?.event).toBe(at.frame.cursor - 1);
  expect(at.info.ended).toBeNull();
  const next = expectMoved(await engine.move(at.frame.cursor, { kind: 'round' }));
  expect([next.stopped, next.frame.cursor > at.frame.cursor]).toEqual([null, true]);
  expect(next.frame.broken).toEqual(at.frame.broken);
});

it.each([24, 34, 47])('a delivery that ends with what breaks a promise says so (seed %i)', async (seed) => {
  const engine = createEngine();
  let at = expectMoved(await engine.open({ kind: 'json', value: { ...twoLiars, seed } }, 'inline'));
  const isHere = () => at.frame.broken?.event === at.frame.cursor - 1;
  for (let rounds = 0; rounds < 20 && !isHere(); rounds++) {
    expect([at.stopped, at.frame.broken]).toEqual([null, undefined]);
    at = expectMoved(await engine.move(at.frame.cursor, { kind: 'round' }));
  }
  expect(at.stopped).toMatchObject(agreement);
});

it('a place that is asked for is reached over broken promises', async () => {
  const engine = createEngine();
  expectMoved(await engine.open({ kind: 'json', value: twoLiars }, 'inline'));
  const first = expectMoved(await engine.move(0, { kind: 'quiet' }));
  expect(first.stopped).toMatchObject(agreement);
  const further = expectMoved(await engine.move(0, { kind: 'event', target: first.frame.cursor + 5 }));
  expect(further.frame.cursor).toBe(first.frame.cursor + 5);
});

it('a scenario that waits for one verdict itself is shown without stops', async () => {
  const engine = createEngine();
  expectMoved(await engine.open({ kind: 'catalogue', id: 'fork-two-colluders' }, 'inline'));
  const end = expectMoved(await engine.move(0, { kind: 'quiet' }));
  expect(end.stopped).toMatchObject(agreement);
});

function expectMoved(answer: Moved | Problem): Moved {
  if ('problem' in answer) throw new Error(answer.problem);
  return answer;
}
