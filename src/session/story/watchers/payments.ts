/** Follows the payments that are ignored, sent again, discarded or late. */
import { isDigest } from '../../../core/kernel/form.ts';
import type { Digest, TimeUs } from '../../../core/kernel/ids.ts';
import type { Request } from '../../../core/kernel/message.ts';
import { requestName } from '../../../core/replica/say/seen.ts';
import type { LostEntry } from '../../history/lost-entries.ts';
import type { RequestNote } from '../../history/request-log.ts';
import { limits } from '../../limits.ts';
import { membersAtCursor } from '../../run/members-at.ts';
import { findLoss, traceWait } from '../causes.ts';
import type { Loss, Trouble } from '../changes.ts';
import type { Condition, Instant, Watcher } from '../condition.ts';
import { isAbsence } from '../health.ts';
import { hasTimeouts } from './leaders.ts';

interface Waiting {
  readonly request: Request;
  readonly sentAt: TimeUs;
  /** True once a line has told what holds it up. */
  isLate: boolean;
  /** True if it has waited without a quorum. */
  wasStuck: boolean;
}

interface LateAnswer {
  readonly request: Request;
  readonly wait: TimeUs;
  readonly cause: Trouble | Loss | undefined;
}

/** A payment is also late if it takes this many times as long as any before the first fault. */
const LATE_FACTOR = 2;

/** If none was answered before: no protocol with timeouts usually needs this many message delays. */
const DELAYS_TO_STALL = 12;

/** A delay or a loss makes a payment late if it accounts for this part of its wait. */
const TELLING_SHARE = 1 / 4;

export class PaymentWatcher implements Watcher {
  private readonly condition: Condition;
  private readonly waiting = new Map<string, Waiting>();
  /** The late payments that were answered while other late ones still wait. */
  private answered: LateAnswer[] = [];
  private usualWait: TimeUs | undefined;
  private lastLate = { trouble: '', wait: 0 };
  /** Names the trouble that has last held up the waiting payments, usually by the last fault before it. */
  private heldUpBy: string | undefined;
  private heldUpAt = 0;
  /** No fault is to blame for the wait before the first election. */
  private firstLeaderAt: TimeUs;
  /** When the current wait for an answer began, despite a quorum. Infinite once the story has told it. */
  private stalledSince: TimeUs = 0;
  private readonly discarded = new Set<Digest>();

  constructor(condition: Condition) {
    this.condition = condition;
    this.firstLeaderAt = condition.run.assembly.manifest.cluster.campaignRule === undefined ? 0 : Infinity;
  }

  read(instant: Instant): void {
    const { condition } = this;
    if (condition.leader !== undefined) this.firstLeaderAt = Math.min(this.firstLeaderAt, instant.at);
    if (this.waiting.size === 0) this.stalledSince = instant.at;
    for (const note of instant.requests) this.readNote(note, instant);
    this.readResends(instant);
    this.readDiscarded(instant);
    this.readAbandoned(instant);
    this.readStall(instant);
    if (condition.heldUpAt > this.heldUpAt)
      for (const payment of this.waiting.values()) {
        payment.isLate = true;
        payment.wasStuck ||= !condition.health.hasQuorum;
        this.heldUpBy = `${condition.lastFault}`;
      }
    this.heldUpAt = condition.heldUpAt;
  }

  private readStall(instant: Instant): void {
    const { health, isDisturbed, run } = this.condition;
    const isAnswered = instant.requests.some(({ kind }) => kind === 'answered');
    if (isAnswered || !health.hasQuorum || instant.command) this.stalledSince = instant.at;
    const { manifest } = run.assembly;
    // Growing timeouts and an inactivity leak get their time first. Miners may need minutes for a block.
    const mayRecover = hasTimeouts(manifest) || manifest.cluster.leakRule !== undefined;
    const wait = mayRecover ? limits.consequenceTime : limits.busyStallTime;
    if (!isDisturbed || manifest.cluster.work || instant.at < this.stalledSince + wait) return;
    this.stalledSince = Infinity;
    instant.tell({ kind: 'stall', wait }, instant.to);
  }

  private readNote(note: RequestNote, instant: Instant): void {
    const { request, cursor } = note;
    const { health } = this.condition;
    const wasStuck = !health.hasQuorum;
    if (note.kind === 'sent')
      this.waiting.set(requestName(request), { request, sentAt: instant.at, isLate: wasStuck, wasStuck });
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
    const late = hasForked ? undefined : this.judgeAnswer(payment, cursor, wait);
    if (late !== undefined) this.answered.push(late);
    if (this.answered.length === 0 || [...this.waiting.values()].some(({ isLate }) => isLate)) return;
    const longest = this.answered.reduce((one, other) => (other.wait > one.wait ? other : one));
    const count = this.answered.length;
    const trouble = this.heldUpBy ?? `${lastFault}`;
    this.answered = [];
    this.heldUpBy = undefined;
    // The count of the timeouts shows that waits recur, so only a much longer one is news again.
    if (this.lastLate.trouble === trouble && longest.wait < LATE_FACTOR * this.lastLate.wait) return;
    this.lastLate = { trouble, wait: longest.wait };
    const slow = longest.cause?.kind === 'delayed' ? `${longest.cause.replica}` : undefined;
    instant.tell({ kind: 'late', ...longest, count }, cursor, slow);
  }

  /** Undefined unless the payment is certainly later than it would be without faults. */
  private judgeAnswer(payment: Waiting, cursor: number, wait: TimeUs): LateAnswer | undefined {
    const { request, sentAt, isLate, wasStuck } = payment;
    const { run, losses, ended, leader } = this.condition;
    const { manifest, plan } = run.assembly;
    // Without timeouts, a payment may wait as long for an epoch to end or a block to be found.
    const isPrompt = hasTimeouts(manifest);
    if (isLate) {
      const isCertain = (isPrompt || wasStuck) && wait > (this.usualWait ?? 0);
      return isCertain || this.isSlow(wait) ? { request, wait, cause: undefined } : undefined;
    }
    const { delay, sender, idle, idleUntil } = traceWait(this.condition, cursor - 1, sentAt);
    if (sender !== undefined && delay >= Math.max(idle, TELLING_SHARE * wait))
      return { request, wait, cause: { kind: 'delayed', replica: sender } };
    // A payment that has only queued behind others is not late.
    if (idle < TELLING_SHARE * wait) return undefined;
    if (!isPrompt || sentAt < this.firstLeaderAt)
      return this.isSlow(wait) ? { request, wait, cause: undefined } : undefined;
    const absence = ended.findLast(({ trouble, at }) => trouble.replica === leader && at > sentAt);
    const lost = [...losses.values()].find(({ at }) => at >= sentAt && at < idleUntil);
    const cause = absence?.trouble ?? (lost && findLoss(this.condition, [lost.loss.to], sentAt));
    const isStall = this.isSlow(wait) || (!this.usualWait && wait > DELAYS_TO_STALL * plan.network.delay.max);
    return cause !== undefined || isStall ? { request, wait, cause } : undefined;
  }

  private isSlow(wait: TimeUs): boolean {
    // How long miners take is a matter of chance.
    if (this.condition.run.assembly.manifest.cluster.work) return false;
    return wait > LATE_FACTOR * (this.usualWait ?? Infinity);
  }

  /** A resend is news if the payment is executed already, or if most replicas have not had it yet. */
  private readResends(instant: Instant): void {
    const { isDisturbed, hasForked, health, lastFault, run } = this.condition;
    const resends = instant.requests.filter(({ kind }) => kind === 'resent');
    if (resends.length === 0 || !isDisturbed || hasForked || !health.hasQuorum) return;
    if (instant.at < this.firstLeaderAt) return;
    const { requests: log, replicas } = run.recording.log;
    const histories = resends.map((note) => ({ ...note, notes: log.notesOf(note.request, note.cursor) }));
    const unheard = histories.filter(({ notes }) => {
      const reached = new Set(notes.flatMap((note) => ('replica' in note ? note.replica : [])));
      const isAimed = notes.some((note) => note.kind === 'sent' && note.onlyReplica !== undefined);
      return reached.size <= 1 && replicas > 2 && !isAimed && !notes.some(({ kind }) => kind === 'executed');
    });
    for (const { request, cursor, notes } of histories) this.readAimed(request, notes, cursor, instant);
    const executed = resends.filter((resend) => this.isAnswerOverdue(resend, instant));
    for (const group of [unheard, executed]) {
      const [first] = group;
      if (first === undefined) continue;
      const requests = group.map(({ request }) => request);
      const isExecuted = group === executed;
      const explanation = this.explainResend(first.request, isExecuted);
      // Each client has to find the new leader for itself, whatever faults come meanwhile.
      const trouble =
        explanation.cause?.kind === 'deposed' ? `R${explanation.cause.replica}` : `${lastFault}`;
      instant.tell(
        { kind: 'resent', requests, isExecuted, ...explanation },
        first.cursor,
        `${isExecuted} ${trouble}`,
      );
      this.markLate(requests, trouble);
    }
  }

  private readAimed(request: Request, notes: readonly RequestNote[], cursor: number, instant: Instant): void {
    const [sent] = notes;
    if (sent?.kind !== 'sent' || this.isExecuted(request, cursor)) return;
    const cause = this.condition.health.troubles[sent.onlyReplica ?? -1];
    if (cause && isAbsence(cause))
      instant.tell({ kind: 'unheard', request, cause }, cursor, `${cause.replica}`);
  }

  private explainResend(
    request: Request,
    isExecuted: boolean,
  ): { readonly cause: Trouble | Loss | undefined; readonly isOver?: boolean } {
    const { leader, health, ended, run } = this.condition;
    const sentAt = this.waiting.get(requestName(request))?.sentAt ?? 0;
    if (isExecuted) return { cause: findLoss(this.condition, [request.client], sentAt) };
    const [copy, another] = run.recording.glance(run.recording.log.requests.sentAt(request) - 1)?.sent ?? [];
    const asked = copy?.to;
    if (typeof asked !== 'number' || another !== undefined || leader === undefined)
      return { cause: undefined };
    if (asked !== leader) return { cause: { kind: 'deposed', replica: asked } };
    const trouble = health.troubles[leader];
    if (isAbsence(trouble)) return { cause: trouble };
    const past = ended.findLast((absence) => absence.trouble.replica === leader && absence.at > sentAt);
    return { cause: past?.trouble ?? findLoss(this.condition, [leader], sentAt), isOver: true };
  }

  /** True if enough honest replicas to answer had executed the request so long ago that replies were due. */
  private isAnswerOverdue({ request }: RequestNote, instant: Instant): boolean {
    const { run } = this.condition;
    const { index } = run.recording.log;
    const cursor = index.cursorAt(instant.at - 2 * run.assembly.plan.network.delay.max - 1);
    if (!this.isExecuted(request, cursor)) return false;
    const { thresholds, faults, total } = membersAtCursor(run, cursor).now;
    const needed = thresholds?.reply ?? run.assembly.manifest.cluster.replies(faults, total);
    const logs = run.recording.pictureAt(cursor).replyLogs.get(request.client);
    const { executedBy = [] } = logs?.find(({ timestamp }) => timestamp === request.timestamp) ?? {};
    return executedBy.filter((id) => instant.isHonest(id)).length >= needed;
  }

  private readDiscarded(instant: Instant): void {
    const { lost, work } = this.condition.run.recording.log;
    // An entry that is decided in its slot has only made way for a snapshot, or for a harm with its own line.
    const isDecided = ({ slot, value, cursor }: LostEntry): boolean =>
      work.decisionsIn(slot, cursor).some(({ digest }) => digest === value);
    const entries = lost
      .between(instant.from, instant.to)
      .filter(
        ({ replica, value, cursor }) =>
          instant.isHonest(replica) && this.requestsIn(value, cursor).length > 0,
      )
      .filter((entry) => !isDecided(entry));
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
      const holders = requests.map((request) => this.findHolder(request, note.cursor));
      const { blocks } = this.condition.run.recording.log;
      const place = blocks.find(block)?.place ?? 0;
      // A payment loses nothing with this block if a rival or an earlier block holds it too.
      const isSafe = (id: Digest | undefined): boolean => !!id && (blocks.find(id)?.place ?? 0) <= place;
      if (holders.every(isSafe) || !this.condition.health.hasQuorum) continue;
      const next = holders.includes(undefined) ? undefined : holders.find((id) => !isSafe(id));
      // A liar's twin block may have reached nobody.
      const holder = next && blocks.find(next)?.rank === 0 ? next : undefined;
      this.markLate(requests, `${this.condition.lastFault}`);
      const { hinderedTurns, health } = this.condition;
      const strain =
        health.needed.length > 0 ? ({ kind: 'strain', needed: health.needed } as const) : undefined;
      const cause = hinderedTurns.get(place) ?? strain;
      instant.tell({ kind: 'abandoned', block, holder, cause }, note.cursor, `${this.condition.lastFault}`);
    }
  }

  /** The oldest block with this request that nobody has left behind. */
  private findHolder(request: Request, cursor: number): Digest | undefined {
    const { log } = this.condition.run.recording;
    const name = requestName(request);
    return log.blocks
      .listBetween(log.requests.sentAt(request), cursor)
      .find(
        ({ id }) => !this.discarded.has(id) && this.requestsIn(id, cursor).map(requestName).includes(name),
      )?.id;
  }

  private markLate(requests: readonly Request[], trouble: string): void {
    for (const request of requests) {
      const payment = this.waiting.get(requestName(request));
      if (payment !== undefined) payment.isLate = true;
    }
    this.heldUpBy = trouble;
  }

  private isExecuted(request: Request, cursor: number): boolean {
    return this.condition.run.recording.log.requests
      .notesOf(request, cursor)
      .some(({ kind }) => kind === 'executed');
  }

  private requestsIn(value: Digest, cursor: number): readonly Request[] {
    return this.condition.run.recording.log.values.names.findOwn(value, cursor)?.requests ?? [];
  }
}
