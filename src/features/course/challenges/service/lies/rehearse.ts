/**
 * Finds the entries of a replica's menu that say who hears which value. Each is tried out in a run of its
 * own, and counts if it changes what exactly one honest replica hears. Its label plays no part.
 */

import { isRecord } from '../../../../../core/kernel/form.ts';
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { Intervention } from '../../../../../session/branches/intervention.ts';
import { nullIfImpossible } from '../../../script/model/mistake.ts';
import { atLine } from '../../../script/service/at-line.ts';
import { hearInFlight, hearNext, hearStatement } from '../../../script/service/hearing.ts';
import { afterCommands, type RunPosition } from '../../../script/service/moves.ts';
import { frameAt } from '../../../script/service/reading.ts';
import type { Allowed } from '../../../script/service/restricted.ts';
import { stretchOf } from '../../../script/service/script-state.ts';
import type { Offer } from '../../model/challenge-state.ts';
import type { Subject } from '../../model/menu-lie.ts';
import { parseEffect } from '../effects.ts';
import { type ActVariant, createOffer, listVariants } from '../offers.ts';
import type { GameState } from '../state.ts';

type Hearing = (receiver: ReplicaId) => Allowed;

export interface Rehearsed {
  readonly offer: Offer;
  readonly subject: Subject;
  /** True if the entry only drops messages. */
  readonly isDrop: boolean;
  readonly before: Hearing;
  readonly receiver: ReplicaId;
  readonly hears: Allowed;
}

/** Further entries stay in the menu. */
const MAX_REHEARSALS = 100;

export function listReceivers({ scene }: GameState, liar: ReplicaId): readonly ReplicaId[] {
  const { replicas } = frameAt(stretchOf(scene));
  return replicas.filter(({ id, behaviour }) => id !== liar && behaviour === 'honest').map(({ id }) => id);
}

export async function rehearseMenu(game: GameState, liar: ReplicaId): Promise<readonly Rehearsed[]> {
  const variants = (await listVariants(game)).filter(({ replica }) => replica === liar);
  const turns = new Set<string>();
  const rehearsed: Rehearsed[] = [];
  for (const variant of variants) {
    // Of two entries with one label, a turn plays the first that is offered.
    const offer = turns.has(variant.turn) ? null : await createOffer(game, variant);
    if (offer === null) continue;
    turns.add(offer.turn);
    if (turns.size > MAX_REHEARSALS) break;
    const result = await nullIfImpossible(rehearse(game, liar, variant));
    if (result !== null) rehearsed.push({ ...result, offer });
  }
  return rehearsed;
}

async function rehearse(
  game: GameState,
  liar: ReplicaId,
  { act, bind }: ActVariant,
): Promise<Omit<Rehearsed, 'offer'> | null> {
  const [line, ...others] = act.steps;
  if (line?.key !== 'do' || others.length > 0) return null;
  const { commands = [] } = await atLine(line, () => parseEffect(bind(line).text, game));
  const found = await findSubject(game, liar, commands);
  if (found === null) return null;
  const changedRun = await atLine(line, () => afterCommands(game.scene, commands));
  const isMadeUp = commands.some((command) => command.do === 'say');
  const subject = isMadeUp ? asFurtherMessage(found, game, changedRun, liar) : found;
  const before = await hear(game.scene, liar, subject);
  const after = await hear(changedRun, liar, subject);
  const [receiver, ...alsoChanged] = listReceivers(game, liar).filter(
    (id) => readValue(before(id)) !== readValue(after(id)),
  );
  if (receiver === undefined || alsoChanged.length > 0) return null;
  const isDrop = commands.every((command) => command.do === 'drop');
  return { subject, isDrop, before, receiver, hears: after(receiver) };
}

async function findSubject(
  { scene }: GameState,
  liar: ReplicaId,
  commands: readonly Intervention[],
): Promise<Subject | null> {
  if (commands.length > 0 && commands.every((command) => command.do === 'behave')) {
    const next = await hearNext(scene, liar, ({ label }) => label === undefined);
    return next && { about: next.about, isStanding: true };
  }
  // `alter` and `says` first turn an honest replica into a liar.
  const [type, ...others] = commands
    .filter((command) => command.do !== 'behave')
    .map((command) => findType(scene, liar, command));
  if (type === undefined || others.some((other) => other !== type)) return null;
  return { about: { type }, isStanding: false };
}

/** If all receivers get one value anyway, a made-up message with another value comes in addition to it. */
function asFurtherMessage(
  subject: Subject,
  game: GameState,
  changedRun: RunPosition,
  liar: ReplicaId,
): Subject {
  const listSent = (place: RunPosition) =>
    hearInFlight(place, liar).filter(({ about }) => about.type === subject.about.type);
  const sent = listSent(game.scene);
  const [besides, ...others] = new Set(
    listReceivers(game, liar).map((id) => sent.find(({ to }) => to === id)?.value),
  );
  if (!besides || others.length > 0) return subject;
  return listSent(changedRun).some(({ value }) => value !== besides) ? { ...subject, besides } : subject;
}

/** The type of the liar's message that a command makes up, alters or drops. */
function findType({ run, cursor }: RunPosition, liar: ReplicaId, command: Intervention): string | undefined {
  if (command.do === 'say') return isRecord(command.content) ? String(command.content.type) : undefined;
  if (command.do !== 'alter' && command.do !== 'drop') return undefined;
  const { inFlight } = frameAt({ run, from: cursor, to: cursor });
  return inFlight.find(({ id, from }) => from === liar && id === command.message)?.summary.type;
}

export async function hear(
  place: RunPosition,
  liar: ReplicaId,
  { about, isStanding, besides }: Subject,
): Promise<Hearing> {
  const all = isStanding ? await hearStatement(place, liar, about) : hearInFlight(place, liar);
  const meant = all.filter((heard) => heard.about.type === about.type && heard.value !== besides);
  return (receiver) => meant.find(({ to }) => to === receiver) ?? 'silence';
}

function readValue(heard: Allowed): string | null {
  return heard === 'silence' ? heard : heard.value;
}
