/**
 * Runs all replicas in this thread. It serves Node, tests and fast-forwarding, and it checks the workers of a
 * run that the user watches. Its state can be marked and restored.
 */

import { invariant } from '../kernel/assert.ts';
import type { ReplicaId, TimeUs } from '../kernel/ids.ts';
import type { LieEdits, LieRefusal } from '../kernel/lie.ts';
import type { Message } from '../kernel/message.ts';
import type { ReplicaEvent, TracedInput } from '../kernel/trace.ts';
import type { ReplicaOutcome, ReplicaState } from '../replica/replica.ts';
import type { Control, ControlResult, Host, HostInput, StepRequest, StepResult } from '../sim/host.ts';
import { findLiars } from './liars.ts';
import { type HostParts, type ProcessOutcome, ReplicaProcess, type SavedProcess } from './replica-process.ts';

export interface InlineResult extends StepResult {
  readonly outcomes: readonly (ProcessOutcome | null)[];
}

export class InlineHost implements Host {
  readonly oneAtATime = true;
  private readonly parts: HostParts;
  private readonly processes: readonly ReplicaProcess[];
  /** Only with `keepsVersions`: the states of each replica's last step that were not taken yet. */
  private readonly fresh: ReplicaState[][] | null;

  constructor(parts: HostParts, { keepsVersions = false } = {}) {
    this.parts = parts;
    this.processes = Array.from(
      { length: parts.plan.replicas },
      (_, self) => new ReplicaProcess(parts, self),
    );
    this.fresh = keepsVersions ? this.processes.map(() => []) : null;
  }

  step(requests: readonly StepRequest[]): readonly InlineResult[] {
    return requests.map(({ replica, at, inputs }) => {
      const stepped = this.at(replica).step(at, inputs);
      if (this.fresh === null) return { replica, outcomes: stepped };
      const outcomes = stepped.map(compactOutcome);
      this.fresh[replica] = outcomes.flatMap((outcome) => outcome?.state ?? []).reverse();
      return { replica, outcomes };
    });
  }

  /**
   * The replica's state after the next event of its last step. The host runs ahead of the trace, so each
   * state is handed out event by event. Taken states are released at once; otherwise those of a round of n²
   * messages would survive garbage collections.
   */
  takeVersion(replica: ReplicaId): ReplicaState | null {
    invariant(this.fresh !== null, 'expected a host that keeps history, found one without');
    return this.fresh[replica]?.pop() ?? this.memory(replica);
  }

  /** Computes the state after a step from the state before it, for states that history does not keep. */
  stepAgain(before: ReplicaState, { replica, at, input }: ReplicaEvent): ReplicaState {
    invariant(input.kind !== 'recover', 'expected a step that read no disk, found a recovery');
    return this.at(replica).stepAgain(before, at, inputAgain(input)).state;
  }

  /** The effects of a step again, now with the reasons that its rules give. Changes nothing. */
  explainStep(before: ReplicaState, { replica, at, input }: ReplicaEvent): ReplicaOutcome['effects'] {
    invariant(input.kind !== 'recover', 'expected a step that read no disk, found a recovery');
    return this.at(replica).stepAgain(before, at, inputAgain(input), true).effects;
  }

  /** What a replica in this state would have done in this event without its lie. Changes nothing. */
  stepHonestly(before: ReplicaState, { replica, at, input }: ReplicaEvent): ReplicaOutcome | null {
    if (input.kind === 'recover') return null;
    return this.at(replica).stepAgain({ ...before, behaviour: null }, at, inputAgain(input));
  }

  /** What an input would do to a replica in this state. Changes nothing. */
  rehearse(
    replica: ReplicaId,
    before: ReplicaState,
    at: TimeUs,
    input: Exclude<HostInput, { kind: 'recover' }>,
  ): ReplicaOutcome {
    return this.at(replica).stepAgain(before, at, input);
  }

  /** What a liar in this state could make of one of its messages. Changes nothing. */
  rehearseEdits(
    replica: ReplicaId,
    state: ReplicaState,
    at: TimeUs,
    message: Message,
    edits: LieEdits,
  ): Message | LieRefusal {
    return this.at(replica).alterAgain(state, at, message, edits);
  }

  control(control: Control): ControlResult {
    if (control.do !== 'say') return this.at(control.replica).control(control);
    const { signedAs } = this.parts;
    invariant(signedAs !== undefined, 'expected a host that signs made-up messages, found one that cannot');
    const liars = findLiars(this.parts, control.liars, (id) => this.memory(id), control.heard);
    const message = signedAs(control.content, control.replica, liars);
    // The message may carry the signature of any liar.
    if ('message' in message) for (const id of control.liars) this.at(id).hasUsedLie = true;
    return { note: null, root: null, ...('message' in message ? { refused: null, ...message } : message) };
  }

  /** The state of one replica; null while it is down. */
  memory(replica: ReplicaId): ReplicaState | null {
    return this.at(replica).memory;
  }

  shown(replica: ReplicaId, at: TimeUs): ReplicaState | null {
    return this.at(replica).shown(at);
  }

  /** The state of one replica, or its last state before it went down. */
  lastMemory(replica: ReplicaId): ReplicaState {
    return this.at(replica).lastMemory;
  }

  mark(): readonly SavedProcess[] {
    return this.processes.map((runner) => runner.saved);
  }

  restore(mark: readonly SavedProcess[]): void {
    for (const [replica, saved] of mark.entries()) this.at(replica).saved = saved;
  }

  close(): void {
    // Nothing to close: no other thread is involved.
  }

  private at(replica: ReplicaId): ReplicaProcess {
    return this.processes[replica] as ReplicaProcess;
  }
}

/**
 * Copies lists to their exact length, because history keeps them. A list that has grown has room for about 17
 * items. All empty lists become one object.
 */
function compactOutcome(outcome: ProcessOutcome | null): ProcessOutcome | null {
  return outcome && { ...outcome, effects: exactly(outcome.effects), applied: exactly(outcome.applied) };
}

const none: readonly never[] = [];

function exactly<T>(list: readonly T[]): readonly T[] {
  return list.length === 0 ? none : list.slice();
}

function inputAgain(input: Exclude<TracedInput, { kind: 'recover' }>) {
  if (input.kind !== 'message') return input;
  const { from, message } = input.envelope;
  return { kind: 'message', from, message } as const;
}
