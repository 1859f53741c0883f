/** How a verdict of liveness asks why a wait goes on, and how it adds the answer to its sentence. */
import type { ClientId, ReplicaId, TimeUs } from '../../kernel/ids.ts';
import type { Goal } from '../../kernel/protocol.ts';
import type { Stall } from '../../kernel/verdicts/stall.ts';
import type { TraceWorld } from '../world/trace-world.ts';

export interface OpenWait {
  /** The replicas that have to reach the goal. */
  readonly replicas: readonly ReplicaId[];
  /** Absent: one decision or a delivery. */
  readonly goal?: Goal;
  /** The connected replicas from which these could learn. Only an overdue `catch-up` names them. */
  readonly group?: readonly ReplicaId[];
  /** The client that waits, if one does. */
  readonly client?: ClientId;
  /** When the wait began. Absent: at the start of the run. */
  readonly since?: TimeUs;
  /** When the time limit began to run. Absent: at the start of the run. */
  readonly measuredFrom?: TimeUs;
  /** The time limit. With too many faults there is `none`, and a network can be too `slow` for one. */
  readonly limit: 'ahead' | 'passed' | 'none' | 'slow';
  /** Why the limit is `none`. Absent while a replica only catches up. */
  readonly unmet?: UnmetCondition | undefined;
}

/**
 * A condition of progress that a wait does not meet. The verdict and the report's guarantees both read it.
 */
export interface UnmetCondition {
  /**
   * `faults`: too many replicas are faulty, which the guarantees find out without the wait. `no-deadline`: no
   * assumption is broken, but the verdict can set no time limit.
   */
  readonly kind: 'faults' | 'no-deadline' | 'before-gst' | 'disconnected' | 'old-members' | 'one-replica';
  /** It follows "because". */
  readonly clause: string;
}

export interface Reason {
  readonly stall: Stall;
  /** "R1: slot 3 needs 3 COMMITs, has 2: from R1 and R3". Null if no replica says what it waits for. */
  readonly clause: string | null;
  /** The faults and rules that keep back what is needed. Absent: none. */
  readonly faults?: readonly string[];
  /** Why the protocol does not get past them. */
  readonly sentences: readonly string[];
}

/** Null if no reason is known. */
export type Explainer = (wait: OpenWait, world: TraceWorld) => Reason | null;

/** The same for the present world. */
export type Explain = (wait: OpenWait) => Reason | null;

/**
 * Completes a clause that says who waits. The faults come first: "R0 is down. c0's request 1 has waited since
 * 0 ms; R1: slot 3 needs the PRE-PREPARE of R0."
 */
export function reasonWords(wait: string, reason: Reason | null): string {
  const { faults = [], clause, sentences = [] } = reason ?? {};
  return [...faults, clause ? `${wait}; ${clause}.` : `${wait}.`, ...sentences].join(' ');
}

export function withReason(
  wait: string,
  reason: Reason | null,
  last = '',
): { because: string; stall?: Stall } {
  return { because: reasonWords(wait, reason) + last, ...(reason && { stall: reason.stall }) };
}

/** The last sentence about a wait without a time limit. */
export function noGuarantee(why: string): string {
  return ` Progress is not guaranteed, because ${why}.`;
}
