/** What each party has at stake, and in the end what it has gained or lost. Losses point to the left. */
import type { ReactNode } from 'react';
import { useIsLaterTerm, useLabPart } from '../../../../app/store/hooks/use-focus.ts';
import type { Scene } from '../../game/scene.ts';
import { partyNames, pictureWords as words } from '../../text/picture.ts';
import { gainedWords, rollupPeople } from '../../text/rollup.ts';

const PARTS = { alice: 'Alice', bob: 'Bob', sequencer: 'the sequencer', watcher: 'the challenger' } as const;

/** The bars keep one scale in all built-in stories, so that they can be compared. */
const LEAST_SCALE = 16_000_000_000;

export function Money({ end, bonds }: Pick<Scene, 'end' | 'bonds'>): ReactNode {
  const part = useLabPart();
  const isChallengerUnknown = useIsLaterTerm('challenger');
  const people = rollupPeople.filter((who) => who !== 'watcher' || !isChallengerUnknown);
  const { sequencer = 0n, watcher = 0n } = bonds;
  const amounts = end?.gains ?? { alice: 0n, bob: 0n, sequencer: -sequencer, watcher: -watcher };
  const largest = Math.max(LEAST_SCALE, ...Object.values(amounts).map((amount) => Math.abs(Number(amount))));
  return (
    <ul className="rlp-money">
      {people.map((who) => {
        const share = (50 * Number(amounts[who])) / largest;
        return (
          <li key={who} data-colour={!end ? 'none' : share < 0 ? 'valueB' : 'valueA'} {...part(PARTS[who])}>
            <span>
              {partyNames[who]} {(who === 'alice' || who === 'bob') && words.user}
            </span>{' '}
            <b className={end && share ? undefined : 'hint'}>
              {end ? gainedWords(amounts[who]) : share < 0 && words.bond(amounts[who])}
            </b>
            <p className="rlp-track">
              <i style={{ marginLeft: `${50 + Math.min(0, share)}%`, width: `${Math.abs(share)}%` }} />
            </p>
          </li>
        );
      })}
    </ul>
  );
}
