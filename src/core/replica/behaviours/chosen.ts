/**
 * Applies the user's choices to a lie. A choice moves receivers between the two sides of the lie, which then
 * makes their messages as it always does. It may also edit these messages, or leave them out. So a liar that
 * is played by hand can say only what its lie and its protocol's lie kit can make.
 */
import {
  CHOSEN_RULE,
  type Choice,
  type ChosenVersion,
  isSameStatement,
  type Side,
  statementOf,
} from '../../kernel/choice.ts';
import { withoutRelayed } from '../../kernel/commands/relayed.ts';
import type { Effect } from '../../kernel/effect.ts';
import type { Endpoint, ReplicaId, TimeUs } from '../../kernel/ids.ts';
import type { Behaviour, LieEdits, LieOutcome, LieTurn } from '../../kernel/lie.ts';
import { remembered } from '../../kernel/maps/remembered.ts';
import type { Message } from '../../kernel/message.ts';
import type { Manifest } from '../../kernel/protocol.ts';
import { alterMessage } from '../swap-requests.ts';
import { behaviourFor, type Lie, listLies } from './combined.ts';
import { type OutgoingCopy, perCopy } from './outgoing.ts';
import { replicasIn, type Sides, sidesOrHalves } from './parameters.ts';
import type { Postponement } from './put-off.ts';

export interface TimedChoice extends Choice {
  readonly at: TimeUs;
}

export interface ChosenLie extends Lie {
  /** The latest choices, oldest first. Absent: the user has made none. */
  readonly choices?: readonly TimedChoice[];
  /** The sides before the first of these choices. Absent: those of the lie's parameters. */
  readonly sides?: Sides;
  /** From the latest choice that puts requests off. */
  readonly postponement?: Postponement;
}

type Cluster = Pick<LieTurn['ctx'], 'self' | 'replicas'>;

/** A liar remembers this many choices. Older ones concern only the resends of old messages. */
const MAX_CHOICES = 64;

export function addChoice(lie: ChosenLie, choice: TimedChoice, cluster: Cluster): ChosenLie {
  const all = [...endStandingChoice(lie).choices, choice];
  const forgotten = all.slice(0, -MAX_CHOICES);
  const waits = choice.putsOff && { postponement: { at: choice.at, names: choice.putsOff } };
  return { ...lie, ...waits, choices: all.slice(-MAX_CHOICES), sides: sidesAfter(lie, forgotten, cluster) };
}

/** The same lie, whose choices hold only for their own statements. */
export function endStandingChoice(lie: ChosenLie): ChosenLie & Required<Pick<ChosenLie, 'choices'>> {
  const choices = (lie.choices ?? []).map(({ stands: _stands, ...choice }) => choice);
  return { ...lie, choices };
}

/** The behaviour of a lie, with its choices if it has any. */
export function behaviourWithChoices(lie: ChosenLie, manifest: Manifest): Behaviour | undefined {
  const { choices = [] } = lie;
  const plain = behaviourFor(lie, manifest.behaviours);
  if (plain === undefined || choices.length === 0) return plain;
  return {
    ...plain,
    hears(input, turn) {
      const changed = withParameters(lie, listeningSides(lie, turn.ctx));
      const behaviour = behaviourFor(changed, manifest.behaviours);
      return behaviour?.hears?.(input, { ...turn, parameters: changed.parameters }) ?? true;
    },
    // Every remembered choice looks at every copy of a message, so its summary is made only once.
    outbound: (turn) =>
      manifest.behaviours[lie.as]?.sideLabels
        ? outboundByLabel(lie, turn, manifest)
        : outbound(lie, turn, { ...manifest, summary: remembered(manifest.summary) }),
  };
}

/** A lie with named sides carries the choice out itself. It runs only once, so its luck stays the same. */
function outboundByLabel(lie: ChosenLie, turn: LieTurn, manifest: Manifest): LieOutcome {
  const { choices = [] } = lie;
  const last = choices.at(-1);
  const sides = sidesAfter(lie, choices, turn.ctx);
  const stands = last?.stands === true && last.versions.some(({ side, to }) => side === 'a' && to.length > 0);
  const changed = withParameters(lie, { ...sides, isChosen: stands || last?.at === turn.ctx.now });
  const behaviour = behaviourFor(changed, manifest.behaviours);
  return behaviour?.outbound({ ...turn, parameters: changed.parameters }) ?? turn;
}

function outbound(lie: ChosenLie, turn: LieTurn, manifest: Manifest): LieOutcome {
  const { choices = [] } = lie;
  const { ctx } = turn;
  const current = choices.filter(({ at }) => at === ctx.now);
  const isChosen = current.length > 0 || choices.at(-1)?.stands === true;
  const listensTo = listeningSides(lie, ctx);
  const runLie = (parameters: object): LieOutcome => {
    const changed = withParameters(lie, { ...parameters, listensTo });
    const behaviour = behaviourFor(changed, manifest.behaviours);
    return behaviour?.outbound({ ...turn, parameters: changed.parameters }) ?? turn;
  };

  const sides = sidesAfter(lie, choices, ctx);
  const outcome = runLie({ ...sides, isChosen });
  let effects = outcome.effects;
  const isSending = effects.some(({ kind }) => kind === 'send' || kind === 'broadcast' || kind === 'reply');
  for (const choice of isSending ? choices : []) {
    const isOutdated = choices.some((later) => later.at > choice.at && isSameStatement(later, choice));
    if (choice.at !== ctx.now && !isOutdated)
      effects = perCopy(effects, ctx, (copy) => applyLater(choice, copy, sides, turn, manifest));
  }
  if (current.length === 0) return { ...outcome, effects };

  // A side's version is what the lie says if everybody is on that side, as when the options were found.
  const named = current.flatMap(({ versions }) => versions.flatMap(({ to }) => to));
  const everybody = [...new Set([...sides.a, ...sides.b, ...named])];
  const bySide = {
    a: runLie({ a: everybody, b: [], isChosen }).effects,
    b: runLie({ a: [], b: everybody, isChosen }).effects,
  };
  for (const choice of current.toReversed()) effects = applyNow(choice, effects, bySide, turn, manifest);
  const possible = [...runLie({}).effects, ...bySide.a, ...bySide.b];
  const records = current.flatMap((choice) => recordVersions(choice, possible, turn, manifest));
  return { ...outcome, effects: [...effects, ...records] };
}

/** In its own instant, a choice gives each receiver the messages of the side that was chosen for it. */
function applyNow(
  choice: Choice,
  effects: readonly Effect[],
  bySide: Readonly<Record<Side, readonly Effect[]>>,
  turn: LieTurn,
  manifest: Manifest,
): readonly Effect[] {
  const sourceFor = ({ to }: OutgoingCopy): Side | undefined => {
    const version = findVersion(choice, to);
    return version?.copyOf ?? version?.side;
  };
  const chosen = (['a', 'b'] as const).flatMap((side) =>
    listCopies(bySide[side], choice, turn, manifest).filter((copy) => sourceFor(copy) === side),
  );
  const others = perCopy(effects, turn.ctx, (copy) =>
    isAbout(choice, copy.message, manifest) && sourceFor(copy) !== undefined ? [] : [copy],
  );
  return perCopy([...chosen, ...others], turn.ctx, (copy) => tell(choice, copy, turn, manifest));
}

function findVersion({ versions }: Choice, receiver: Endpoint): ChosenVersion | undefined {
  return versions.find(({ to }) => to.some((id) => id === receiver));
}

/** After its instant, a choice applies to resends and late versions. If it stands, it applies to all. */
function applyLater(
  choice: Choice,
  copy: OutgoingCopy,
  sides: Sides,
  turn: LieTurn,
  manifest: Manifest,
): readonly Effect[] {
  if (copy.kind !== 'send') return [copy];
  const version = findVersion(choice, copy.to);
  if (isAbout(choice, copy.message, manifest)) {
    const source = version?.copyOf ?? version?.side;
    const isFromOtherSide = source !== undefined && !sides[source].includes(copy.to);
    return isFromOtherSide ? [] : tell(choice, copy, turn, manifest);
  }
  if (choice.stands !== true) return tell(choice, copy, turn, manifest);
  if (choice.nothing?.includes(copy.to)) return [];
  // An edit that stands in for the other side's message names one value, so it cannot be repeated.
  const edits = version?.side === undefined ? version?.edits : undefined;
  const isSameType = manifest.summary(copy.message).type === choice.type;
  return [edits && isSameType ? edit(copy, edits, turn, manifest) : copy];
}

/** The copy as it was chosen. A receiver that is to hear nothing does not get it in a wrapper either. */
function tell(choice: Choice, copy: OutgoingCopy, turn: LieTurn, manifest: Manifest): readonly Effect[] {
  if (copy.kind !== 'send') return [copy];
  const isSilent = choice.nothing?.includes(copy.to) === true;
  if (isAbout(choice, copy.message, manifest)) {
    const edits = findVersion(choice, copy.to)?.edits;
    return isSilent ? [] : [edits ? edit(copy, edits, turn, manifest) : copy];
  }
  const relayed = manifest.summary(copy.message).relayed ?? [];
  if (!isSilent || !relayed.some(({ type }) => type === choice.type)) return [copy];
  const rest = withoutRelayed(copy.message, (inner) => isAbout(choice, inner, manifest));
  return rest === null ? [] : [{ ...copy, message: rest }];
}

/** If the lie kit refuses the edits, the result says why, and nothing is sent in place of the message. */
function edit(
  copy: OutgoingCopy & { kind: 'send' },
  edits: LieEdits,
  turn: LieTurn,
  { lies }: Manifest,
): Effect {
  const message = alterMessage(lies, copy.message, edits, turn);
  if (!('refused' in message)) return { ...copy, message };
  const because = { self: turn.ctx.self, type: copy.message.type, to: [copy.to], why: message.refused };
  return { kind: 'cite', rule: 'lie/unsent', because };
}

/**
 * Records what the lie could have said. Its values then keep their letters, whoever hears them, and the
 * statement can be found even if nobody does.
 */
function recordVersions(
  choice: Choice,
  effects: readonly Effect[],
  turn: LieTurn,
  manifest: Manifest,
): readonly Effect[] {
  const sent = listCopies(effects, choice, turn, manifest).map(({ message }) => message);
  const kept = effects.flatMap((effect) => (effect.kind === 'cite' ? (effect.withheld ?? []) : []));
  const messages = [...sent, ...kept.filter((message) => isAbout(choice, message, manifest))];
  const because = { self: turn.ctx.self, type: choice.type, to: [] };
  const byValue = new Map(messages.map((message) => [manifest.summary(message).digest, message]));
  const records = [...byValue.values()].map(
    (withheld): Effect => ({ kind: 'cite', rule: CHOSEN_RULE, because, withheld }),
  );
  const { nothing = [] } = choice;
  if (records.length === 0 || nothing.length === 0) return records;
  return [{ kind: 'cite', rule: 'lie/nothing', because: { ...because, to: nothing } }, ...records];
}

function listCopies(
  effects: readonly Effect[],
  choice: Choice,
  { ctx }: LieTurn,
  manifest: Manifest,
): readonly OutgoingCopy[] {
  const copies: OutgoingCopy[] = [];
  perCopy(effects, ctx, (copy) => {
    if (isAbout(choice, copy.message, manifest)) copies.push(copy);
    return [];
  });
  return copies;
}

function isAbout(choice: Choice, message: Message, { summary }: Manifest): boolean {
  return isSameStatement(choice, statementOf(summary(message)));
}

/** The sides of a lie after all its choices. */
export function currentSides(lie: ChosenLie, cluster: Cluster): Sides {
  return sidesAfter(lie, lie.choices ?? [], cluster);
}

/** A choice must not change which inputs have led to it. So new sides count for inputs only afterwards. */
function listeningSides(lie: ChosenLie, ctx: LieTurn['ctx']): Sides {
  const earlier = lie.choices?.filter(({ at }) => at !== ctx.now) ?? [];
  return sidesAfter(lie, earlier, ctx);
}

function sidesAfter(lie: ChosenLie, choices: readonly Choice[], cluster: Cluster): Sides {
  const { parameters } = listLies(lie).find((part) => 'a' in part.parameters) ?? lie;
  const first = lie.sides ?? sidesOrHalves(parameters, cluster, replicasIn(parameters.with, cluster));
  const moved = new Map<ReplicaId, Side>();
  for (const { to, side } of choices.flatMap(({ versions }) => versions))
    if (side !== undefined) for (const id of to) moved.set(id, side);
  const membersOf = (side: Side): readonly ReplicaId[] => {
    const stayed = first[side].filter((id) => !moved.has(id));
    const joined = [...moved.keys()].filter((id) => moved.get(id) === side);
    return [...stayed, ...joined].sort((x, y) => x - y);
  };
  return { a: membersOf('a'), b: membersOf('b') };
}

function withParameters(lie: Lie, parameters: object): Lie {
  const also = lie.also?.map((part) => withParameters(part, parameters));
  return { as: lie.as, parameters: { ...lie.parameters, ...parameters }, ...(also && { also }) };
}
