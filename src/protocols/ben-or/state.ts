/** What a replica knows. */

import type { BaseState, ChartStateOf, DescribeContext, ReplicaId, TurnOf } from '../kit/index.ts';
import type { roundChart } from './charts.ts';
import type { Said } from './messages.ts';

/** What a replica has said last. It is on disk, so that a restart contradicts nothing. */
export interface Own {
  readonly round: number;
  /** The paper's x. */
  readonly value: number;
  /** How it came by that value. */
  readonly origin: 'input' | 'adopted' | 'coin' | 'kept' | 'no coin';
  /** Its values in the last few rounds. Only the board reads them. */
  readonly before: readonly number[];
  /** Its PROPOSE in this round; null before that. */
  readonly proposal: number | null;
}

export interface Heard {
  readonly from: ReplicaId;
  readonly value: number;
}

export interface ValueVotes {
  readonly value: number;
  readonly voters: readonly ReplicaId[];
}

export interface BenOrState extends BaseState {
  readonly mode: ChartStateOf<typeof roundChart>;
  readonly own: Own;
  /** By round, from its own on: the messages of others that it counts. */
  readonly heard: Readonly<Record<number, Readonly<Partial<Record<Said['type'], readonly Heard[]>>>>>;
}

export type Turn = TurnOf<BenOrState, 'step'>;

/** A replica cannot wait for more, because f may have crashed. */
export function quorumSize({ replicas, faults }: DescribeContext): number {
  return replicas - faults;
}

/** The type of the messages that the replica waits for; null once it has decided. */
export function awaitedType({ mode }: BenOrState): Said['type'] | null {
  return mode.phase === 'decided' ? null : mode.phase === 'reported' ? 'REPORT' : 'PROPOSE';
}

/**
 * The messages that it counts in its round, its own included. Those of a step that is still to come are none.
 */
export function countedMessages(
  { own, heard }: BenOrState,
  type: Said['type'],
  self: ReplicaId,
): readonly Heard[] {
  const value = type === 'REPORT' ? own.value : own.proposal;
  if (value === null) return [];
  return [{ from: self, value }, ...(heard[own.round]?.[type] ?? [])].sort((a, b) => a.from - b.from);
}

/** The senders of those messages that name this value. */
export function votesOn(heard: readonly Heard[], value: number): ValueVotes {
  return { value, voters: heard.filter((vote) => vote.value === value).map(({ from }) => from) };
}
