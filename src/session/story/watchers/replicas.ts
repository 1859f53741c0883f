/** Follows the replicas that fall behind or catch up, and those whose state is corrupted. */
import type { Digest, ReplicaId, Slot, TimeUs } from '../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import type { LoggedExecution } from '../../history/work-log.ts';
import type { Trouble } from '../changes.ts';
import type { Condition, Instant, Watcher } from '../condition.ts';

/** A slot with a payment that most replicas have executed. */
interface Settled {
  readonly slot: Slot;
  readonly value: Digest;
  readonly at: TimeUs;
}

interface Progress {
  /** The highest slot that the replica has executed. */
  slot: Slot;
  /** The index of the first settled slot that it lacks. */
  lacks: number;
  /** The last time at which it could not hear the others. */
  awayAt: TimeUs;
  /** True if the story has said that it is behind. */
  isTold: boolean;
}

/** A replica is behind if it still lacks a payment this many message delays after most others. */
const DELAYS_TO_LAG = 4;

const DEAF: readonly (Trouble['kind'] | undefined)[] = ['down', 'paused', 'cut-off'];

export class ReplicaWatcher implements Watcher {
  private readonly condition: Condition;
  private readonly replicas: readonly Progress[];
  private readonly settled: Settled[] = [];
  /** By value: who has executed it, until most have. */
  private readonly executors = new Map<Digest, Set<ReplicaId>>();
  private damaged: readonly ReplicaId[] = [];
  private readonly diverged = new Set<ReplicaId>();

  constructor(condition: Condition) {
    this.condition = condition;
    this.replicas = condition.health.troubles.map(() => ({ slot: 0, lacks: 0, awayAt: 0, isTold: false }));
  }

  read(instant: Instant): void {
    for (const execution of instant.executions) this.count(execution, instant.at);
    if (!this.condition.isDisturbed) return;
    this.readDamage(instant);
    if (this.condition.hasForked) return;
    for (const progress of this.replicas)
      while ((this.settled[progress.lacks]?.slot ?? Infinity) <= progress.slot) progress.lacks++;
    this.readReturns(instant);
    this.readLags(instant);
  }

  private count({ replica, slot, digest, commands }: LoggedExecution, at: TimeUs): void {
    const progress = this.replicas[replica];
    if (progress !== undefined) progress.slot = Math.max(progress.slot, slot);
    if (!digest || commands.length === 0 || slot <= (this.settled.at(-1)?.slot ?? 0)) return;
    const executors = getOrInsert(this.executors, digest, () => new Set<ReplicaId>()).add(replica);
    const honest = this.condition.health.troubles.filter((trouble) => trouble?.kind !== 'lying');
    if (2 * executors.size <= honest.length) return;
    this.settled.push({ slot, value: digest, at });
    this.executors.delete(digest);
  }

  private readReturns(instant: Instant): void {
    const { behind, lastFault } = this.condition;
    const steps = instant.executions.filter(
      ({ replica }) => behind.has(replica) && this.replicas[replica]?.lacks === this.settled.length,
    );
    const [first] = steps;
    if (first === undefined) return;
    const who = [...new Set(steps.map(({ replica }) => replica))];
    const copiers = new Set(steps.filter(({ digest }) => digest === undefined).map(({ replica }) => replica));
    for (const id of who) behind.delete(id);
    const isCopied = copiers.size === who.length;
    instant.tell({ kind: 'caught-up', who, isCopied }, first.cursor, `${who} ${lastFault}`);
  }

  /** That a replica misses payments while it is away is no news. It then gets some time to fetch them. */
  private readLags(instant: Instant): void {
    const { behind, health, lastFault } = this.condition;
    const { network, options } = this.condition.run.assembly.plan;
    const who: ReplicaId[] = [];
    let missed: Settled | undefined;
    for (const [id, progress] of this.replicas.entries()) {
      const lacking = this.settled[progress.lacks];
      const isAway = DEAF.includes(health.troubles[id]?.kind);
      if (isAway) progress.awayAt = instant.at;
      if (lacking === undefined) progress.isTold = false;
      if (lacking === undefined || progress.isTold || !instant.isHonest(id)) continue;
      if (isAway) behind.add(id);
      const patience = Math.max(
        DELAYS_TO_LAG * network.delay.max,
        behind.has(id) ? options.requestTimeout : 0,
      );
      if (instant.at - Math.max(lacking.at, progress.awayAt) <= patience) continue;
      behind.add(id);
      progress.isTold = true;
      who.push(id);
      missed ??= lacking;
    }
    if (missed) instant.tell({ kind: 'behind', who, value: missed.value }, instant.to, `${who} ${lastFault}`);
  }

  private readDamage(instant: Instant): void {
    const damaged = this.condition.run.recording.log.standingAt(instant.to)?.faults.damaged ?? [];
    const repaired = this.damaged.filter((id) => !damaged.includes(id));
    this.damaged = damaged;
    for (const id of repaired) this.diverged.delete(id);
    if (repaired.length > 0) instant.tell({ kind: 'repaired', who: repaired }, instant.to);
    for (const { replica, commands, cursor } of instant.executions) {
      if (commands.length === 0 || !damaged.includes(replica) || this.diverged.has(replica)) continue;
      this.diverged.add(replica);
      instant.tell({ kind: 'corrupted', who: [replica] }, cursor);
    }
  }
}
