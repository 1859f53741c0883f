/**
 * A replica process at a host: its state in memory (null while it is down), its disk and its lie. The inline
 * host has n processes, a replica's worker has one. Both run this code.
 */

import type { Application, Damage } from '../kernel/application.ts';
import { broken } from '../kernel/assert.ts';
import type { Authenticator } from '../kernel/crypto/authenticator.ts';
import type { ReplicaId, TimerName, TimeUs } from '../kernel/ids.ts';
import type { Input } from '../kernel/input.ts';
import type { LieEdits, LieRefusal } from '../kernel/lie.ts';
import { SharedMap } from '../kernel/maps/shared-map.ts';
import type { Message } from '../kernel/message.ts';
import type { Manifest } from '../kernel/protocol.ts';
import { addChoice, type ChosenLie, endStandingChoice } from '../replica/behaviours/chosen.ts';
import { listLies } from '../replica/behaviours/combined.ts';
import type { KeptRequests } from '../replica/behaviours/put-off.ts';
import { effectsDigest } from '../replica/effects-digest.ts';
import { createReplica, type Replica, type ReplicaOutcome, type ReplicaState } from '../replica/replica.ts';
import type { signedAs } from '../replica/say/sign.ts';
import type { ControlResult, HostInput, HostOutcome, ProcessControl } from '../sim/host.ts';
import type { RunPlan } from '../sim/plan.ts';
import { damagedDisk } from './disk-damage.ts';
import { limits } from './limits.ts';

/** The parts that a host needs to run the replicas of a plan. */
export interface HostParts {
  readonly plan: RunPlan;
  readonly manifest: Manifest;
  readonly application: Application;
  /** The applications of replicas with planted bugs. All others have the one above. */
  readonly flawed: ReadonlyMap<ReplicaId, Application>;
  readonly authenticator: Authenticator;
  /** False when the trace hash is not needed. Effects then get no digest. */
  readonly hashes: boolean;
  /** Only the command `say` needs it, and only in the engine's thread. */
  readonly signedAs?: typeof signedAs;
}

/**
 * The most records of a disk that is copied whole. Some protocols never delete a block, and a whole copy in
 * each checkpoint would make memory grow with the square of the run's length.
 */
const PLAIN_DISK = 512;

function copyDisk(disk: ReadonlyMap<string, unknown>): Map<string, unknown> {
  return disk instanceof SharedMap ? disk.fork() : new Map(disk);
}

/** The stored state of a process. It is plain data, except that a large disk is a `SharedMap`. */
export interface SavedProcess {
  readonly state: ReplicaState | null;
  readonly disk: ReadonlyMap<string, unknown>;
  readonly behaviour: ChosenLie | null;
  /** True if it was paused before it could read its disk. */
  readonly isNew?: true;
  readonly hasUsedLie?: true;
}

/** An outcome with the resulting state, for the history. */
export interface ProcessOutcome extends HostOutcome {
  readonly state: ReplicaState;
}

export function applicationAt(
  { application, flawed }: Pick<HostParts, 'application' | 'flawed'>,
  replica: ReplicaId,
): Application {
  return flawed.get(replica) ?? application;
}

const done: ControlResult = { refused: null, note: null, root: null };

export class ReplicaProcess {
  private readonly self: ReplicaId;
  private readonly replicas: number;
  private readonly replica: Replica;
  private readonly application: Application;
  private readonly behaviours: Manifest['behaviours'];
  private state: ReplicaState | null;
  /** The state that was lost in the last crash. */
  private lost: ReplicaState;
  private disk: Map<string, unknown>;
  private behaviour: ChosenLie | null = null;
  private readonly hashes: boolean;
  /** True for a new process that has not yet read its disk. */
  private isNew = false;
  /** True once the replica has done anything that matters while it was a liar. */
  hasUsedLie = false;

  constructor(parts: HostParts, self: ReplicaId) {
    const { plan, manifest, authenticator, hashes } = parts;
    const application = applicationAt(parts, self);
    const { replicas, faults, options, seed } = plan;
    const bugs = new Set(plan.bugs);
    this.self = self;
    this.replicas = replicas;
    this.application = application;
    this.behaviours = manifest.behaviours;
    this.hashes = hashes;
    this.disk = new Map(Object.entries(manifest.firstDisk ?? {}));
    this.replica = createReplica({
      manifest,
      application,
      authenticator,
      self,
      replicas,
      faults,
      options,
      bugs,
      seed,
    });
    this.state = this.replica.init(null);
    this.lost = this.state;
  }

  /** The current state of the process, with a copy of the disk. */
  get saved(): SavedProcess {
    if (this.disk.size > PLAIN_DISK && this.disk instanceof Map) this.disk = SharedMap.of(this.disk);
    const { state, behaviour, isNew, hasUsedLie } = this;
    const disk = copyDisk(this.disk);
    return { state, disk, behaviour, ...(isNew && { isNew }), ...(hasUsedLie && { hasUsedLie }) };
  }

  set saved({ state, disk, behaviour, isNew, hasUsedLie }: SavedProcess) {
    this.state = state;
    this.isNew = isNew ?? false;
    this.hasUsedLie = hasUsedLie ?? false;
    this.disk = copyDisk(disk);
    this.behaviour = behaviour;
  }

  get memory(): ReplicaState | null {
    return this.state;
  }

  /**
   * The state to show. A new process reads its disk with its first input, and is shown as it will be then.
   */
  shown(at: TimeUs): ReplicaState | null {
    if (this.state === null || !this.isNew) return this.state;
    return this.replica.step(this.state, this.asInput({ kind: 'recover' }), at).state;
  }

  /** The state in memory, or the last one before the crash. */
  get lastMemory(): ReplicaState {
    return this.state ?? this.lost;
  }

  /** One outcome per input; null for a timer that an earlier input of the instant set or disarmed. */
  step(at: TimeUs, inputs: readonly HostInput[]): (ProcessOutcome | null)[] {
    let moved: Set<TimerName> | null = null;
    return inputs.map((input) => {
      if (input.kind === 'timer' && moved?.has(input.timer)) return null;
      if (this.state === null) broken(`expected R${this.self} to be up for an input, found it crashed`);
      const outcome = this.replica.step(this.state, this.asInput(input), at);
      const { state, effects, applied, root } = outcome;
      if (outcome.usesLie) this.hasUsedLie = true;
      this.state = state;
      this.isNew = false;
      for (const effect of effects) {
        if (effect.kind === 'arm' || effect.kind === 'disarm') {
          moved ??= new Set();
          moved.add(effect.timer);
        } else if (effect.kind === 'persist') this.write(effect.key, effect.value);
      }
      const digest = this.hashes ? effectsDigest(effects, applied, this.application) : '';
      return { state, effects, applied, root, digest };
    });
  }

  /** Computes a step from an older state, and changes nothing. Not for `recover`, which reads the disk. */
  stepAgain(
    before: ReplicaState,
    at: TimeUs,
    input: Exclude<HostInput, { kind: 'recover' }>,
    explains = false,
  ): ReplicaOutcome {
    return this.replica.step(before, input, at, explains);
  }

  /** What a liar could have made of a message in an older state. Changes nothing. */
  alterAgain(state: ReplicaState, at: TimeUs, message: Message, edits: LieEdits): Message | LieRefusal {
    return this.replica.alter(state, message, edits, at);
  }

  control(control: ProcessControl): ControlResult {
    switch (control.do) {
      case 'crash':
        this.goDown();
        return done;
      case 'lose-disk':
        this.goDown();
        this.disk = new Map();
        return done;
      case 'recover':
        this.state = this.replica.init(this.behaviour);
        this.isNew = true;
        return done;
      case 'behave':
        return this.behave(control);
      case 'control':
        return this.changeLie(endStandingChoice);
      case 'choose': {
        const cluster = { self: this.self, replicas: this.replicas };
        return this.changeLie((lie) => addChoice(lie, control.choice, cluster));
      }
      case 'corrupt':
        return control.disk === true ? this.corruptDisk(control.damage) : this.corrupt(control.damage);
      case 'alter':
        return this.alter(control);
    }
  }

  private behave({ as, parameters, also }: ProcessControl & { do: 'behave' }): ControlResult {
    const before = listLies(this.behaviour);
    const [first, ...added] = before;
    const memory = this.state?.behaviour?.memory ?? null;
    if (!also && first?.as === as && added.length === 0 && this.behaviours[as]?.isUnfinished?.(memory)) {
      this.setLie({ ...first, parameters: { ...first.parameters, ...parameters } }, memory);
      return done;
    }
    if (!also || first === undefined) {
      this.setLie(as === 'honest' ? null : { as, parameters }, null);
      if (first === undefined) return done;
      if (as !== 'honest') return { ...done, replaced: before.map((lie) => lie.as) };
      return this.hasUsedLie ? done : { ...done, endsUnusedLie: true };
    }
    if (before.length >= limits.lies)
      return { ...done, refused: `R${this.self} has ${limits.lies} lies already` };
    this.setLie({ ...first, also: [...added, { as, parameters }] }, first.also ? memory : [memory]);
    return done;
  }

  /** The lie keeps its memory, and the requests that it has put off. */
  private changeLie(change: (lie: ChosenLie) => ChosenLie): ControlResult {
    const { memory = null, kept } = this.state?.behaviour ?? {};
    this.setLie(this.behaviour && change(this.behaviour), memory, kept);
    return done;
  }

  private setLie(lie: ChosenLie | null, memory: unknown, kept?: KeptRequests): void {
    this.behaviour = lie;
    this.state = this.state && { ...this.state, behaviour: lie && { ...lie, memory, ...(kept && { kept }) } };
  }

  private alter({ message, edits, at }: ProcessControl & { do: 'alter' }): ControlResult {
    if (this.state === null) return { ...done, refused: `R${this.self} is down: it signs nothing` };
    const lie = this.replica.alter(this.state, message, edits, at);
    if ('refused' in lie) return { ...done, refused: lie.refused };
    this.hasUsedLie = true;
    return { ...done, message: lie };
  }

  private goDown(): void {
    if (!this.isNew) this.lost = this.state ?? this.lost;
    this.state = null;
  }

  private corrupt(damage: Damage): ControlResult {
    if (this.state === null) return { ...done, refused: `R${this.self} is down: it has no state in memory` };
    if (this.isNew) return { ...done, refused: `R${this.self} has not read its state from its disk yet` };
    const corrupted = this.application.corrupt(this.state.application, damage);
    if (corrupted === null) {
      return { ...done, refused: `R${this.self} has no such account, or the balance would leave its range` };
    }
    // A tentative copy would replace the damaged state at the commit. Without it, the slot is executed again.
    this.state = { ...this.state, application: corrupted.state, tentative: null };
    return { refused: null, note: corrupted.note, root: this.application.root(corrupted.state) };
  }

  private corruptDisk(damage: Damage): ControlResult {
    const damaged = damagedDisk(this.disk, this.application, damage);
    if (damaged === null) {
      const reason = `R${this.self} has no state on its disk, or no such account in it`;
      return { ...done, refused: reason };
    }
    this.disk = new Map(damaged.disk);
    return { ...done, note: damaged.note };
  }

  /** Adds the disk's records to `recover`. */
  private asInput(input: HostInput): Input {
    return input.kind === 'recover' ? { kind: 'recover', stable: Object.fromEntries(this.disk) } : input;
  }

  private write(key: string, value: unknown): void {
    if (value === null) this.disk.delete(key);
    else this.disk.set(key, value);
  }
}
