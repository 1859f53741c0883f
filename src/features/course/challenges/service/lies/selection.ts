/**
 * Shows the player's selection in a choice. Two moves can get in each other's way, so each further option is
 * tried together with the selected ones. It is refused unless every receiver then hears what the ring shows.
 */

import type { ChoiceReceiver } from '../../../../../session/frames/liar-choice.ts';
import { nullIfImpossible } from '../../../script/model/mistake.ts';
import { findOption } from '../../../script/service/restricted.ts';
import type { PlayerTurn } from '../../model/challenge-state.ts';
import { applySelection, type LieMove, type MenuLie } from '../../model/menu-lie.ts';
import { listOffers } from '../offers.ts';
import type { GameState } from '../state.ts';
import { hear } from './rehearse.ts';

/** Plays these turns from the moment at which the choice was opened. */
type PlayAfter = (turns: readonly PlayerTurn[]) => Promise<GameState>;

const IN_CONFLICT = 'Together with your other choices, this would not be what the replicas hear.';

export async function withSelection(
  lie: MenuLie,
  made: readonly PlayerTurn[],
  playAfter: PlayAfter,
): Promise<MenuLie> {
  if (made.length === 0) return lie;
  const receivers: ChoiceReceiver[] = [];
  for (const receiver of listSelected(lie, made)) {
    const cannot = { ...receiver.cannot };
    for (const move of lie.moves) {
      if (move.receiver !== receiver.replica || move.option === receiver.hears) continue;
      const reason = await findObstacle(lie, made, move, playAfter);
      if (reason !== null) cannot[move.option] ??= reason;
    }
    receivers.push({ ...receiver, cannot });
  }
  return { ...lie, choice: { ...lie.choice, receivers } };
}

function listSelected({ choice, moves }: MenuLie, made: readonly PlayerTurn[]): readonly ChoiceReceiver[] {
  return choice.receivers.map((receiver) => {
    const move = moves.find((one) => one.receiver === receiver.replica && made.includes(one.turn));
    return move === undefined ? receiver : { ...receiver, hears: move.option };
  });
}

/** Null if the move can be added to the selection. */
async function findObstacle(
  lie: MenuLie,
  made: readonly PlayerTurn[],
  move: LieMove,
  playAfter: PlayAfter,
): Promise<string | null> {
  const turns = applySelection(lie, made, { [move.receiver]: move.option });
  const game = await nullIfImpossible(playAfter(turns));
  if (game === null) {
    const before = await nullIfImpossible(playAfter(turns.slice(0, -1)));
    return (before && (await findRefusal(before, move.turn))) ?? IN_CONFLICT;
  }
  const { liar, options } = lie.choice;
  const hearing = await hear(game.scene, liar, lie.subject);
  const isAsShown = listSelected(lie, turns).every(
    ({ replica, hears }) => findOption(options, hearing(replica)) === hears,
  );
  return isAsShown ? null : IN_CONFLICT;
}

async function findRefusal(game: GameState, turn: PlayerTurn): Promise<string | null> {
  const offers = await listOffers(game);
  return offers.find((offer) => offer.turn === turn)?.refused ?? null;
}
