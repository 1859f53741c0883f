/**
 * Several lies of one replica. Each works on what the one before it would send: first those that change
 * messages, then those that leave some out, then those that delay the rest.
 */
import type { Behaviour, LieTurn } from '../../kernel/lie.ts';

/** A behaviour with the parameters of the `behave` command. */
export interface Lie {
  readonly as: string;
  readonly parameters: Readonly<Record<string, unknown>>;
  /** The lies that `also` has added. The memory is then a list, with one entry for each lie. */
  readonly also?: readonly Lie[];
}

export interface CombinedTurn extends LieTurn {
  /** The effects before any lie changed them. Absent if the replica tells one lie. */
  readonly honest?: LieTurn['effects'];
}

/** Twins and a protocol's own lies come before these. Garbage is last, because no lie could read it. */
const order = 'tell replay spam garbage-replies silent silent-to withhold delay puppet garbage'.split(' ');

/** In the order of their commands. */
export function listLies(lie: Lie | null): readonly Lie[] {
  return lie === null ? [] : [lie, ...(lie.also ?? [])];
}

export function behaviourFor(
  lie: Lie,
  behaviours: Readonly<Record<string, Behaviour>>,
): Behaviour | undefined {
  if (lie.also === undefined) return behaviours[lie.as];
  const parts = [...listLies(lie).entries()].sort(
    ([, a], [, b]) => order.indexOf(a.as) - order.indexOf(b.as),
  );
  return {
    title: '',
    hears: (input, { memory, ctx }) =>
      parts.every(
        ([at, { as, parameters }]) =>
          behaviours[as]?.hears?.(input, { memory: memoryAt(memory, at), parameters, ctx }) ?? true,
      ),
    inbound(given, { memory }) {
      let start = given;
      for (const [at, { as, parameters }] of parts)
        start = behaviours[as]?.inbound?.(start, { memory: memoryAt(memory, at), parameters }) ?? start;
      return start;
    },
    outbound(turn) {
      let { effects, state } = turn;
      const memory: unknown[] = [];
      for (const [at, { as, parameters }] of parts) {
        const own = {
          ...turn,
          honest: turn.effects,
          effects,
          state,
          parameters,
          memory: memoryAt(turn.memory, at),
        };
        const outcome = behaviours[as]?.outbound(own) ?? own;
        effects = outcome.effects;
        state = outcome.state ?? state;
        memory[at] = outcome.memory;
      }
      return { effects, memory, state };
    },
  };
}

function memoryAt(memories: unknown, at: number): unknown {
  return Array.isArray(memories) ? (memories[at] ?? null) : null;
}
