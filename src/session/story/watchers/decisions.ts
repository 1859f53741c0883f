/** Follows the decisions that are news: the first one, the first without a replica, and one after a stall. */
import type { ReplicaId, Slot, TimeUs } from '../../../core/kernel/ids.ts';
import type { LoggedExecution } from '../../history/work-log.ts';
import type { Condition, Instant, Watcher } from '../condition.ts';
import { isAbsence, listAbsent } from '../health.ts';
import { hasTimeouts } from './leaders.ts';

/** No protocol with timeouts needs this many message delays for a decision, unless something holds it up. */
const DELAYS_TO_STALL = 12;

export class DecisionWatcher implements Watcher {
  private readonly condition: Condition;
  private readonly hasInputs: boolean;
  private decidedSlot: Slot = 0;
  /** The cursor just after the last new leader or decision, even of an empty block. */
  private progress = { slot: 0, cursor: 0 };
  /** The absent replicas without which the others are known to go on. */
  private readonly survived = new Set<ReplicaId>();
  /** Only in a protocol with inputs. */
  private readonly deciders = new Set<ReplicaId>();

  constructor(condition: Condition) {
    this.condition = condition;
    this.hasInputs = condition.run.assembly.manifest.spec?.values !== undefined;
  }

  read(instant: Instant): void {
    for (const id of this.survived)
      if (!isAbsence(this.condition.health.troubles[id])) this.survived.delete(id);
    if (instant.notes.some(({ kind }) => kind === 'leader')) this.progress.cursor = instant.to;
    const decision = instant.executions.find(
      ({ slot, commands }) => slot > this.decidedSlot && (this.hasInputs || commands.length > 0),
    );
    if (decision !== undefined) this.readDecision(decision, instant);
    if (this.hasInputs) this.readDeciders(instant);
    for (const { slot, cursor } of instant.executions)
      if (slot > this.progress.slot) this.progress = { slot, cursor };
  }

  private readDecision(execution: LoggedExecution, instant: Instant): void {
    const { slot, digest, cursor } = execution;
    const { health, isDisturbed, hasForked } = this.condition;
    const isFirst = this.decidedSlot === 0;
    const stall = this.findStall(execution, instant);
    this.decidedSlot = slot;
    if (hasForked) return;
    const alike = instant.executions.filter((other) => other.slot === slot && other.digest === digest);
    const who = alike.map(({ replica }) => replica);
    const absent = health.hasQuorum ? listAbsent(health) : [];
    // A replica whose messages are dropped still hears the others, and decides with them.
    const isWithout = absent.every(({ kind, replica }) => kind === 'muted' || !who.includes(replica));
    const isSurvival = isWithout && absent.some(({ replica }) => !this.survived.has(replica));
    const isOpening = isFirst && (this.hasInputs || !isDisturbed);
    if (!isSurvival && !isOpening && stall === undefined) return;
    if (isSurvival) for (const { replica } of absent) this.survived.add(replica);
    const without = isSurvival ? absent.map(({ replica }) => replica) : [];
    instant.tell({ kind: 'decision', who, slot, value: digest ?? null, without, stall }, cursor);
  }

  /** A timeout or a lost quorum has its own line, and so have the late payments that end such a stall. */
  private findStall({ commands }: LoggedExecution, instant: Instant): TimeUs | undefined {
    const { run, isDisturbed, heldUpAt } = this.condition;
    const { manifest, plan } = run.assembly;
    if (!isDisturbed || this.hasInputs || !hasTimeouts(manifest)) return undefined;
    const { index, requests } = run.recording.log;
    const sent = Math.min(...commands.map((request) => requests.sentAt(request)));
    if (heldUpAt >= sent) return undefined;
    const stall = instant.at - index.timeOf(Math.max(this.progress.cursor, sent) - 1);
    return stall > DELAYS_TO_STALL * plan.network.delay.max ? stall : undefined;
  }

  /** With a single decision, the story ends when the last honest replica has made it. */
  private readDeciders(instant: Instant): void {
    const newcomers = instant.executions.filter(({ replica }) => !this.deciders.has(replica));
    const last = newcomers.at(-1);
    if (last === undefined) return;
    const isFirst = this.deciders.size === 0;
    for (const { replica } of newcomers) this.deciders.add(replica);
    const isComplete = this.condition.health.troubles.every(
      (trouble, id) => this.deciders.has(id) || !instant.isHonest(id) || trouble?.kind === 'down',
    );
    if (isComplete && !isFirst) instant.tell({ kind: 'all-decided' }, last.cursor);
  }
}
