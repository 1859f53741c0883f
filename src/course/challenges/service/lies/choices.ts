/** Arranges the lies of a replica's menu as choices: one for each message, with options at each receiver. */
import type { Digest, ReplicaId } from '../../../../core/kernel/ids.ts';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import type { ChoiceOption, ChoiceReceiver, OptionId } from '../../../../session/frames/liar-choice.ts';
import type { MenuLie } from '../../model/menu-lie.ts';
import { type GameState, hidesLiar } from '../state.ts';
import type { HeardValue } from './hearing.ts';
import { listReceivers, type Rehearsed, rehearseMenu } from './rehearse.ts';

type Heard = Rehearsed['hears'];

interface Option {
  readonly id: OptionId;
  readonly heard: Heard;
}

const VALUE_IDS: readonly OptionId[] = ['a', 'b', 'edited'];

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
  const heardNow = (id: ReplicaId): Heard => before.get(id) ?? 'silence';
  const allHeard = [...ids.map(heardNow), ...entries.map(({ hears }) => hears)];
  const values = listValues(allHeard);
  if (values === null) return null;
  const options: Option[] = values.map((heard, index) => ({ id: VALUE_IDS[index] ?? 'edited', heard }));
  if (allHeard.includes('silence')) options.push({ id: 'silence', heard: 'silence' });
  const idOf = (heard: Heard): OptionId => options.find((one) => isSame(one.heard, heard))?.id ?? 'silence';

  // If two entries have the same effect, the second stays in the menu.
  const drawn = entries.filter(
    (entry) =>
      entry === entries.find((one) => one.receiver === entry.receiver && isSame(one.hears, entry.hears)),
  );
  const receivers = ids.map((replica): ChoiceReceiver => {
    const hears = idOf(heardNow(replica));
    const reasons = options.flatMap(({ id, heard }) => {
      const entry = drawn.find((one) => one.receiver === replica && isSame(one.hears, heard));
      const reason = entry === undefined ? explainMissing(game, replica) : entry.offer.refused;
      return id === hears || reason === null ? [] : [[id, reason]];
    });
    return { replica, hears, cannot: Object.fromEntries(reasons) };
  });
  return {
    choice: {
      liar,
      about: subject.about,
      kind: 'vote',
      options: options.map(toOption),
      receivers,
    },
    names: collectNames(values),
    subject,
    moves: drawn.map(({ offer, receiver, hears }) => ({ turn: offer.turn, receiver, option: idOf(hears) })),
  };
}

/** In the order of their letters. Null if they are too many, or if their names do not tell them apart. */
function listValues(allHeard: readonly Heard[]): readonly HeardValue[] | null {
  const all = allHeard.filter((heard) => heard !== 'silence');
  const values = all.filter((value) => value === all.find(({ digest }) => digest === value.digest));
  const names = new Set(values.flatMap(({ letter, label }) => letter ?? label ?? []));
  if (values.length > VALUE_IDS.length || names.size < values.length) return null;
  return [
    ...values.filter(({ letter }) => letter !== null).toSorted(byLetter),
    ...values.filter(({ letter }) => letter === null),
  ];
}

function byLetter(one: HeardValue, other: HeardValue): number {
  return String(one.letter) < String(other.letter) ? -1 : 1;
}

function collectNames(values: readonly HeardValue[]): MenuLie['names'] {
  const letters: Record<Digest, string> = {};
  const payments: Record<Digest, string> = {};
  for (const { digest, letter, payment } of values) {
    if (digest === null || letter === null) continue;
    letters[digest] = letter;
    if (payment !== null) payments[digest] = payment;
  }
  return { letters, payments };
}

function isSame(one: Heard, other: Heard): boolean {
  return one === 'silence' || other === 'silence' ? one === other : one.digest === other.digest;
}

function toOption({ id, heard }: Option): ChoiceOption {
  if (heard === 'silence') return { id, value: null };
  return { id, value: heard.digest, ...(heard.label !== null && { label: heard.label }) };
}

function explainMissing({ moves }: GameState, receiver: ReplicaId): string {
  const reason = `In this challenge, you cannot choose that for R${receiver} now.`;
  return moves.length === 0 ? reason : `${reason} Undo takes back your earlier moves.`;
}
