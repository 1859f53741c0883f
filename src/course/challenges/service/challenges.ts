/**
 * The call about challenges. It takes the text of a file and all turns so far. A game has a run of its own,
 * so the open run does not change.
 */
import { call, type Problem } from '../../../session/open/call.ts';
import type { OpenSession } from '../../../session/open/open-session.ts';
import { problemOf } from '../../script/model/mistake.ts';
import { readChallenge } from '../model/challenge.ts';
import type { Standing, Turn } from '../model/standing.ts';
import { beginGame } from './begin.ts';
import { standingOf } from './standing.ts';
import type { Game } from './state.ts';
import { afterTurn } from './turns.ts';

interface Kept {
  readonly text: string;
  /** The page begins a game without a seed, and goes on with the one that the game got. */
  readonly seeds: readonly (number | undefined)[];
  readonly games: [Game, ...Game[]];
}

async function begun(text: string, seed: number | undefined): Promise<Kept> {
  const game = await beginGame(readChallenge({ id: '', text }), seed);
  return { text, seeds: [seed, game.scene.run.session.seed], games: [game] };
}

export function challengeService(session: OpenSession) {
  /** The last game, at its start and after each of its turns. */
  let kept: Kept | null = null;
  async function play(text: string, seed: number | undefined, turns: readonly Turn[]): Promise<Standing> {
    if (kept?.text !== text || !kept.seeds.includes(seed)) kept = await begun(text, seed);
    const { games } = kept;
    let [game] = games;
    for (const [at, turn] of turns.entries()) {
      const known = games[at + 1];
      if (known?.turns.at(-1) === turn) game = known;
      else {
        game = await afterTurn(game, turn);
        games.splice(at + 1, Infinity, game);
      }
    }
    if (game.isCaught) session.revealLiar(game.scene.run.session.scenario);
    return standingOf(game);
  }
  return {
    /** A game that has caught a hidden liar opens the runs with its seed to the full view. */
    playChallenge: call({
      full: (text: string, seed: number | undefined, turns: readonly Turn[]): Promise<Standing | Problem> =>
        play(text, seed, turns).catch(problemOf),
      local: 'same',
    }),
  };
}
