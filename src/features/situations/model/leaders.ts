/**
 * The leaders that a situation names. They are a detail of their rows, so links and the table hold them like
 * any other.
 */
import type { Situation } from './situation.ts';

/** The id of the detail. It holds the user's numbers of views, rounds, terms or ballots, as in "2 6". */
export const LEADS = 'leads';
/** In place of a number, where leaders are elected: the replica leads the term or ballot that it is in. */
export const NOW = 'now';

/** The id of the detail for a role, such as "follower". In a form with it, "leader" replaces `NOW`. */
export const ROLE = 'role';

export interface StatedLeader {
  readonly row: number;
  /** A number or `NOW`, unless the user typed something else into the table. */
  readonly turn: string;
}

export function listLeaders({ details }: Pick<Situation, 'details'>): readonly StatedLeader[] {
  const texts = details?.[LEADS] ?? [];
  return texts.flatMap((text, row) => (text.match(/[^\s?]+/g) ?? []).map((turn) => ({ row, turn })));
}
