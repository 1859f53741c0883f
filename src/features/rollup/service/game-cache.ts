/**
 * The story that the visitor plays. The page names all choices so far, and the last game goes on if it can.
 */
import type { Problem } from '../../../session/open/call.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import type { SessionSource } from '../../../session/run/sources.ts';
import { bestChoice, type DecisionPoint, type RollupGame, startGame } from '../game/game.ts';
import type { ReplicaRoots } from '../game/scene.ts';
import type { StoryScene } from '../game/story-scenes.ts';
import { rollupPaceMs } from '../model/play/scenario.ts';
import type { RollupChoice, RollupSide } from '../text/rollup.ts';
import type { RollupLie } from '../text/stories.ts';
import { replicaRootsAt } from './batch-status.ts';

export interface Decisions {
  readonly lie: RollupLie;
  /** Null for a spectator, who gets the whole story. */
  readonly side: RollupSide | null;
  readonly choices: readonly RollupChoice[];
}

export interface Story extends DecisionPoint {
  readonly scenes: readonly (StoryScene & { readonly replicas: readonly ReplicaRoots[] })[];
}

/** No story has this many decisions. */
const maxChoices = 100;

export interface StoryRun {
  readonly source: SessionSource;
  /** The cursor at which the story starts, after the rollup was set up. */
  readonly at: number;
}

/** @param size payments of the batch that a story is about */
export function createGameCache(size: number) {
  let last: (Decisions & { readonly game: RollupGame }) | null = null;
  const gameOf = ({ lie, side, choices }: Decisions): RollupGame => {
    const goesOn =
      last?.lie === lie && last.side === side && last.choices.every((choice, at) => choice === choices[at]);
    const { game, choices: done } = last && goesOn ? last : { game: openGame(lie, side, size), choices: [] };
    for (const choice of choices.slice(done.length)) game.choose(choice);
    last = { lie, side, choices, game };
    return game;
  };
  return {
    /** Replicas order the story's rows, and each scene gets what they hold after its last row. */
    async story(decisions: Decisions): Promise<Story | Problem> {
      const game = gameOf(decisions);
      const { moment } = game;
      const run = await beginRun(sourceOf(game));
      if ('problem' in run) return run;
      const scenes: Story['scenes'][number][] = [];
      for (const scene of moment.scenes) {
        const cursor = await runUntil(run, scene.rows * rollupPaceMs * 1_000);
        scenes.push({ ...scene, replicas: replicaRootsAt(run, cursor) });
      }
      const [lastScene, { end }] = [scenes.at(-1), moment];
      if (lastScene && end) scenes.push({ ...lastScene, end, isResult: true });
      return { ...moment, scenes };
    },
    async run(decisions: Decisions): Promise<StoryRun | Problem> {
      const game = gameOf(decisions);
      const source = sourceOf(game);
      const run = await beginRun(source);
      return 'problem' in run ? run : { source, at: await runUntil(run, game.startsAt) };
    },
  };
}

/** Plays up to the visitor's first decision, or to the end if there is none. */
function openGame(lie: RollupLie, side: RollupSide | null, size: number): RollupGame {
  const game = startGame(lie, side ?? 'watcher', size);
  for (let made = 0; game.moment.end === null && made < maxChoices; made++) {
    const choice = bestChoice(game.moment);
    if (side !== null && choice !== 'next') break;
    game.choose(choice);
  }
  return game;
}

function sourceOf(game: RollupGame): SessionSource {
  return { kind: 'json', value: game.runWith('pbft') };
}

async function beginRun(source: SessionSource): Promise<PageRun | Problem> {
  const session = readSession(source);
  return 'problem' in session ? session : PageRun.begin(session, null, null);
}

/** Returns the cursor at this time. */
async function runUntil(run: PageRun, time: number): Promise<number> {
  await run.extend(() => (run.assembly.engine.nextTime ?? 0) > time);
  return run.recording.log.index.cursorAt(time);
}
