/** Plays the turns of an audit again, with its rule restored. */
import { withoutFlaw } from '../../model/challenge.ts';
import type { Repair } from '../../model/presentation.ts';
import { beginGame } from '../begin.ts';
import { buildChecklist } from '../describe-game.ts';
import type { GameState } from '../state.ts';
import { answerTry } from './answer.ts';
import { describeBalances } from './balances.ts';
import { replayToEnd } from './replay.ts';
import { playingShot } from './shots.ts';

export async function replayRepaired({ challenge, scene, turns }: GameState): Promise<Repair> {
  const begun = await beginGame(withoutFlaw(challenge), scene.run.session.seed);
  const games = await replayToEnd([begun], turns);
  const game = games.at(-1) ?? begun;
  const answer = await answerTry(game, games.slice(0, -1));
  const shot = answer?.shot ?? (await playingShot(game));
  return {
    shot: { ...shot, from: begun.scene.cursor },
    checklist: await buildChecklist(game),
    balances: challenge.language === undefined ? describeBalances(game.scene) : '',
    goesOn: shot.to < game.scene.cursor,
    isSolved: game.outcome === 'solved',
  };
}
