/**
 * Rollup, validium and simulated validity proof side by side: how long Alice waits, and what a theft costs.
 */
import { useMemo } from 'react';
import { type Case, type Kind, playCase } from '../game/cases.ts';
import { withdrawalWords, compareWords as words } from '../text/compared.ts';
import { deedWords, playsWords } from '../text/rollup.ts';
import { Links } from './links.tsx';
import { Outcome } from './outcome.tsx';
import { Simulated } from './simulated.tsx';

const kinds = Object.keys(words.kinds) as Kind[];
const cases = Object.keys(words.cases) as Case[];

export function Compare({ asked }: { readonly asked: string | undefined }) {
  const what = cases.find((one) => one === asked) ?? 'honest';
  return (
    <div className="rlp-play">
      <h2>{withdrawalWords.question}</h2>
      <p className="rlp-lead">{withdrawalWords.why}</p>
      <Links label={words.what} base="#/rollup/compare" names={words.cases} chosen={what} />
      <div className="rlp-kinds">
        {kinds.map((kind) => (
          <Column key={kind} kind={kind} what={what} />
        ))}
      </div>
      <p>
        {what !== 'honest' && playsWords('watcher')} {withdrawalWords.clock}
      </p>
      <Simulated />
    </div>
  );
}

function Column({ kind, what }: { readonly kind: Kind; readonly what: Case }) {
  const { deeds, end, paid } = useMemo(() => playCase(kind, what), [kind, what]);
  const isRobbed = end.gains.alice < 0n;
  return (
    <section aria-label={words.kinds[kind].name}>
      <header>
        <h3>{words.kinds[kind].name}</h3>
        <p>{words.kinds[kind].says}</p>
      </header>
      <p className={`rlp-verdict ${isRobbed ? 'is-loss' : ''}`}>
        {isRobbed ? words.robbed : paid === undefined ? words.safe : words.paid(paid)}
      </p>
      <ol>
        {deeds
          .map((deed) => deedWords(deed, 'watcher'))
          .map((text) => (
            <li key={text}>{text}</li>
          ))}
      </ol>
      {what !== 'honest' && <Outcome end={end} side="watcher" />}
    </section>
  );
}
