/** Counts messages by their type. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { formatCount, joinWithAnd, pluralOf } from '../../../core/text/names.ts';
import type { Flight } from '../frame.ts';

/** Most message types named in one sentence. */
const TYPES_NAMED = 5;

/** "9 PREPAREs and 1 REPLY" */
export function formatFlights(flights: readonly Pick<Flight, 'summary'>[]): string {
  const byType = [...groupBy(flights, ({ summary }) => summary.type)];
  const named = byType
    .slice(0, TYPES_NAMED)
    .map(([type, { length }]) => formatCount(length, type, pluralOf(type)));
  const others = byType.slice(TYPES_NAMED).reduce((sum, [, { length }]) => sum + length, 0);
  const parts = others === 0 ? named : [...named, formatCount(others, 'other')];
  return parts.length === 0 ? 'nothing' : joinWithAnd(parts);
}
