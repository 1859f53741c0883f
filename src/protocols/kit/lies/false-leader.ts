/**
 * An equivocation for protocols in which replicas sign nothing. The liar keeps the payments of two clients
 * until it has both. Its own replica then proposes the first one as a leader, elected or not, and goes on by
 * the protocol's rules. Whatever it sends to side `b` has the second payment in that slot.
 */
import { broken } from '../../../core/kernel/assert.ts';
import { isRecord, isRequest, requestDigest } from '../../../core/kernel/crypto/signed.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Slot, View } from '../../../core/kernel/ids.ts';
import type { Input } from '../../../core/kernel/input.ts';
import { type Behaviour, type LieOutcome, type LieTurn, PRETENCE_RULE } from '../../../core/kernel/lie.ts';
import type { Message, Request } from '../../../core/kernel/message.ts';
import { isRead } from '../../../core/kernel/reads.ts';
import { perCopy } from '../../../core/replica/behaviours/outgoing.ts';
import { sidesOrHalves } from '../../../core/replica/behaviours/parameters.ts';
import { type ClientRecords, standingOf } from '../clients/requests.ts';
import { beginTurn, type TurnOf } from '../steps/turn.ts';

/** The two payments that a liar has proposed for one slot. */
export interface TwoPayments {
  readonly view: View;
  readonly slot: Slot;
  readonly first: Request;
  readonly second: Request;
}

/** What `withFalseLeader` needs to know of a protocol. */
export interface FalseLeader<M, State, Recheck> {
  /** The protocol's word for a view. */
  readonly viewWord: string;
  /** The sentence that says why the others follow a leader whom they have not elected. */
  readonly whyBelieved: string;
  /** If the message calls its value decided: a sentence that tells the user so. Otherwise null. */
  describeClaim(message: M): string | null;
  /** The view that the replica leads; null if it leads none. */
  viewLed(state: State): View | null;
  /** Makes the replica a leader if necessary, and proposes the request. Returns its slot. */
  propose(turn: TurnOf<State, Recheck>, request: Request): Slot;
  /** One of the leader's messages as a side hears it. */
  tell(message: M, side: 'a' | 'b', payments: TwoPayments): M;
  /** A message for the liar's own replica, which knows only the first payment. Absent: as it came. */
  mishear?(message: Readonly<Record<string, unknown>>, payments: TwoPayments): unknown;
}

/** The payments that the liar holds. It has a view and a slot once it has proposed them. */
type Memory = Partial<TwoPayments>;
type Parameters = LieTurn['parameters'];

const clients = {
  client: {
    kind: 'client',
    optional: true,
    inFilesOnly: true,
    says: 'The client whose payment is the second value. The liar pretends to lead if it does not.',
  },
  firstClient: {
    kind: 'client',
    optional: true,
    inFilesOnly: true,
    says: 'With `client`: the client whose payment is the first value. The default is c0.',
  },
} as const;

/** Adds the parameters `client` and `firstClient` to an equivocation. Without `client`, it stays as it is. */
export function withFalseLeader<M extends Message, State extends ClientRecords, Recheck>(
  plain: Behaviour<State>,
  leader: FalseLeader<M, State, Recheck>,
): Behaviour<State> {
  return {
    title: plain.title,
    parameters: { ...plain.parameters, ...clients },
    describeClaim: leader.describeClaim,
    hears: (input, { memory, parameters }) =>
      parameters.client === undefined || isProposed(memory) || roleIn(messageOf(input), parameters) === null,
    inbound({ input, state }, { memory, parameters }) {
      if (parameters.client === undefined) return { input, state };
      if (!isProposed(memory)) return { input, state: withoutPayments(state, parameters) };
      if (input.kind !== 'message' || !isRecord(input.message)) return { input, state };
      const message = leader.mishear?.(input.message, memory) ?? input.message;
      return { input: { ...input, message }, state };
    },
    outbound(turn) {
      if (turn.parameters.client === undefined) return plain.outbound(turn);
      const outcome = isProposed(turn.memory) ? turn : collectAndPropose(turn, leader);
      const { effects, memory, state } = outcome;
      return {
        effects: isProposed(memory) ? tellSides(effects, memory, turn, leader) : effects,
        memory,
        state,
      };
    },
  };
}

function collectAndPropose<M, State extends ClientRecords, Recheck>(
  lieTurn: LieTurn<State>,
  leader: FalseLeader<M, State, Recheck>,
): LieOutcome {
  const { state, ctx } = lieTurn;
  const held = collect(lieTurn);
  const { first, second } = held;
  if (first === undefined || second === undefined) return { effects: lieTurn.effects, memory: held };

  const turn = beginTurn<State, Recheck>(state, ctx);
  const slot = leader.propose(turn, first);
  const view = leader.viewLed(turn.state) ?? broken('expected the liar to lead, found that it does not');
  // The rules that the replica has cited would tell of an election that never took place.
  const effects = [...lieTurn.effects, ...turn.effects.filter(({ kind }) => kind !== 'cite')];
  if (view !== leader.viewLed(state)) {
    const because = { self: ctx.self, claim: `${leader.viewWord} ${view}`, whyBelieved: leader.whyBelieved };
    effects.push({ kind: 'cite', rule: PRETENCE_RULE, because });
  }
  return { effects, memory: { view, slot, first, second }, state: turn.state };
}

/** The replica would propose or pass on a payment that it had before the lie began. */
function withoutPayments<State extends ClientRecords>(state: State, parameters: Parameters): State {
  const waiting = state.waiting.filter(({ request }) => roleIn(request, parameters) === null);
  return waiting.length === state.waiting.length ? state : { ...state, waiting };
}

/** The payments of the two clients that have come since the lie began, and are not executed yet. */
function collect({ input, state, memory, parameters, ctx }: LieTurn<ClientRecords>): Memory {
  const { first, second } = (memory ?? {}) as Memory;
  const known = [first, second, messageOf(input)];
  const open = known
    .filter(isRequest)
    .filter((request) => ['new', 'waits'].includes(standingOf(state, request)))
    .filter((request) => ctx.verify(request.client, requestDigest(request), request.signature));
  const held: { first?: Request; second?: Request } = {};
  for (const request of open) {
    const role = roleIn(request, parameters);
    if (role !== null) held[role] = request;
  }
  return held;
}

function tellSides<M extends Message, State, Recheck>(
  effects: readonly Effect[],
  payments: TwoPayments,
  { parameters, ctx }: LieTurn,
  leader: FalseLeader<M, State, Recheck>,
): readonly Effect[] {
  const { b } = sidesOrHalves(parameters, ctx);
  return perCopy(effects, ctx, (copy) => {
    if (copy.kind !== 'send') return [copy];
    // The replica's own steps have made the message, so it is one of the protocol's.
    const message = leader.tell(copy.message as M, b.includes(copy.to) ? 'b' : 'a', payments);
    return [message === copy.message ? copy : { ...copy, message }];
  });
}

/** Which of the two payments a message is; null if it is no payment of the two clients. */
function roleIn(message: unknown, { client, firstClient = 'c0' }: Parameters): 'first' | 'second' | null {
  if (!isRequest(message) || isRead(message.operation)) return null;
  if (message.client === client) return 'second';
  return message.client === firstClient ? 'first' : null;
}

function messageOf(input: Input): unknown {
  return input.kind === 'message' ? input.message : null;
}

function isProposed(memory: unknown): memory is TwoPayments {
  return isRecord(memory) && 'slot' in memory;
}
