/** Opens a replica's lies on the ring, and turns the player's selection into the turns of its menu. */

import type { PageServices } from '../../../../app/store/hooks/use-store.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { wholeSentence } from '../../../../core/text/names.ts';
import type { ChoiceAnswer } from '../../../../session/frames/liar-choice.ts';
import { applySelection } from '../model/menu-lie.ts';
import { challengeCalls } from './calls.ts';
import { type GameView, isJudged, type Lying, replaceTurns } from './game.ts';

/** The game has no `lying` afterwards if nothing in this replica's menu can be chosen on the ring. */
export function openLies(page: PageServices, game: GameView, liar: ReplicaId): Promise<GameView> {
  return withLies(page, game, { liar, shown: 0, since: game.turns.length });
}

export async function selectLie(
  page: PageServices,
  game: GameView,
  hears: ChoiceAnswer['hears'],
): Promise<GameView> {
  const { lying, turns } = game;
  const lie = lying?.lies[lying.shown];
  if (lying === undefined || lie === undefined) return game;
  const made = applySelection(lie, turns.slice(lying.since), hears);
  const next = await replaceTurns(page, game, [...turns.slice(0, lying.since), ...made]);
  if ('problem' in next) return { ...game, aside: { problem: wholeSentence(next.problem) } };
  return isJudged(next) ? next : withLies(page, next, lying);
}

export function showLie(game: GameView, shown: number): GameView {
  return { ...game, lying: game.lying && { ...game.lying, shown } };
}

export function closeLies(game: GameView): GameView {
  return { ...game, lying: undefined };
}

async function withLies(page: PageServices, game: GameView, open: Omit<Lying, 'lies'>): Promise<GameView> {
  const { challenge, seed, turns } = game;
  const before = turns.slice(0, open.since);
  const made = turns.slice(open.since);
  const lies = await challengeCalls(page.engine).listChallengeLies(
    challenge.text,
    seed,
    before,
    open.liar,
    made,
  );
  return 'problem' in lies || lies.length === 0 ? closeLies(game) : { ...game, lying: { ...open, lies } };
}
