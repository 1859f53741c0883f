/**
 * Evidence: two signed messages that an honest replica never signs together. A replica keeps them, whatever
 * else it does with the second one.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Message } from '../../../core/kernel/message.ts';

type Signed = Message & { readonly replica: ReplicaId };

/** Two signed messages that an honest replica never signs together. */
export interface Evidence<M extends Signed = Signed> {
  readonly replica: ReplicaId;
  readonly first: M;
  readonly second: M;
}

interface Keeper<M extends Signed> {
  readonly evidence: readonly Evidence<M>[];
}

/** The most contradictions that a replica keeps. No decision needs them. */
export const maxEvidence = 64;

/** Keeps one contradiction for each place. Returns false if it is known, or one too many. */
export function keepEvidence<M extends Signed>(
  turn: { state: Keeper<M> },
  first: NoInfer<M>,
  second: NoInfer<M>,
): boolean {
  const { state } = turn;
  const place = statementKey(second);
  if (state.evidence.length >= maxEvidence) return false;
  if (state.evidence.some((known) => statementKey(known.second) === place)) return false;
  const evidence = [...state.evidence, { replica: second.replica, first, second }];
  turn.state = { ...state, evidence };
  return true;
}

/** An honest replica signs one message of a type for each slot, and for each view, epoch or round. */
function statementKey(message: Signed): string {
  const { type, replica, slot, view, epoch, round } = message as Signed & Readonly<Record<string, unknown>>;
  return [type, replica, slot, view, epoch, round].join(' ');
}

/** The replicas against which a state holds evidence. */
export function convictedBy({ evidence }: Keeper<Signed>): readonly ReplicaId[] {
  return [...new Set(evidence.map(({ replica }) => replica))];
}
