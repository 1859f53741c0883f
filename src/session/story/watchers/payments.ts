/** Follows the payments that are ignored, sent again, discarded or late. */
import { isDigest } from '../../../core/kernel/form.ts';
import type { Digest, TimeUs } from '../../../core/kernel/ids.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import type { RequestNote } from '../../history/request-log.ts';
import { membersAtCursor } from '../../run/members-at.ts';
import type { Condition, Instant, Watcher } from '../condition.ts';
import { isAbsence } from '../health.ts';
import { hasTimeouts } from './leaders.ts';

interface Waiting {
  readonly request: Request;
  readonly sentAt: TimeUs;
  isLate: boolean;
}

/** A payment is also late if it takes this many times as long as any before the first fault. */
const LATE_FACTOR = 2;

export class PaymentWatcher implements Watcher {
  private readonly condition: Condition;
  private readonly waiting = new Map<string, Waiting>();
  /** The late payments that were answered while other late ones still wait. */
  private answered: { readonly request: Request; readonly wait: TimeUs }[] = [];
  private usualWait: TimeUs | undefined;
  private lastLate = { fault: 0, wait: 0 };
  private heldUpAt = 0;
  private readonly discarded = new Set<Digest>();

  constructor(condition: Condition) {
    this.condition = condition;
  }

  read(instant: Instant): void {
    const { condition } = this;
    for (const note of instant.requests) this.readNote(note, instant);
    this.readResends(instant);
    this.readDiscarded(instant);
    this.readAbandoned(instant);
    if (condition.heldUpAt > this.heldUpAt)
      for (const payment of this.waiting.values()) payment.isLate = true;
    this.heldUpAt = condition.heldUpAt;
  }

  private readNote(note: RequestNote, instant: Instant): void {
    const { request, cursor } = note;
    const { health } = this.condition;
    if (note.kind === 'sent')
      this.waiting.set(requestName(request), { request, sentAt: instant.at, isLate: !health.hasQuorum });
    if (note.kind === 'answered') this.readAnswer(note, instant);
    if (note.kind !== 'ignored' && note.kind !== 'held-back') return;
    const { kind, replica } = note;
    // A proposal without a time is part of a secret chain or a script.
    if (health.troubles[replica]?.kind !== 'lying' || (note.kind === 'held-back' && note.until === null))
      return;
    instant.tell({ kind, replica, request }, cursor, `${replica}`);
  }

  private readAnswer({ request, cursor }: RequestNote, instant: Instant): void {
    const payment = this.waiting.get(requestName(request));
    if (payment === undefined) return;
    this.waiting.delete(requestName(request));
    const wait = instant.at - payment.sentAt;
    const { isDisturbed, lastFault, hasForked } = this.condition;
    if (!isDisturbed) {
      if (this.usualWait === undefined) instant.tell({ kind: 'answer', request, wait }, cursor);
      this.usualWait = Math.max(this.usualWait ?? 0, wait);
      return;
    }
    if (hasForked || (!payment.isLate && !this.isSlow(wait))) return;
    this.answered.push({ request, wait });
    for (const { isLate } of this.waiting.values()) if (isLate) return;
    const longest = this.answered.reduce((one, other) => (other.wait > one.wait ? other : one));
    const count = this.answered.length;
    this.answered = [];
    // The count of the timeouts shows that waits recur, so only a much longer one is news again.
    if (this.lastLate.fault === lastFault && longest.wait < LATE_FACTOR * this.lastLate.wait) return;
    this.lastLate = { fault: lastFault, wait: longest.wait };
    // Without timeouts, a payment may wait as long for an epoch to end or a block to be found.
    const wasHeldUp =
      hasTimeouts(this.condition.run.assembly.manifest) && longest.wait > (this.usualWait ?? 0);
    instant.tell(
      { kind: 'late', ...longest, count, isCertain: wasHeldUp || this.isSlow(longest.wait) },
      cursor,
    );
  }

  private isSlow(wait: TimeUs): boolean {
    // How long miners take is a matter of chance.
    if (this.condition.run.assembly.manifest.cluster.work) return false;
    return wait > LATE_FACTOR * (this.usualWait ?? Infinity);
  }

  /** A resend is news if the payment is executed already, or if most replicas have not had it yet. */
  private readResends(instant: Instant): void {
    const { isDisturbed, leader, health, lastFault, run } = this.condition;
    const resends = instant.requests.filter(({ kind }) => kind === 'resent');
    if (resends.length === 0 || !isDisturbed || !health.hasQuorum) return;
    // No fault is to blame for the wait before the first election.
    if (leader === undefined && run.assembly.manifest.cluster.campaignRule !== undefined) return;
    const trouble = health.troubles[leader ?? -1];
    const cause = isAbsence(trouble) ? trouble : undefined;
    const { requests: log, replicas } = run.recording.log;
    const histories = resends.map((note) => ({ ...note, notes: log.notesOf(note.request, note.cursor) }));
    const unheard = histories.filter(({ notes }) => {
      const reached = new Set(notes.flatMap((note) => ('replica' in note ? note.replica : [])));
      const isAimed = notes.some((note) => note.kind === 'sent' && note.onlyReplica !== undefined);
      return reached.size <= 1 && replicas > 2 && !isAimed && !notes.some(({ kind }) => kind === 'executed');
    });
    const patience = 2 * this.condition.run.assembly.plan.network.delay.max;
    const executed = histories
      .filter(({ notes }) =>
        notes.some(
          ({ kind, cursor }) =>
            kind === 'executed' &&
            instant.at - this.condition.run.recording.log.index.timeOf(cursor - 1) > patience,
        ),
      )
      .filter((resend) => this.isAnswerable(resend, instant));
    for (const group of [unheard, executed]) {
      const [first] = group;
      if (first === undefined) continue;
      const requests = group.map(({ request }) => request);
      const isExecuted = group === executed;
      instant.tell(
        { kind: 'resent', requests, isExecuted, cause },
        first.cursor,
        `${isExecuted} ${lastFault}`,
      );
      this.markLate(requests);
    }
  }

  /** True if enough honest replicas have executed the request to answer its client. */
  private isAnswerable({ request, cursor }: RequestNote, instant: Instant): boolean {
    const { run } = this.condition;
    const { thresholds, faults, total } = membersAtCursor(run, cursor).now;
    const needed = thresholds?.reply ?? run.assembly.manifest.cluster.replies(faults, total);
    const logs = run.recording.pictureAt(cursor).replyLogs.get(request.client);
    const { executedBy = [] } = logs?.find(({ timestamp }) => timestamp === request.timestamp) ?? {};
    return executedBy.filter((id) => instant.isHonest(id)).length >= needed;
  }

  private readDiscarded(instant: Instant): void {
    const entries = this.condition.run.recording.log.lost
      .between(instant.from, instant.to)
      .filter(
        ({ replica, value, cursor }) =>
          instant.isHonest(replica) && this.requestsIn(value, cursor).length > 0,
      );
    const [first] = entries;
    if (first === undefined) return;
    const who = [...new Set(entries.map(({ replica }) => replica))];
    const values = [...new Set(entries.map(({ value }) => value))];
    if (values.every((value) => this.discarded.has(value))) return;
    for (const value of values) this.discarded.add(value);
    instant.tell({ kind: 'discarded', who, values }, first.cursor, `${this.condition.lastFault}`);
  }

  private readAbandoned(instant: Instant): void {
    if (this.condition.hasForked) return;
    for (const note of instant.notes) {
      if (note.kind !== 'rule' || note.because.case !== 'abandons' || !instant.isHonest(note.replica))
        continue;
      const block = note.because.left;
      if (!isDigest(block) || this.discarded.has(block)) continue;
      this.discarded.add(block);
      const requests = this.requestsIn(block, note.cursor).filter((request) =>
        this.waiting.has(requestName(request)),
      );
      if (requests.length === 0 || !this.condition.health.hasQuorum) continue;
      const holder = this.findHolder(requests, note.cursor);
      if (holder === undefined) this.markLate(requests);
      const trouble = `${holder === undefined} ${this.condition.lastFault}`;
      instant.tell({ kind: 'abandoned', block, holder }, note.cursor, trouble);
    }
  }

  /** The newest block with all these requests that nobody has left behind. */
  private findHolder(requests: readonly Request[], cursor: number): Digest | undefined {
    const { log } = this.condition.run.recording;
    const since = Math.min(...requests.map((request) => log.requests.sentAt(request)));
    return log.blocks.listBetween(since, cursor).findLast(({ id }) => {
      const held = this.requestsIn(id, cursor).map(requestName);
      return !this.discarded.has(id) && requests.every((request) => held.includes(requestName(request)));
    })?.id;
  }

  private markLate(requests: readonly Request[]): void {
    for (const request of requests) {
      const payment = this.waiting.get(requestName(request));
      if (payment !== undefined) payment.isLate = true;
    }
  }

  private requestsIn(value: Digest, cursor: number): readonly Request[] {
    return this.condition.run.recording.log.values.names.findOwn(value, cursor)?.requests ?? [];
  }
}
