/** What the search knows about a place. */
import type { NavEntry } from '../../routes/entry.ts';

/**
 * How much a match counts in each kind of place. Most questions are about the subject, and few about code.
 */
export const WEIGHTS = {
  term: 1.8,
  lesson: 1.5,
  step: 1.1,
  protocol: 1.1,
  related: 1.1,
  tool: 1.2,
  lab: 1.1,
  figure: 1.1,
  workshop: 1.2,
  course: 0.8,
  practice: 0.8,
  challenge: 0.8,
  manual: 1,
  rule: 0.7,
  reference: 0.7,
  scenario: 0.5,
  technical: 0.25,
} as const;

export interface Searchable extends NavEntry {
  readonly kind: keyof typeof WEIGHTS;
  /** Its other names. */
  readonly also?: readonly string[];
  /** The words that it defines. */
  readonly terms?: readonly string[];
  /** More words about it, which no result shows. */
  readonly about?: string;
  /** The title of the lesson or page of which it is a part. */
  readonly parent?: string;
  /** Its text. A result shows the passage that fits best, and leads there. */
  readonly passages?: readonly Pick<NavEntry, 'hash' | 'says'>[];
}
