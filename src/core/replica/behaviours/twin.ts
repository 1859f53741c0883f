/**
 * Two copies of a replica with one key (Twins, Bano et al. 2020). Side `a` talks to the first copy, side `b`
 * to the second, and each copy is honest. Clients and all other replicas talk to both, unless `client` gives
 * each copy its own requests. The second copy has no disk, and its timers have a prefix that keeps them apart
 * from the first copy's. Colluders are twins whose second copies talk to each other in asides.
 */
import { isRecord } from '../../kernel/crypto/signed.ts';
import type { Effect } from '../../kernel/effect.ts';
import { isClient, type ReplicaId } from '../../kernel/ids.ts';
import type { Input } from '../../kernel/input.ts';
import type { Behaviour, Copy, LieTurn } from '../../kernel/lie.ts';
import type { Message } from '../../kernel/message.ts';
import { type Aside, isAside } from '../aside.ts';
import { limits } from './limits.ts';
import { type OutgoingCopy, perCopy } from './outgoing.ts';
import { replicasIn, type Sides, sidesIn } from './parameters.ts';

interface Memory {
  readonly copy: Copy | null;
  /** Timers that the second copy has set itself. It ignores the first copy's timers of these names. */
  readonly own: readonly string[];
}

const prefix = 'twin/';
const empty: Memory = { copy: null, own: [] };

/** True for a timer of a second copy. It can outlast the lie, and means nothing to the protocol. */
export function isTwinTimer(input: Input): boolean {
  return input.kind === 'timer' && input.timer.startsWith(prefix);
}

const copies = {
  a: { kind: 'side', says: 'Who talks to the first copy.' },
  b: { kind: 'side', says: 'Who talks to the second copy.' },
  client: {
    kind: 'client',
    optional: true,
    inFilesOnly: true,
    says: 'The only client of the second copy. The first copy serves the others.',
  },
} as const;

export const twin: Behaviour = {
  title: 'runs two copies with one key',
  parameters: {
    ...copies,
    with: { kind: 'replicas', optional: true, inFilesOnly: true, says: 'Other liars with two copies.' },
  },
  hears(input, { parameters, ctx }) {
    if (input.kind === 'message' && input.from === parameters.client) return false;
    const { b, fellows } = readPlan(parameters, ctx);
    return !isFrom(input, b) && !(isFrom(input, fellows) && isAside(input.message));
  },
  outbound(turn) {
    const { ctx, effects } = turn;
    const memory = (turn.memory as Memory | null) ?? firstMemory(turn);
    const { a, b, fellows } = readPlan(turn.parameters, ctx);
    const first = exceptTo(effects, b, ctx);
    // In the instant of a user's choice, inputs still go to the copies by the earlier sides.
    const { listensTo } = turn.parameters;
    const heard = isRecord(listensTo) ? replicasIn(listensTo.a, ctx) : a;
    const input = inputForSecond(turn.input, { a: heard, fellows }, memory);
    if (input === null || isFromOtherClient(turn)) return { effects: first, memory };
    const { copy, effects: second } = turn.again(memory.copy, input);
    const said = aside(exceptTo(second.flatMap(visibleOutside), a, ctx), fellows, ctx);
    return { effects: [...first, ...said], memory: { copy, own: ownTimers(memory.own, second) } };
  },
};

/** Colluding twins: no message passes from one side to the other through them. */
export const collude: Behaviour = {
  ...twin,
  title: 'runs two copies with one key, together with others',
  parameters: {
    with: { kind: 'replicas', says: 'The other liars; f + 1 liars in all can be enough.' },
    ...copies,
  },
};

interface Plan extends Sides {
  readonly fellows: readonly ReplicaId[];
}

function readPlan(parameters: LieTurn['parameters'], ctx: LieTurn['ctx']): Plan {
  return { ...sidesIn(parameters, ctx), fellows: replicasIn(parameters.with, ctx) };
}

function isFrom(input: Input, side: readonly ReplicaId[]): input is Input & { kind: 'message' } {
  return input.kind === 'message' && typeof input.from === 'number' && side.includes(input.from);
}

function aside(
  effects: readonly Effect[],
  fellows: readonly ReplicaId[],
  ctx: LieTurn['ctx'],
): readonly Effect[] {
  const wrapped = new Map<Message, Aside>();
  const wrap = (of: Message): Aside => {
    const said = wrapped.get(of) ?? { type: 'ASIDE', of };
    wrapped.set(of, said);
    return said;
  };
  const tell = (copy: OutgoingCopy): OutgoingCopy =>
    copy.kind === 'send' && fellows.includes(copy.to) ? { ...copy, message: wrap(copy.message) } : copy;
  return perCopy(effects, ctx, (copy) => [tell(copy)]);
}

/** Copies with different clients part before the first input. An empty message makes the second one. */
function firstMemory({ parameters, again }: LieTurn): Memory {
  if (parameters.client === undefined) return empty;
  return { ...empty, copy: again(null, { kind: 'message', from: 'c0', message: null }).copy };
}

/** True for a request that only the first copy gets. */
function isFromOtherClient({ input, parameters: { client } }: LieTurn): boolean {
  return client !== undefined && input.kind === 'message' && isClient(input.from) && input.from !== client;
}

/** The input for the second copy; null when it does not get this input. */
function inputForSecond(
  input: Input,
  { a, fellows }: Pick<Plan, 'a' | 'fellows'>,
  { own }: Memory,
): Input | null {
  if (isFrom(input, a)) return null;
  if (isFrom(input, fellows)) return isAside(input.message) ? { ...input, message: input.message.of } : null;
  if (input.kind !== 'timer') return input;
  const { timer } = input;
  if (timer.startsWith(prefix)) return { kind: 'timer', timer: timer.slice(prefix.length) };
  return own.includes(timer) ? null : input;
}

/** Drops the copies that go to the other side. */
function exceptTo(
  effects: readonly Effect[],
  other: readonly ReplicaId[],
  ctx: LieTurn['ctx'],
): readonly Effect[] {
  const deaf: readonly unknown[] = other;
  return perCopy(effects, ctx, (copy) => (deaf.includes(copy.to) ? [] : [copy]));
}

/** Only messages and timers of the second copy take effect outside. */
function visibleOutside(effect: Effect): readonly Effect[] {
  switch (effect.kind) {
    case 'send':
    case 'broadcast':
    case 'reply':
    case 'cite':
    case 'refuse':
      return [effect];
    case 'arm':
    case 'disarm':
      return [{ ...effect, timer: `${prefix}${effect.timer}` }];
    default:
      return [];
  }
}

function ownTimers(own: readonly string[], effects: readonly Effect[]): readonly string[] {
  let timers = own;
  for (const effect of effects) {
    if (effect.kind !== 'arm' && effect.kind !== 'disarm') continue;
    if (!timers.includes(effect.timer) && timers.length < limits.timers) timers = [...timers, effect.timer];
  }
  return timers;
}
