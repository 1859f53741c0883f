/** What the tables and the sentences of a text have in common. */
import type { Phrase } from '../notation.ts';

/** What a table or a sentence says about one replica. */
export interface Mention {
  /** The replica's name as it was written, perhaps with a role: "R0 (Byzantine)". */
  readonly name: Phrase;
  readonly phrases: readonly Phrase[];
}

export interface Mentions {
  readonly mentions: readonly Mention[];
  /** The sentences that are about no replica. */
  readonly asides: readonly Phrase[];
}

/** These stand in place of a name. */
export const EVERYBODY = '(everybody)';
export const THE_OTHERS = '(the others)';
export const THE_LEADER = '(the leader)';

export function isPronoun({ text }: Phrase): boolean {
  return [EVERYBODY, THE_OTHERS, THE_LEADER].includes(text);
}
