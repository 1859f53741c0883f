/** The page at `#/mining`: a real race between miners plays, with the odds of all such races. */

import { type ReactNode, useEffect, useMemo } from 'react';
import * as v from 'valibot';
import { Choice } from '../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabCard, LabPage, NoFigure } from '../../../app/lab/lab-page.tsx';
import type { BarPhase } from '../../../app/player/phase-names.tsx';
import { Player } from '../../../app/player/player.tsx';
import { defineRoute, numberAmong } from '../../../app/routes/route.ts';
import { useRoute } from '../../../app/routes/use-route.ts';
import { useAskEach } from '../../../app/store/hooks/use-ask-each.ts';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { useReducedMotion } from '../../../app/store/hooks/use-theme.ts';
import { selectCursor, selectPlaying } from '../../../app/store/state/state.ts';
import { enoughBlocks, likelyWins, undoneByLaw } from '../model/races.ts';
import { patience, type RaceResult } from '../model/real-race.ts';
import { miningWords as words } from '../text/mining.ts';
import { Chains } from './chains.tsx';
import { entry } from './entry.tsx';
import { calls, Odds, Selfish, Undone } from './plots.tsx';
import './mining.css';

const attackers = [10, 20, 30, 40, 45] as const;
const waits = [1, 2, 3, 6, 20] as const;
/** The number of a race is its seed. */
const raceNumbers = Array.from({ length: 20 }, (_, i) => i + 1);

/**
 * `#/mining?attacker=45&blocks=6&race=2` names the attacker's part of all work in percent, the blocks that
 * the payee waits for, and the race that plays. What cannot be read has its default.
 */
export const route = defineRoute(
  '/mining',
  v.object({
    attacker: numberAmong(attackers, 30),
    blocks: numberAmong(waits, 3),
    race: v.optional(numberAmong(raceNumbers, 1)),
  }),
);

export function MiningPage() {
  const { attacker, blocks, race } = useRoute(route).value;
  const { answers, problem } = useAskEach(`${attacker} ${blocks}`, raceNumbers, (engine, seed) =>
    calls(engine, 'mining').race({ attacker, blocks, seed }),
  );
  const shown = race ?? firstToShow(answers);
  const result = answers[shown - 1];
  const enough = useMemo(() => enoughBlocks(attacker / 100), [attacker]);
  return (
    <LabPage
      entry={entry}
      control={
        <Choice
          label={words.wait}
          value={blocks}
          options={waits}
          onChange={(count) => go({ attacker, blocks: count })}
        />
      }
      controlParam="blocks"
      controls={
        <>
          <Choice
            label={words.attacker}
            value={attacker}
            options={attackers}
            textOf={words.percent}
            onChange={(percent) => go({ attacker: percent, blocks })}
          />
          <Races
            expectation={describeExpectation(attacker / 100, blocks)}
            results={answers}
            shown={shown}
            onChange={(index) => go({ attacker, blocks, race: index })}
          />
        </>
      }
      aside={
        <LabCard title={words.riskTitle}>
          <Odds percent={attacker} blocks={blocks} waits={answers.length < raceNumbers.length} />
        </LabCard>
      }
      conclusion={
        <Conclusion
          says={
            <>
              <b>{words.risk(blocks, undoneByLaw(attacker / 100, blocks))}</b>{' '}
              {words.enough(enough, attacker)}
            </>
          }
        />
      }
      details={<Details attacker={attacker} />}
    >
      {result === undefined ? <NoFigure problem={problem} /> : <PlayedRace race={result} blocks={blocks} />}
    </LabPage>
  );
}

/** With reduced motion, the race opens at the moment that decides it. */
function PlayedRace({ race, blocks }: { readonly race: RaceResult; readonly blocks: number }): ReactNode {
  const { session, decidedAt } = race;
  useFinishRace(race);
  const at = useReducedMotion() ? decidedAt : undefined;
  const paid = race.scores.find(({ isPaid }) => isPaid);
  const phases: BarPhase[] = [{ name: words.waiting, from: 0 }];
  if (paid) phases.push({ name: words.trusted, from: paid.cursor });
  return (
    <Player
      source={{ kind: 'json', value: session }}
      at={at}
      from={0}
      to={decidedAt}
      phases={phases}
      autoplay
    >
      <Chains race={race} blocks={blocks} />
    </Player>
  );
}

/** Playing stops at the first miner that undoes the payment. The race ends when the others have, too. */
function useFinishRace({ endsFrom, decidedAt }: RaceResult): void {
  const { store } = usePage();
  useEffect(
    () =>
      store.subscribe((state, before) => {
        const hasStopped = selectPlaying(before) && !selectPlaying(state);
        const isAtViolation = state.frame?.broken !== undefined && selectCursor(state) === endsFrom;
        if (hasStopped && isAtViolation) state.actions.scrubTo(decidedAt);
      }),
    [store, endsFrom, decidedAt],
  );
}

function go(parameters: Parameters<typeof route.hash>[0]): void {
  location.hash = route.hash(parameters);
}

/** The first race that the attacker wins, or else the first of all. It is 0 until that is known. */
function firstToShow(results: readonly RaceResult[]): number {
  const won = results.findIndex(({ ending }) => ending === 'undone') + 1;
  return won === 0 && results.length === raceNumbers.length ? 1 : won;
}

/** What the formula expects of the races. Giving up matters only to an attacker with much of the work. */
function describeExpectation(power: number, blocks: number): string {
  const patient = undoneByLaw(power, blocks);
  const impatient = undoneByLaw(power, blocks, { patience });
  const differs = patient - impatient >= 0.005;
  const risk = differs ? impatient : patient;
  const { fewest, most } = likelyWins(risk, raceNumbers.length);
  const likely = words.likely(risk, fewest, most);
  return differs ? `${words.impatient} ${likely}` : likely;
}

interface RacesProps {
  readonly expectation: string;
  readonly results: readonly RaceResult[];
  readonly shown: number;
  readonly onChange: (race: number) => void;
}

function Races({ expectation, results, shown, onChange }: RacesProps) {
  const isDone = results.length === raceNumbers.length;
  const undone = results.filter(({ ending }) => ending === 'undone').length;
  return (
    <div className="mining-races flex-column" role="radiogroup" aria-label={words.races}>
      <p>
        <b>{isDone ? words.undoneIn(undone, results.length) : words.running}</b> {isDone && expectation}
      </p>
      <div className="segmented">
        {raceNumbers.map((race) => (
          <label key={race} className={results[race - 1]?.ending === 'undone' ? 'is-undone' : undefined}>
            <input
              type="radio"
              name="race"
              aria-label={words.race(race, results[race - 1]?.ending)}
              checked={race === shown}
              onChange={() => onChange(race)}
            />
            {race}
          </label>
        ))}
      </div>
    </div>
  );
}

function Details({ attacker }: { readonly attacker: number }) {
  return (
    <>
      <Fold title={words.exact}>
        <Undone percent={attacker} />
      </Fold>
      <Fold title={words.selfish}>
        <Selfish />
      </Fold>
    </>
  );
}
