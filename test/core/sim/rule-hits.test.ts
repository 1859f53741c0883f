/** A liar that invents types of messages cannot fill the list of what the standing rules have done. */
import { expect, it } from 'vitest';
import { addHits, losesOnLink, maxHits } from '../../../src/core/sim/world/rule-hits.ts';

it('past maxHits, merges further types, but still counts a further rule', () => {
  const rules = [0, 1].map((from) => ({ pattern: { from: [from] } }));
  const lost = (from: number, type: string) => ({
    from,
    to: 2,
    message: { type },
    rules: [rules[from]],
  });
  const sent = Array.from({ length: maxHits + 1 }, (_, index) => lost(0, `TYPE-${index}`));
  const hits = addHits([], { sent, index: 0, at: 0 });
  expect(hits).toHaveLength(maxHits);
  expect(losesOnLink(hits, 1, 2)).toBe(false);
  expect(losesOnLink(addHits(hits, { sent: [lost(1, 'VOTE')], index: 1, at: 1 }), 1, 2)).toBe(true);
});
