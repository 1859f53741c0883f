/**
 * Finds the refused requests of a graph. A slot executes many blocks at once, so a refusal is looked up by
 * its request, and not by its block.
 */
import { requestName } from '../../../core/replica/say/seen.ts';
import { listRefused } from '../refusals.ts';
import { listHonest } from '../requests/in-block.ts';
import type { BoardSource } from '../source.ts';
import { decisionsIn } from '../whole-log.ts';

/** The board shows no block that is more slots old. */
const SLOTS_READ = 24;

/** Why the honest replica that has come furthest has refused each request, by the name of the request. */
export function findRefusedRequests(source: BoardSource): ReadonlyMap<string, string> {
  const ends = listHonest(source).map(({ id, held }) => ({ id, last: held?.glyph.executedSlot ?? 0 }));
  const { id, last = 0 } = ends.toSorted((a, b) => b.last - a.last)[0] ?? {};
  const reasons = new Map<string, string>();
  for (let slot = Math.max(1, last - SLOTS_READ); slot <= last; slot++) {
    const execution = decisionsIn(source, slot).findLast(({ replica }) => replica === id);
    for (const { request, reason } of execution ? listRefused(source, execution) : [])
      reasons.set(requestName(request), reason);
  }
  return reasons;
}
