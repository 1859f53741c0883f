/** A flood of contradictions must not cost a comparison for each pair. */
import { expect, it, vi } from 'vitest';
import { limits } from '../../../../src/core/sim/limits.ts';
import { addStatement, emptyPool } from '../../../../src/core/sim/world/evidence-pool.ts';

it('past accusationsEach, the statements of a signer are not compared', () => {
  const together = vi.fn((_, { view }) => `contradicted itself in view ${view}`);
  const rules = { together, compared: { VOTE: 'VOTE' }, alone: () => null, seal: () => ({}) };
  const reader = { rules, world: { hasLied: () => true }, verify: () => true };
  const pool = emptyPool();
  const add = (view: number) =>
    addStatement(pool, { signer: 0, phase: 'VOTE', view, slot: 0, digest: null, message: {} }, view, reader);
  for (let view = 0; view <= limits.accusationsEach; view++) add(view);
  expect(pool.accusations).toHaveLength(limits.accusationsEach);
  together.mockClear();
  add(limits.accusationsEach + 1);
  expect(together).not.toHaveBeenCalled();
});
