/** The plots of the lab: what chance gives in many races, against the formulas. */

import { scenarioHash } from '../../../app/routes/scenario-hash.ts';
import { useAskEach } from '../../../app/store/hooks/use-ask-each.ts';
import { useCatalogue } from '../../../app/store/hooks/use-catalogue.ts';
import { featureCalls } from '../../../engine/feature-calls.ts';
import { selfishByLaw, undoneByLaw, undoneByPaper } from '../model/races.ts';
import type { service } from '../service.ts';
import { miningWords as words } from '../text/mining.ts';
import { PlotTable } from './plot-table.tsx';
import { type Dot, RacePlot } from './race-plot.tsx';

export const calls = featureCalls<typeof service>;

/** The races behind one dot. The small plot takes fewer, because a run plays beside it. */
const tries = { small: 10_000, large: 100_000 } as const;

const confirmations = Array.from({ length: 20 }, (_, i) => i + 1);
const blocksAxis = { xName: words.blocks, x: [0.5, confirmations.length + 0.5], xText: String } as const;

function useUndone(percent: number, runs: number, asked = confirmations): readonly Dot[] {
  const power = percent / 100;
  const { answers } = useAskEach(`${percent} ${asked.length}`, asked, (engine, count) =>
    calls(engine, 'mining').undone(power, count, runs),
  );
  return answers.map((estimate, i) => ({ x: i + 1, estimate, law: undoneByLaw(power, i + 1) }));
}

function curvePoints(law: typeof undoneByLaw, percent: number) {
  return confirmations.map((confirmation) => [confirmation, law(percent / 100, confirmation)] as const);
}

interface OddsProps {
  readonly percent: number;
  /** Its dot is marked. */
  readonly blocks: number;
  /** The engine has more urgent work, so the dots come later. */
  readonly waits: boolean;
}

/** The small plot beside the run. */
export function Odds({ percent, blocks, waits }: OddsProps) {
  return (
    <RacePlot
      {...blocksAxis}
      title={words.odds(tries.small)}
      summary={words.curve(curvePoints(undoneByLaw, percent))}
      lines={[{ name: words.law, look: 'law', points: curvePoints(undoneByLaw, percent) }]}
      dots={useUndone(percent, tries.small, waits ? [] : confirmations)}
      marked={blocks}
    />
  );
}

export function Undone({ percent }: { readonly percent: number }) {
  const power = percent / 100;
  const dots = useUndone(percent, tries.large);
  return (
    <>
      <section className="mining-race lab-row">
        <RacePlot
          {...blocksAxis}
          title={words.undone}
          lines={[
            { name: words.law, look: 'law', points: curvePoints(undoneByLaw, percent) },
            { name: words.paper, look: 'paper', points: curvePoints(undoneByPaper, percent) },
          ]}
          dots={dots}
        />
        <div className="inset">
          <p>{words.mining}</p>
          <p>{words.never}</p>
          <p>{words.ties}</p>
          <ul className="mining-key">
            <li className="is-chance">{words.chance}</li>
            <li className="is-law">{words.law}</li>
            <li className="is-paper">{words.paper}</li>
          </ul>
          <p className="hint">{words.runs(tries.large)}</p>
          <Watch scenario="secret-chain" text={words.watchUndone} />
        </div>
      </section>
      <PlotTable
        title={words.undone}
        xName={words.blocks}
        columns={[words.chance, words.law, words.headStart, words.paper]}
        rows={confirmations.map((blocks, index) => ({
          x: String(blocks),
          shares: [
            dots[index]?.estimate.share,
            undoneByLaw(power, blocks),
            undoneByLaw(power, blocks, { headStart: 1 }),
            undoneByPaper(power, blocks),
          ],
        }))}
      />
    </>
  );
}

const miners = [5, 10, 15, 20, 25, 30, 35, 40, 45] as const;
const followers = [0, 50, 100] as const;
const races = followers.flatMap((follow) => miners.map((miner) => ({ follow, miner })));

export function Selfish() {
  const { answers } = useAskEach('selfish', races, (engine, { miner, follow }) =>
    calls(engine, 'mining').selfish(miner / 100, follow / 100, tries.large),
  );
  return (
    <>
      <section className="mining-race lab-row">
        <RacePlot
          title={words.part}
          xName={words.work}
          x={[0, 46]}
          xText={words.percent}
          lines={[
            ...followers.map((follow) => ({
              name: `${follow}`,
              look: `follow-${follow}` as const,
              points: miners.map((miner) => [miner, selfishByLaw(miner / 100, follow / 100)] as const),
            })),
            { name: 'honest', look: 'paper', points: miners.map((miner) => [miner, miner / 100] as const) },
          ]}
          dots={answers.map((estimate, i) => {
            const { miner = 5, follow = 0 } = races[i] ?? {};
            return {
              x: miner,
              estimate,
              law: selfishByLaw(miner / 100, follow / 100),
              shift: (follow - 50) / 6,
            };
          })}
        />
        <div className="inset">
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
      <PlotTable
        title={words.part}
        xName={words.work}
        columns={[words.chance, words.law]}
        rows={races.map(({ miner, follow }, index) => ({
          x: words.followers(miner, follow),
          shares: [answers[index]?.share, selfishByLaw(miner / 100, follow / 100)],
        }))}
      />
    </>
  );
}

/** The plots need no protocol. They link to its scenarios if the catalogue has them. */
function Watch({ scenario, text }: { readonly scenario: string; readonly text: string }) {
  const entry = useCatalogue(true, scenario)?.find(({ id }) => id === scenario);
  return entry && <a href={scenarioHash(entry.protocol, scenario)}>{text}</a>;
}
