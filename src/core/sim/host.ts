/**
 * The contract between the engine and the host that runs the replicas. A host may run them anywhere and in
 * any order. Results say only what each input led to, so the trace is the same for all hosts.
 */

import type { Damage } from '../kernel/application.ts';
import type { Choice } from '../kernel/choice.ts';
import type { Effect } from '../kernel/effect.ts';
import type { MessageContent } from '../kernel/grammar.ts';
import type { Digest, Endpoint, Hex, ReplicaId, TimerName, TimeUs } from '../kernel/ids.ts';
import type { Applied } from '../kernel/input.ts';
import type { LieEdits } from '../kernel/lie.ts';
import type { Message } from '../kernel/message.ts';
import type { Envelope } from '../kernel/trace.ts';

/** All inputs of one replica at one instant, in order. */
export interface StepRequest {
  readonly replica: ReplicaId;
  readonly at: TimeUs;
  readonly inputs: readonly HostInput[];
}

/** Like the kernel's `Input`, but without the stable storage, which only the host knows. */
export type HostInput =
  | { readonly kind: 'start' }
  | { readonly kind: 'message'; readonly from: Endpoint; readonly message: unknown }
  | { readonly kind: 'timer'; readonly timer: TimerName }
  | { readonly kind: 'recover' };

export interface StepResult {
  readonly replica: ReplicaId;
  /** One per input. Null for a timer that an earlier input of this request disarmed or armed again. */
  readonly outcomes: readonly (HostOutcome | null)[];
}

export interface HostOutcome {
  readonly effects: readonly Effect[];
  readonly applied: readonly Applied[];
  /** The root of the application state, if this input changed it. */
  readonly root: Digest | null;
  /** The first 32 hex digits of the digest over all effects except `cite`; empty if there are none. */
  readonly digest: Hex;
  /** The replica afterwards, from a host in the engine's thread. */
  readonly state?: { readonly protocol: unknown; readonly draws: Readonly<Record<string, number>> };
}

export type Control = ProcessControl | SayControl;

/** Asks for this message with all its signatures, if the liars can make it. */
export interface SayControl {
  readonly do: 'say';
  readonly replica: ReplicaId;
  readonly content: MessageContent;
  readonly liars: readonly ReplicaId[];
  /** What liars have received. */
  readonly heard: readonly Envelope[];
}

/** An action on one replica from outside. */
export type ProcessControl =
  | { readonly do: 'crash' | 'recover' | 'lose-disk' | 'control'; readonly replica: ReplicaId }
  | { readonly do: 'choose'; readonly replica: ReplicaId; readonly choice: Choice & { readonly at: TimeUs } }
  | {
      readonly do: 'corrupt';
      readonly replica: ReplicaId;
      readonly damage: Damage;
      readonly disk?: true;
    }
  | {
      readonly do: 'behave';
      readonly replica: ReplicaId;
      readonly as: string;
      readonly also?: true;
      readonly parameters: Readonly<Record<string, unknown>>;
    }
  /** Asks how the replica in its current state would word this message with these edits. Changes nothing. */
  | {
      readonly do: 'alter';
      readonly replica: ReplicaId;
      readonly at: TimeUs;
      readonly message: Message;
      readonly edits: LieEdits;
    };

export interface ControlResult {
  /** The reason for a refusal; null if the action was carried out. */
  readonly refused: string | null;
  /** Details of the action that the control left open. */
  readonly note: string | null;
  readonly root: Digest | null;
  /** As in `CommandEvent`. */
  readonly replaced?: readonly string[];
  readonly endsUnusedLie?: true;
  /** The message of a liar, signed. */
  readonly message?: Message;
}

export interface Host {
  /**
   * True for a host that answers synchronously. It gets one replica at a time, so that the garbage of a step
   * is short-lived. Other hosts get everything that is due at an instant.
   */
  readonly oneAtATime?: boolean;
  step(requests: readonly StepRequest[]): readonly StepResult[] | Promise<readonly StepResult[]>;
  control(control: Control): ControlResult | Promise<ControlResult>;
  close(): void;
}
