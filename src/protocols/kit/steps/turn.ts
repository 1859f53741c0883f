/**
 * A turn handles one input. Handlers replace `state`, append effects and note which rules to check again.
 * `settle` checks them until none fires, so the order of arrival does not matter. The turn exists only inside
 * one step, so the step stays a pure function.
 */
import { broken } from '../../../core/kernel/assert.ts';
import type { Because, Effect } from '../../../core/kernel/effect.ts';
import type { ReplicaId, Slot, TimerName, TimeUs } from '../../../core/kernel/ids.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { StepContext } from '../../../core/kernel/protocol.ts';
import type { Explain } from '../../../core/kernel/shown/reason.ts';
import type { Refusal } from '../messages/checks.ts';

/** What a handler gets. `Recheck` is what the protocol's rules belong to, such as a slot or a block. */
export interface TurnOf<State, Recheck> {
  /** All that the replica knows, as plain data. Replace it, and never change it in place. */
  state: State;
  /** What the replica has done in this turn, in order. */
  readonly effects: Effect[];
  /** What `recheck` has named. */
  readonly agenda: Recheck[];
  /** Further calls of `look` that are no sign of an endless loop, because a long chain needs them. */
  extraRounds?: number;
  /** The replica's number, the size of the cluster, the time and chance. */
  readonly ctx: StepContext;
}

/** A turn whose rules belong to slots, unless `Recheck` says otherwise. */
export type Turn<State, Recheck = Slot> = TurnOf<State, Recheck>;

/** The result of a handler: nothing. The name allows a handler to end with `return refuse(turn, …)`. */
export type Done = undefined;

/** A turn of any protocol, for a function that only adds effects. */
export type HasEffects = Pick<TurnOf<unknown, unknown>, 'effects'> & {
  readonly ctx?: Pick<StepContext, 'explains'>;
};

export function beginTurn<State, Recheck>(state: State, ctx: StepContext): TurnOf<State, Recheck> {
  return { state, effects: [], agenda: [], ctx };
}

/** Has `steps.look` run for each of these after the handler, such as for the slot that got a vote. */
export function recheck<Recheck>(
  { agenda }: Pick<TurnOf<unknown, Recheck>, 'agenda'>,
  ...what: readonly Recheck[]
): Done {
  for (const item of what) if (!agenda.includes(item)) agenda.push(item);
}

/** Far more rounds than one input can cause. */
const maxRounds = 100_000;

/** Calls `look` now for all that `recheck` named. The kit does so itself after every handler. */
export function settle<T extends TurnOf<unknown, unknown>>(
  turn: T,
  look: (turn: T, what: T['agenda'][number]) => void,
): Done {
  // After a restart, the agenda may hold every block of the disk.
  const limit = maxRounds + turn.agenda.length;
  for (let round = 0; turn.agenda.length > 0; round++) {
    if (round >= limit + (turn.extraRounds ?? 0))
      broken(`expected the rules to settle, found them still firing after ${round} rounds`);
    look(turn, turn.agenda.shift());
  }
}

export function refuse(turn: HasEffects, why: string, because: Because, explain?: Explain): Done {
  pushExplained(turn, { kind: 'refuse', why, because }, explain);
}

/** Adds a citation or a refusal. Its reason is built only if the page has asked for reasons. */
export function pushExplained(
  { effects, ctx }: HasEffects,
  effect: Extract<Effect, { kind: 'cite' | 'refuse' }>,
  explain: Explain | undefined,
): Done {
  effects.push(explain && ctx?.explains ? { ...effect, reason: explain() } : effect);
}

/** Drops the message that the replica is handling, with this refusal. */
export function refuseAs(turn: HasEffects, { why, because, explain }: Refusal): Done {
  refuse(turn, why, because, explain);
}

/** Handles a message that came early and was kept. A refusal then names that message. */
export function takeKept({ effects }: HasEffects, kept: Message, take: () => void): Done {
  const first = effects.length;
  take();
  for (let at = first; at < effects.length; at++) {
    const effect = effects[at];
    if (effect?.kind === 'refuse') effects[at] = { ...effect, kept };
  }
}

/** Sends a message to all other replicas. The sender must handle its own copy itself. */
export function broadcast<M extends Message>(turn: HasEffects, message: M): Done {
  turn.effects.push({ kind: 'broadcast', message });
}

/**
 * Sends a message to one other replica.
 * @param resend true if the message may repeat an earlier one
 */
export function send<M extends Message>(turn: HasEffects, to: ReplicaId, message: M, resend = false): Done {
  turn.effects.push({ kind: 'send', to, message, ...(resend && { resend }) });
}

/**
 * Writes a record to the disk, which survives a crash; null removes it. Write it before you send what relies
 * on it.
 */
export function persist(turn: HasEffects, key: string, value: unknown): Done {
  turn.effects.push({ kind: 'persist', key, value });
}

/** Sets a timer. `steps.fire` gets its name after this many microseconds. It replaces one of that name. */
export function arm(turn: HasEffects, timer: TimerName, after: TimeUs): Done {
  turn.effects.push({ kind: 'arm', timer, after });
}

/** Stops a timer, if it runs. */
export function disarm(turn: HasEffects, timer: TimerName): Done {
  turn.effects.push({ kind: 'disarm', timer });
}
