/** Arranges the lies of a replica's menu as choices: one for each message, with options at each receiver. */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import type { ChoiceReceiver, OptionId } from '../../../../../session/frames/liar-choice.ts';
import { type Allowed, findOption, restrictOptions } from '../../../script/service/restricted.ts';
import type { MenuLie } from '../../model/menu-lie.ts';
import { type GameState, hidesLiar } from '../state.ts';
import { listReceivers, type Rehearsed, rehearseMenu } from './rehearse.ts';

export async function listLies(game: GameState, liar: ReplicaId): Promise<readonly MenuLie[]> {
  // What a replica is about to say would reveal a hidden liar.
  if (game.outcome !== null || hidesLiar(game)) return [];
  const rehearsed = await rehearseMenu(game, liar);
  const bySubject = groupBy(rehearsed, ({ subject }) => JSON.stringify(subject));
  return [...bySubject.values()].flatMap((entries) => buildChoice(game, liar, entries) ?? []);
}

/** Null if the entries stay in the menu, because they are no lies or cannot be drawn. */
function buildChoice(game: GameState, liar: ReplicaId, entries: readonly Rehearsed[]): MenuLie | null {
  const [first] = entries;
  // A player who may only drop messages is the network, and not a liar.
  const mayLie = entries.some(({ isDrop, offer }) => !isDrop && offer.refused === null);
  if (first === undefined || !mayLie) return null;
  const { before, subject } = first;
  const ids = listReceivers(game, liar);
  const restricted = restrictOptions([...ids.map(before), ...entries.map(({ hears }) => hears)]);
  if (restricted === null) return null;
  const { options, names } = restricted;
  const idOf = (heard: Allowed): OptionId => findOption(options, heard) ?? 'silence';
  const findEntry = (replica: ReplicaId, id: OptionId): Rehearsed | undefined =>
    entries.find(({ receiver, hears }) => receiver === replica && idOf(hears) === id);

  // If two entries have the same effect, the second stays in the menu.
  const drawn = entries.filter((entry) => entry === findEntry(entry.receiver, idOf(entry.hears)));
  const receivers = ids.map((replica): ChoiceReceiver => {
    const hears = idOf(before(replica));
    const reasons = options.flatMap(({ id }) => {
      const entry = findEntry(replica, id);
      const reason = entry === undefined ? explainMissing(game, replica) : entry.offer.refused;
      return id === hears || reason === null ? [] : [[id, reason]];
    });
    return { replica, hears, cannot: Object.fromEntries(reasons) };
  });
  return {
    choice: { liar, about: subject.about, kind: 'vote', options, receivers },
    names,
    subject,
    moves: drawn.map(({ offer, receiver, hears }) => ({ turn: offer.turn, receiver, option: idOf(hears) })),
  };
}

function explainMissing({ moves }: GameState, receiver: ReplicaId): string {
  const reason = `In this challenge, you cannot choose that for R${receiver} now.`;
  return moves.length === 0 ? reason : `${reason} Undo takes back your earlier moves.`;
}
