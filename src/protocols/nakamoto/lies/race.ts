/**
 * A double spend with both payments (Nakamoto 2008, §11). The other miners confirm one payment, while the
 * liar mines a secret chain with a rival payment that only it has received. An honest copy of the liar
 * follows the public chain. Unless the user chooses otherwise, the liar publishes its chain when the payment
 * is confirmed and its own chain is longer.
 */
import {
  atPlace,
  type Behaviour,
  type Copy,
  chainAbove,
  type Effect,
  type Input,
  type LieOutcome,
  perCopy,
  type ReplicaId,
  replicasIn,
  saysOnly,
} from '../../kit/index.ts';
import type { Block } from '../messages.ts';
import { drawLuck, isMining, overtime } from '../mining.ts';
import { races } from '../reasons.ts';
import { cite } from '../rules.ts';
import { confirmationsOf, type NakamotoState, statusOf } from '../state.ts';
import { helper } from './helper.ts';
import {
  getMessage,
  getPayer,
  hopeless,
  isPayment,
  type MinerTurn,
  maxHeight,
  maxHidden,
  minedBlocks,
  miningSpeed,
  percent,
  rest,
  withScaledTimers,
} from './hiding.ts';

interface Race {
  readonly copy: Copy | null;
  /** The height of the last block that both chains share. */
  readonly fork: number;
  /** The length of the public chain. */
  readonly others: number;
  readonly isPaid: boolean;
  /** By replica: the height up to which it has been sent the secret chain. */
  readonly sent: Readonly<Record<ReplicaId, number>>;
  /** True while the liar mines by its own timer, because no payment waits in its chain. */
  readonly isOvertime: boolean;
}

type Parameters = MinerTurn['parameters'];

/** With a smaller part of the work, the liar would usually lose. The same lie can be given any other part. */
const textbookPercent = 60;

const racer: Pick<Required<Behaviour<NakamotoState>>, 'hears' | 'outbound'> = {
  hears(input, { memory, parameters, ctx }) {
    if (memory === 'over' || input.kind !== 'message') return true;
    if (isPayment(input, parameters)) return false;
    return memory === null || getMessage(input).type === 'REQUEST' || isSecret(input, parameters, ctx);
  },
  outbound(turn) {
    const { input, memory, parameters } = turn;
    const starts = isPayment(input, parameters) || isRivalPayment(input, parameters);
    const isOn = memory === null ? starts : memory !== 'over';
    const outcome = isOn ? runRace(turn) : turn;
    const state = isOn && memory === null ? forgetPayment(turn) : turn.state;
    return { effects: withScaledTimers(turn, outcome.effects), memory: outcome.memory, state };
  },
};

export const race: Behaviour<NakamotoState> = {
  title: 'mines a secret chain that pays the same money to somebody else',
  parameters: {
    percent,
    client: { kind: 'client', optional: true, inFilesOnly: true, says: 'Who pays in public. Default: c0.' },
    rival: { kind: 'client', optional: true, inFilesOnly: true, says: 'Who pays in secret. Default: c1.' },
    with: { kind: 'replicas', optional: true, inFilesOnly: true, says: 'The liars that mine for it.' },
    for: { kind: 'replicas', optional: true, inFilesOnly: true, says: 'The one liar for which it mines.' },
  },
  sideLabels: { a: 'Publish', b: 'Keep secret' },
  choiceSentence:
    'Your chain has {length:block}, and the public one has {others:block}. The payment is {payment}.',
  textbook([first, ...helpers], self, isNew) {
    if (self !== first) return { for: [first] };
    return { ...(isNew && { percent: textbookPercent }), ...(helpers.length > 0 && { with: helpers }) };
  },
  isUnfinished: (memory) => memory !== 'over',
  hears: (input, turn) => (turn.parameters.for ? helper : racer).hears(input, turn),
  outbound: (turn) => (turn.parameters.for ? helper : racer).outbound(turn),
};

function runRace(turn: MinerTurn): LieOutcome {
  const { state, ctx, parameters } = turn;
  // Between its start and its end, the memory of this lie is the race.
  const before = (turn.memory as Race | null) ?? startRace(turn);
  const followed = followPublicChain(turn, before);
  const { race } = followed;
  const { length } = state.tip;
  const helpers = replicasIn(parameters.with, ctx);
  const canWin = race.isPaid && length > race.others;
  const decides = length > turn.before.tip.length || (canWin && !before.isPaid);
  const audience = decides ? chooseAudience(turn, canWin || length - race.fork >= maxHidden) : [];
  const receivers = [...helpers, ...audience];
  const effects = [
    ...saysOnly(turn).effects,
    ...followed.effects,
    ...(decides ? [citeDecision(turn, race, audience)] : citeNewHelpers(turn, race)),
    ...receivers.flatMap((to) => sendSecretChain(turn, race, to)),
  ];
  if (audience.length > 0 && length > race.others) return endRace(turn, effects);
  if (isLost(turn, race)) {
    const said = { ctx, effects };
    const score = { self: ctx.self, length, others: race.others, case: 'race' };
    cite(said, 'gives-up', score, () => races(state, race.others, 'gives up the race'));
    return endRace(turn, said.effects);
  }
  const isOvertime = !isMining(state) && !isFarEnoughAhead(turn, race);
  const sent = { ...race.sent, ...Object.fromEntries(receivers.map((to) => [to, length])) };
  return {
    effects: [...effects, ...setTimers(turn, race, isOvertime)],
    memory: { ...race, sent, isOvertime },
  };
}

function startRace({ before: { tip } }: MinerTurn): Race {
  return { copy: null, fork: tip.length, others: tip.length, isPaid: false, sent: {}, isOvertime: false };
}

/** The liar may have received the public payment while it was still honest. */
function forgetPayment({ state, parameters }: MinerTurn): NakamotoState {
  const waiting = state.waiting.filter(({ request }) => request.client !== getPayer(parameters));
  return { ...state, waiting };
}

/** The honest copy hears all that is public, and speaks for the liar. It never mines. */
function followPublicChain(turn: MinerTurn, race: Race): { race: Race; effects: readonly Effect[] } {
  const { input, parameters, ctx } = turn;
  const isPublic = input.kind === 'timer' ? input.timer === 'status' : !isSecret(input, parameters, ctx);
  // The copy must part from the liar before the first secret. An empty message makes it.
  const heard: Input = isPublic ? input : { kind: 'message', from: 'c0', message: null };
  const { copy, effects } = turn.again(race.copy, heard);
  const isPaid = effects.some((effect) => effect.kind === 'reply' && effect.to === getPayer(parameters));
  const helpers: readonly unknown[] = replicasIn(parameters.with, ctx);
  const messages = effects.filter(({ kind }) => kind === 'send' || kind === 'broadcast');
  return {
    race: { ...race, copy, others: Math.max(race.others, maxHeight(effects)), isPaid: race.isPaid || isPaid },
    effects: perCopy(messages, ctx, (message) => (helpers.includes(message.to) ? [] : [message])),
  };
}

/** The honest replicas to which the liar publishes its chain now. */
function chooseAudience({ parameters, ctx }: MinerTurn, isDue: boolean): readonly ReplicaId[] {
  const helpers = replicasIn(parameters.with, ctx);
  const everyone = Array.from({ length: ctx.replicas }, (_, id) => id);
  const textbook = isDue ? everyone : [];
  const chosen = parameters.isChosen ? parameters.a : textbook;
  return replicasIn(chosen, ctx).filter((id) => !helpers.includes(id));
}

/** The rule that tells what the liar does with the last block of its chain, and how the race stands. */
function citeDecision(turn: MinerTurn, race: Race, audience: readonly ReplicaId[]): Effect {
  const { state, ctx } = turn;
  const { length, digest: block } = state.tip;
  const { others } = race;
  const said = { ctx, effects: [] as Effect[] };
  const payment = race.isPaid ? 'confirmed' : 'not confirmed yet';
  const score = { self: ctx.self, length, others, block, payment };
  if (audience.length > 0) {
    const blocks = length - Math.min(...audience.map((to) => race.sent[to] ?? race.fork));
    const because = { ...score, blocks, audience, case: nameOutlook(length, race) };
    cite(said, 'shows', because, () => races(state, others, 'publishes its chain'));
  } else {
    const because = { ...score, case: nameOccasion(turn) };
    cite(said, 'hides', because, () => races(state, others, 'keeps its chain secret'));
  }
  return { ...said.effects[0], withheld: atPlace(state.tree, state.tip).proposal } as Effect;
}

function citeNewHelpers(
  { state, parameters, ctx }: MinerTurn,
  { fork, others, sent }: Race,
): readonly Effect[] {
  const { length } = state.tip;
  const helpers = replicasIn(parameters.with, ctx).filter((id) => (sent[id] ?? fork) < length);
  const said = { effects: [] };
  if (helpers.length > 0) cite(said, 'hides', { self: ctx.self, length, others, helpers, case: 'shares' });
  return said.effects;
}

function nameOutlook(length: number, { others, isPaid }: Race): string {
  if (length <= others) return 'short';
  return isPaid ? 'due' : 'early';
}

function nameOccasion(turn: MinerTurn): string {
  if (minedBlocks(turn).length > 0) return 'mined';
  return turn.state.tip.length > turn.before.tip.length ? 'helped' : 'waits';
}

function sendSecretChain({ state: { tree, tip } }: MinerTurn, race: Race, to: ReplicaId): readonly Effect[] {
  const blocks = chainAbove(tree, atPlace(tree, tip), race.sent[to] ?? race.fork);
  // A block after the fork has its message.
  return blocks.map(({ proposal }) => ({ kind: 'send', to, message: proposal as Block }));
}

/** The liar's STATUS tells its helpers that the race is over. */
function endRace({ state, parameters, ctx }: MinerTurn, effects: readonly Effect[]): LieOutcome {
  const message = statusOf(state);
  const told = replicasIn(parameters.with, ctx).map((to): Effect => ({ kind: 'send', to, message }));
  return { effects: [...effects, ...told, rest], memory: 'over' };
}

/**
 * The other miners may rest once the payment is confirmed. A liar with most of the work would overtake them
 * in any case. For every other liar, a race against nobody would prove nothing.
 */
function isLost(turn: MinerTurn, { others, isPaid }: Race): boolean {
  const behind = others - turn.state.tip.length;
  const othersRest = isPaid && turn.ctx.options.own?.always !== true;
  return behind >= hopeless || (behind >= 0 && othersRest && !hasMajority(turn));
}

/** A liar with most of the work needs no more blocks than it takes to undo the confirmed payment. */
function isFarEnoughAhead(turn: MinerTurn, { fork, others, isPaid }: Race): boolean {
  const toBeat = Math.max(others, fork + confirmationsOf(turn.ctx));
  return !isPaid && turn.state.tip.length > toBeat && hasMajority(turn);
}

function hasMajority({ parameters, ctx }: MinerTurn): boolean {
  const helpers = replicasIn(parameters.with, ctx).length;
  return miningSpeed(parameters, ctx.replicas) + helpers > ctx.replicas - 1 - helpers;
}

/** At most one of the two mining timers runs. One that was set before the lie began is too slow. */
function setTimers(turn: MinerTurn, race: Race, isOvertime: boolean): readonly Effect[] {
  const arm = (timer: string): Effect => ({ kind: 'arm', timer, after: drawLuck(turn.ctx) });
  if (turn.memory === null && isMining(turn.before)) return [arm('mining')];
  const isRunning = race.isOvertime && minedBlocks(turn).length === 0;
  if (isRunning === isOvertime) return [];
  return [isOvertime ? arm(overtime) : rest];
}

function isRivalPayment(input: Input, { rival = 'c1' }: Parameters): boolean {
  return input.kind === 'message' && input.from === rival;
}

/** True for the rival payment, and for a helper's block. */
function isSecret(input: Input, parameters: Parameters, ctx: MinerTurn['ctx']): boolean {
  const helpers: readonly unknown[] = replicasIn(parameters.with, ctx);
  const isFromHelper = input.kind === 'message' && helpers.includes(input.from);
  return isRivalPayment(input, parameters) || (isFromHelper && getMessage(input).type === 'BLOCK');
}
