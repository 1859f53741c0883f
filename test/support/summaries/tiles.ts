/** Lets the leader of a drawn run begin to lie at a random moment, and opens a few tiles of its table. */
import { actsAsLeader } from '../../../src/app/stage/glyphs/roles.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import type { LieResult } from '../../../src/session/every-lie/model/groups.ts';
import { listLies } from '../../../src/session/every-lie/model/lies.ts';
import { isSide } from '../../../src/session/frames/liar-choice.ts';
import { findHarm } from '../../../src/session/frames/outcome.ts';
import { takeLiar } from '../app/liar.ts';
import { findTable, readScenario, readWinners } from '../app/lie-table.ts';
import { type Sandbox, sandbox } from '../app/sandbox.ts';
import { good } from '../pages.ts';
import type { DrawnRun } from './draw.ts';
import { readTruth, type Truth } from './truth.ts';

export interface OpenedTile {
  readonly lie: LieResult;
  /** The run that the tile has opened, with all its commands. */
  readonly scenario: Scenario;
  readonly truth: Truth;
  /** What that run decides in the slot of the lie, sorted. */
  readonly winners: readonly string[];
  /** For each proposal: its letter in the table, and in that run. Null if that run never names it. */
  readonly letters: readonly (readonly (string | null)[])[];
  /** True if a client was waiting for its answer when the lie began. */
  readonly isUnderWay: boolean;
}

const TILES = 3;
const DELIVERIES = { beforeLie: 12, toChoice: 20, toEnd: 150 };

/** Yields nothing if the protocol has no such table, or if the liar never gets to propose. */
export async function* openTiles({ rng, scenario, with: withFaults }: DrawnRun): AsyncGenerator<OpenedTile> {
  const page = await sandbox({
    version: 1,
    session: { scenario: withFaults([]), commands: scenario.commands },
  });
  if (!page.now().info.protocol.offersEveryLie) return;
  const { task } = page.now().frame;
  // A sender proposes only once, at the start.
  if (task === undefined) await page.play(rng.whole('deliveries', 0, DELIVERIES.beforeLie));
  const { replicas, clients } = page.now().frame;
  const liar = replicas[task?.sender] ?? replicas.find(actsAsLeader);
  const honest = replicas.filter(({ behaviour }) => behaviour === 'honest');
  // The Lie tool leaves two replicas honest.
  if (liar?.status !== 'up' || !honest.includes(liar) || honest.length < 3) return;
  const isUnderWay = clients.some(({ request }) => request?.state === 'waiting');
  await takeLiar(page, liar.id);
  const choice = await playToTable(page);
  if (choice === null) return;

  const { frame } = page.now();
  const { answers } = listLies(choice, 1);
  for (const index of rng.shuffled('tiles', answers.length).slice(0, TILES)) {
    const lie = good(await page.engine.tryLie(frame.cursor, answers[index]));
    await page.press(page.engine.choose(frame.cursor, answers[index]));
    await playOut(page, lie);
    const scenario = readScenario(page);
    const truth = await readTruth(scenario);
    const winners = await readWinners(page, choice, truth);
    const { recording, length } = page.session.run;
    const offered = choice.options.filter(isSide).flatMap(({ value }) => (frame.letters[value] ? value : []));
    const letters = offered.map((value) => [
      frame.letters[value],
      recording.log.values.letterAt(value, length),
    ]);
    yield { lie, scenario, truth, winners, letters, isUnderWay };
    await page.press(page.engine.undo());
  }
}

async function playToTable(page: Sandbox) {
  for (let left = DELIVERIES.toChoice; left > 0; left--) {
    const choice = findTable(page);
    if (choice !== null) return choice;
    await page.play(1);
  }
  return null;
}

/** A tile tells its run up to the main harm, which need not be the alarm at which Play stops. */
async function playOut(page: Sandbox, { outcome }: LieResult): Promise<void> {
  await page.play(DELIVERIES.toEnd);
  const harm = findHarm(outcome);
  if (harm === null) return;
  await page.press(page.engine.move(page.now().frame.cursor, { kind: 'event', target: harm.event + 1 }));
}
