/** Verdicts that remember facts: those of old slots are forgotten, so long runs stay fast and small. */
import { expect, it } from 'vitest';
import type { ReplicaEvent } from '../../../../src/core/kernel/trace.ts';
import {
  commitsIn,
  type FactJudge,
  factProperties,
  slotsKept,
} from '../../../../src/core/kernel/verdicts/facts.ts';
import type { World } from '../../../../src/core/kernel/verdicts/property.ts';

it('forgets facts of old slots, and no others', () => {
  const sizes: number[] = [];
  const [property] = factProperties('toy', {
    kept: [
      'Nothing is promised.',
      (facts, event) => {
        if (facts.size === 0) facts.set('leader of 1', 0);
        for (const { slot } of commitsIn(event)) facts.set(`${slot} at ${event.replica}`, 'a');
        sizes.push(facts.size);
        return facts.has('leader of 1') ? null : 'The leader is forgotten.';
      },
    ],
  });
  const world = { isCorrect: () => true } as unknown as World;
  for (let slot = 1; slot <= 5_000; slot++) {
    for (const replica of [0, 1]) {
      const effects = [{ kind: 'commit', slot }];
      property?.observe({ kind: 'replica', replica, effects } as unknown as ReplicaEvent, world);
    }
  }
  expect(Math.max(...sizes)).toBeLessThan(2_100);
  expect(sizes.at(-1)).toBeGreaterThan(2 * 512);
  expect(property?.verdict().verdict).toBe('holds');
});

it('computes a shared record once for all verdicts, and a copy goes on from its own', () => {
  let computed = 0;
  const seen: number[][] = [];
  const judge: FactJudge<number> = (_facts, _event, _world, { before, after }) => {
    seen.push([before, after]);
    return null;
  };
  const after = (count: number): number => {
    computed++;
    return count + 1;
  };
  const both = factProperties('toy', { a: ['', judge], b: ['', judge] }, [], { first: 0, after });
  const copies = both.map((property) => property.clone());
  const world = { isCorrect: () => true } as unknown as World;
  for (const properties of [both, both, copies]) {
    const event = { kind: 'replica', replica: 0, effects: [] } as unknown as ReplicaEvent;
    for (const property of properties) property.observe(event, world);
  }
  expect(seen.map(String)).toEqual(['0,1', '0,1', '1,2', '1,2', '0,1', '0,1']);
  expect(computed).toBe(3);
});

it('past slotsKept ahead of a lagging replica, says that it no longer knows', () => {
  const sameDigest: FactJudge = (facts, event) => {
    const [{ slot, digest }] = commitsIn(event);
    if (!facts.has(`${slot}`)) facts.set(`${slot}`, digest);
    return facts.get(`${slot}`) === digest ? null : 'They differ.';
  };
  const forkAt = (forked: number) => {
    const [property] = factProperties('toy', { same: ['All agree.', sameDigest] });
    const executed = [0, 0];
    const world = {
      replicas: 2,
      isCorrect: () => true,
      hasLied: () => false,
      executedSlot: (id) => executed[id],
    };
    const commit = (replica: number, slot: number, digest: string) => {
      executed[replica] = slot;
      property.observe({ kind: 'replica', replica, effects: [{ kind: 'commit', slot, digest }] }, world);
    };
    for (let slot = 1; slot <= 3 * slotsKept; slot++) commit(0, slot, 'a');
    commit(1, forked, 'b');
    return property.verdict();
  };
  expect(forkAt(slotsKept).verdict).toBe('violated');
  expect(forkAt(slotsKept + 1)).toMatchObject({
    verdict: 'holds',
    because: expect.stringContaining('unknown'),
  });
});
