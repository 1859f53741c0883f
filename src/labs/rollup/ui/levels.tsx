/** The four levels of finality, with those that the payments have reached, and why a withdrawal waits. */

import type { Reached } from '../game/deeds.ts';
import { provedLevels, type RollupLevel, rollupLevels, withdrawalWords } from '../text/compared.ts';
import { rollupHeadings } from '../text/rollup.ts';

const levels = Object.keys(rollupLevels) as RollupLevel[];

export function Levels({ reached, isProved }: { readonly reached: Reached; readonly isProved: boolean }) {
  const words = isProved ? provedLevels : rollupLevels;
  const why = isProved ? withdrawalWords.proved : withdrawalWords.why;
  const now = levels.findLast((level) => reached[level] !== undefined);
  return (
    <section className="rlp-safety" aria-labelledby="rlp-levels">
      <h3 id="rlp-levels">{rollupHeadings.levels}</h3>
      <ol className="rlp-levels">
        {levels.map((level) => (
          <li
            key={level}
            className={reached[level] === undefined ? '' : 'is-reached'}
            aria-current={level === now ? 'step' : undefined}
          >
            <span className="rlp-tick">{withdrawalWords.tick(reached[level])}</span>
            <strong>{words[level].name}</strong>
            <span>{words[level].says}</span>
            <span>{words[level].risk}</span>
            <span>{withdrawalWords.real(words[level].real)}</span>
          </li>
        ))}
      </ol>
      <p>
        <strong>{withdrawalWords.question}</strong> {why} {withdrawalWords.clock}
      </p>
    </section>
  );
}
