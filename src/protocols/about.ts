/** What Home and a protocol's page say of it. Each pack has an `about.ts`, which loads without its code. */

export interface About {
  /** Both as in the pack. */
  readonly title: string;
  readonly order: number;
  /** Its idea in one short sentence. */
  readonly says: string;
  /** The drawing on its card. */
  readonly figure:
    | 'votes'
    | 'logs'
    | 'lock'
    | 'chain'
    | 'fork'
    | 'star'
    | 'worlds'
    | 'signatures'
    | 'coin'
    | 'graph';
  /** It decides one value or delivers one broadcast, and keeps no log. Lists show these apart. */
  readonly classic?: true;
  /** Its row in the table that compares the protocols, in a few words each. */
  readonly facts: Readonly<Record<'faults' | 'leader' | 'decision' | 'cut', string>>;
  /** Where its paper can be read. */
  readonly url: string;
  /** How it differs from its neighbours. */
  readonly differs: readonly string[];
}

/**
 * A system or a topic that people search for, and that has another name here. A protocol lists these in its
 * `subjects.ts`, and a lab in its `ui/subjects.ts`. They load with the search.
 */
export interface Subject {
  readonly title: string;
  /** Further words by which it is found. */
  readonly also?: readonly string[];
  /** The address of the nearest thing that we have. */
  readonly hash: string;
  /** What is at that address, and how it differs. */
  readonly says: string;
  /** We have only something similar, so the search says that it is not covered. */
  readonly isUncovered?: true;
}
