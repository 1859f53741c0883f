/** The end of a story in dollars. */

import { dollarWords } from '../../../core/text/dollars.ts';
import type { End } from '../game/game.ts';
import {
  gainedWords,
  personName,
  type RollupPerson,
  type RollupSide,
  rollupHeadings,
} from '../text/rollup.ts';

const people: readonly RollupPerson[] = ['sequencer', 'watcher', 'alice', 'bob'];

export function Outcome({ end: { gains, burned }, side }: { readonly end: End; readonly side: RollupSide }) {
  return (
    <dl className="rlp-outcome" aria-label={rollupHeadings.outcome}>
      {people.map((person) => (
        <div key={person} className={gains[person] < 0n ? 'is-loss' : ''}>
          <dt>{personName(person, side)}</dt>
          <dd>{gainedWords(gains[person])}</dd>
        </div>
      ))}
      {burned > 0n && (
        <div>
          <dt>{rollupHeadings.nobody}</dt>
          <dd>{dollarWords(burned)}</dd>
        </div>
      )}
    </dl>
  );
}
