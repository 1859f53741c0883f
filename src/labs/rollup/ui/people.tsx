/** The people of a story: what each one does, and at the end what each one has gained. */

import { dollarWords } from '../../../core/text/dollars.ts';
import type { End } from '../game/game.ts';
import { gainedWords, personName, type RollupSide, rollupHeadings, rollupRoles } from '../text/rollup.ts';

const people = ['alice', 'bob', 'sequencer', 'watcher'] as const;

export function People({ end, side }: { readonly end: End | null; readonly side: RollupSide }) {
  return (
    <dl className="rlp-people" aria-label={rollupHeadings.outcome}>
      {people.map((person) => (
        <div key={person} className={person === side ? 'is-you' : ''}>
          <dt>
            {personName(person, null)}
            {person === side && ' (you)'}
          </dt>
          {end === null ? (
            <dd>{rollupRoles[person]}</dd>
          ) : (
            <dd className={person === 'alice' && end.gains.alice < 0n ? 'rlp-gain is-robbed' : 'rlp-gain'}>
              {gainedWords(end.gains[person])}
            </dd>
          )}
        </div>
      ))}
      {end !== null && end.burned > 0n && (
        <div>
          <dt>{rollupHeadings.nobody}</dt>
          <dd className="rlp-gain">{dollarWords(end.burned)}</dd>
        </div>
      )}
    </dl>
  );
}
