/** The page at `#/mining`: two races between miners, by chance and by formula. */

import { useEffect } from 'react';
import { LabHead } from '../../../app/parts/lab-head.tsx';
import { useRoute } from '../../../app/routes/use-route.ts';
import { useUi } from '../../../app/store/hooks/use-store.ts';
import { selfishByChance, selfishByLaw, undoneByChance, undoneByLaw, undoneByPaper } from '../model/races.ts';
import { miningWords as words } from '../text/mining.ts';
import { RacePlot } from './race-plot.tsx';
import { attackers, route } from './route.ts';
import { useEstimates } from './use-estimates.ts';
import './mining.css';

const runs = 100_000;

export function MiningPage() {
  const { attacker } = useRoute(route).value;
  // On a phone the stage would open as far down as this page was scrolled.
  useEffect(() => () => void scrollTo(0, 0), []);
  return (
    <div className="mining">
      <LabHead title={words.question} says={words.setting} />
      <main className="mining-main">
        <p>{words.mining}</p>
        <nav className="mining-choice" aria-label={words.attacker}>
          <span>{words.attacker}</span>
          {attackers.map((one) => (
            <a
              key={one}
              className="button"
              href={route.hash({ attacker: one })}
              aria-current={one === attacker ? 'true' : undefined}
            >
              {one} %
            </a>
          ))}
        </nav>
        <Undone percent={attacker} />
        <h2>{words.selfish}</h2>
        <Selfish />
        <p className="hint">{words.runs}</p>
      </main>
    </div>
  );
}

const confirmations = Array.from({ length: 20 }, (_, i) => i + 1);

function Undone({ percent }: { readonly percent: number }) {
  const power = percent / 100;
  const found = useEstimates(`${percent}`, confirmations.length, (i) =>
    undoneByChance(power, confirmations[i] ?? 1, runs),
  );
  const lineOf = (law: typeof undoneByLaw) => confirmations.map((one) => [one, law(power, one)] as const);
  let enough = 1;
  while (undoneByLaw(power, enough) >= 0.01) enough++;
  return (
    <section className="mining-race">
      <RacePlot
        title={words.undone}
        xName={words.blocks}
        x={[0.5, confirmations.length + 0.5]}
        xText={String}
        lines={[
          { name: words.law, look: 'law', points: lineOf(undoneByLaw) },
          { name: words.paper, look: 'paper', points: lineOf(undoneByPaper) },
        ]}
        dots={found.map((estimate, i) => ({ x: i + 1, estimate, law: undoneByLaw(power, i + 1) }))}
      />
      <div>
        <p className="mining-answer">{words.enough(percent, enough)}</p>
        <p>{words.never}</p>
        <ul className="mining-key">
          <li className="is-chance">{words.chance}</li>
          <li className="is-law">{words.law}</li>
          <li className="is-paper">{words.paper}</li>
        </ul>
        <Watch scenario="secret-chain" text={words.watchUndone} />
      </div>
    </section>
  );
}

const miners = [5, 10, 15, 20, 25, 30, 35, 40, 45] as const;
const followers = [0, 50, 100] as const;
const races = followers.flatMap((follow) => miners.map((miner) => ({ follow, miner })));

function Selfish() {
  const found = useEstimates('selfish', races.length, (i) => {
    const { miner = 5, follow = 0 } = races[i] ?? {};
    return selfishByChance(miner / 100, follow / 100, runs);
  });
  return (
    <section className="mining-race">
      <RacePlot
        title={words.part}
        xName={words.work}
        x={[0, 46]}
        xText={(percent) => `${percent} %`}
        lines={[
          ...followers.map((follow) => ({
            name: `${follow}`,
            look: `follow-${follow}` as const,
            points: miners.map((miner) => [miner, selfishByLaw(miner / 100, follow / 100)] as const),
          })),
          { name: 'honest', look: 'paper', points: miners.map((miner) => [miner, miner / 100] as const) },
        ]}
        dots={found.map((estimate, i) => {
          const { miner = 5, follow = 0 } = races[i] ?? {};
          return {
            x: miner,
            estimate,
            law: selfishByLaw(miner / 100, follow / 100),
            shift: (follow - 50) / 6,
          };
        })}
      />
      <div>
        <p>{words.hidden}</p>
        <p>{words.tie}</p>
        <ul className="mining-key">
          {followers.toReversed().map((follow) => (
            <li key={follow} className={`is-follow-${follow}`}>
              {words.following[follow]}
            </li>
          ))}
          <li className="is-paper">{words.honest}</li>
        </ul>
        <Watch scenario="selfish-miner" text={words.watchSelfish} />
      </div>
    </section>
  );
}

/** The races need no protocol. They link to its scenarios if the catalogue has them. */
function Watch({ scenario, text }: { readonly scenario: string; readonly text: string }) {
  const exists = useUi(({ catalogue }) => catalogue.some(({ id }) => id === scenario));
  return (
    exists && (
      <a className="button" href={`#/${scenario}`}>
        {text}
      </a>
    )
  );
}
