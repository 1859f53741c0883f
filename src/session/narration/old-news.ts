/**
 * Finds the deliveries that tell nothing new. After each act, each kind of step is told once, whoever takes
 * it and in whichever slot. The rounds of a slot are told again under each new leader.
 */
import { isDigest } from '../../core/kernel/form.ts';
import type { Digest, TimeUs } from '../../core/kernel/ids.ts';
import type { Fact, FactKind, Followed } from '../frames/narration.ts';
import type { RequestId } from '../frames/requests.ts';
import type { PageRun } from '../run/page-run.ts';
import { hasRivalPayments } from '../run/rivals.ts';
import { type Delivery, deliveriesBefore } from './deliveries.ts';
import { rankOf } from './rank.ts';
import { patternOf } from './repeated-slots.ts';
import { narrationOf } from './replica-facts.ts';

/** They are told each time. */
const OUTCOMES: readonly FactKind[] = [
  'violation',
  'replies',
  'command',
  'repair',
  'restored',
  'stable',
  'late',
  'ignored',
  'held-back',
];

/** The rounds of a slot. */
const ROUNDS: readonly FactKind[] = ['proposal', 'step', 'sent', 'quorum', 'decision', 'answer'];

export function findOldNews(
  run: PageRun,
  deliveries: readonly Delivery[],
  followed?: Followed,
): ReadonlySet<Delivery> {
  if (!passesOldNews(run)) return new Set();
  const viewer = new Viewer(run, followed);
  // A trouble that lasts was told in the section before, unless the user has acted since.
  const start = deliveries[0]?.start ?? 0;
  if (start > 0 && !deliveries.some(({ hasAct }) => hasAct))
    for (const delivery of deliveriesBefore(run, start)) viewer.passes(delivery);
  return new Set(deliveries.filter((delivery) => viewer.passes(delivery)));
}

/**
 * A prepared run has the pace that its author saw, and in a lab the news is in what a slot executes. Whoever
 * plays a liar may choose in any round. A run with a single decision has no slots that could repeat.
 */
function passesOldNews({ session, narrators, assembly: { manifest, plan } }: PageRun): boolean {
  if (session.interventions.length === 0 || narrators.length > 0 || manifest.spec?.values) return false;
  return !plan.commands.some((command) => command.do === 'control');
}

/** What somebody has been told who presses Deliver again and again. */
class Viewer {
  private readonly run: PageRun;
  private readonly followed: Followed | undefined;
  private readonly hasBlocks: boolean;
  private readonly hasRivals: boolean;
  /** The rounds since the last act or new leader. */
  private readonly rounds = new Set<string>();
  /** Everything else since the last act. */
  private readonly troubles = new Set<string>();
  /** The payments that a lie or a key event was about. */
  private readonly watched = new Set<string>();
  /** The client of the latest request. */
  private payer = '';
  private leader = '';
  /** How long the first timer ran that has timed out. */
  private firstWait: TimeUs | undefined;
  private hasLeaderFailed = false;
  /** How many more certified blocks will show that the row of the commit rule has a gap. */
  private gapBlocks = 0;
  /** After a violation, the caption of minor news is the alarm again. */
  private hasAlarm = false;
  /** The first decision after a fault shows whether the others go on, even if it is of an empty block. */
  private awaitsDecision = false;

  constructor(run: PageRun, followed: Followed | undefined) {
    this.run = run;
    this.followed = followed;
    const { kind } = run.assembly.manifest.board ?? {};
    this.hasBlocks = kind === 'tree' || kind === 'graph';
    this.hasRivals = hasRivalPayments(run);
  }

  /** Call it for each delivery in order. True if its caption would hold nothing new. */
  passes({ facts, hasAct }: Delivery): boolean {
    if (hasAct) {
      this.rounds.clear();
      this.troubles.clear();
    }
    const news = facts.filter(({ weight }) => weight !== 'routine');
    const top = Math.min(...news.map((fact) => rankOf(fact)));
    const told = news.filter((fact) => rankOf(fact) === top || this.isToldBesideMore(fact));
    const fresh = told.filter((fact) => this.isNews(fact));
    for (const fact of facts) this.notice(fact);
    // A long stretch of routine is told once, if a client waits for it to end.
    const isWait = news.length === 0 && !this.hasAlarm && facts.some(({ kind }) => kind === 'retry');
    return !hasAct && fresh.length === 0 && !(isWait && addNew(this.troubles, 'wait'));
  }

  /** True if a caption has room for the fact even when its headline is another. */
  private isToldBesideMore({ kind, isKey, weight, code }: Fact): boolean {
    if (kind === 'answer') return this.hasRivals;
    if (kind === 'refusal' && narrationOf(this.run.assembly.manifest, code)?.why) return true;
    return isKey === true || weight === 'essential' || (kind === 'equivocation' && weight === undefined);
  }

  /** From then on, the fact counts as told. */
  private isNews(fact: Fact): boolean {
    const { kind, who, isKey, weight } = fact;
    // Only the answers show which of two rival payments was made.
    if (OUTCOMES.includes(kind) || (kind === 'answer' && this.hasRivals)) return true;
    const { run, followed, troubles, rounds } = this;
    const isFollowed = followed !== undefined && 'replica' in followed && who.includes(followed.replica);
    const pattern = `${patternOf(fact, run)} ${fact.message?.forNone} ${isFollowed}`;
    const payments = listPayments(fact, run);
    if (kind === 'leader') return this.isLeaderNews(fact);
    if (kind === 'decision') return this.isDecisionNews(fact, pattern, payments);
    if (this.isIdle(fact, payments)) return false;
    // Among miners, it is the race that matters: each secret block, and who else finds one.
    if (kind === 'proposal' && run.assembly.manifest.cluster.work)
      return isKey || addNew(rounds, `mined ${who}`);
    if (kind === 'takeover') return addNew(troubles, `${pattern} ${who} ${isKey && payments}`);
    if (kind === 'timeout')
      return (
        (this.hasDoubled(fact) && addNew(troubles, 'doubled')) ||
        addNew(troubles, `${pattern} ${this.leader}`)
      );
    if (kind === 'equivocation' || kind === 'lie') return addNew(troubles, `${pattern} ${who}`);
    const isRound = ROUNDS.includes(kind) && !isKey && weight === undefined;
    const told = isRound ? rounds : troubles;
    // A step for a payment is news after the same step for an empty block. A key event is so for each
    // payment, but the votes that follow it are not.
    const subject = isKey && kind !== 'step' ? payments : 'payment';
    const isFirstPayment = payments.length > 0 && addNew(told, `${pattern} ${subject}`);
    const showsGap = kind === 'quorum' && !isKey && this.showsGap(fact);
    return addNew(told, pattern) || isFirstPayment || showsGap;
  }

  /** Of the payments that are decided as usual, only the first and the user's latest are told. */
  private isDecisionNews(
    { who, weight, isLate, isKey }: Fact,
    pattern: string,
    payments: readonly string[],
  ): boolean {
    const { rounds, troubles, watched, payer } = this;
    if (payments.length === 0) return this.awaitsDecision || (isKey === true && addNew(troubles, pattern));
    if (isLate) return !this.hasBlocks || addNew(troubles, `late ${who}`) || this.awaitsDecision;
    const isFollower = weight !== 'essential';
    if (isFollower && (this.hasBlocks || !rounds.has('decided'))) return this.awaitsDecision;
    const isWatched =
      this.run.assembly.manifest.cluster.work !== undefined ||
      payments.some((payment) => watched.has(payment) || payment.startsWith(`${payer} `));
    return addNew(rounds, `${pattern} ${isFollower}`) || this.awaitsDecision || (isWatched && !isFollower);
  }

  /** True if the fact is not worth a stop even the first time. */
  private isIdle({ kind, isKey, weight, message }: Fact, payments: readonly string[]): boolean {
    const { board, cluster } = this.run.assembly.manifest;
    if (kind === 'request' || (weight === 'minor' && this.hasAlarm)) return true;
    // It answers an earlier slot than the one that is being told.
    if (kind === 'answer') return !this.rounds.has('decided');
    // A message that changes nothing can at most show what a fault holds up.
    if (kind === 'received')
      return message?.type !== 'REQUEST' && (!this.awaitsDecision || board?.kind === 'graph');
    const isChain = board?.commitRow !== undefined && !cluster.work;
    return isChain && !isKey && (kind === 'proposal' || kind === 'step') && payments.length === 0;
  }

  private hasDoubled({ event }: Fact): boolean {
    const { index } = this.run.recording.log;
    // The cause of a timeout is the event that started its timer.
    const waited = index.timeOf(event) - index.timeOf(index.causeOf(event));
    this.firstWait ??= waited;
    return waited >= 2 * this.firstWait;
  }

  private showsGap({ because = {} }: Fact): boolean {
    const block = because.certified ?? because.digest;
    if (this.gapBlocks === 0 || !isDigest(block) || !addNew(this.rounds, block)) return false;
    this.gapBlocks--;
    return true;
  }

  /** Where leaders take turns, one matters only if it cannot take its own, or an epoch begins. */
  private isLeaderNews({ who, isAbsent, slot, view = 0 }: Fact): boolean {
    const { slotsPerEpoch } = this.run.assembly.manifest.board ?? {};
    const isTurn = this.hasBlocks || (slot !== undefined && view === 0);
    if (isAbsent || !isTurn) return addNew(this.troubles, `leader ${who}`);
    return slotsPerEpoch !== undefined && view % slotsPerEpoch === 0 && addNew(this.troubles, 'epoch');
  }

  private notice(fact: Fact): void {
    const { kind, who, weight, isKey, isAbsent = false } = fact;
    if (isKey || kind === 'equivocation' || kind === 'lie')
      for (const payment of listPayments(fact, this.run)) this.watched.add(payment);
    if (kind === 'request') this.payer = `${who}`;
    if (kind === 'command') this.awaitsDecision = true;
    if (kind === 'timeout') this.hasLeaderFailed = true;
    if (kind === 'violation') this.hasAlarm = true;
    if (kind === 'decision') this.awaitsDecision = false;
    if (kind === 'decision' && weight === 'essential') this.rounds.add('decided');
    if (kind !== 'leader') return;
    this.leader = `${who}`;
    if (this.hasLeaderFailed && addNew(this.troubles, `new leader ${who}`)) {
      this.rounds.clear();
      this.gapBlocks = (this.run.assembly.manifest.board?.commitRow ?? 1) - 1;
    }
    // Where a clock sets the turns, an absent leader fails without a timeout.
    this.hasLeaderFailed = isAbsent;
  }
}

function addNew(set: Set<string>, key: string): boolean {
  return !set.has(key) && set.add(key).has(key);
}

/** The requests in the values that a fact is about. */
function listPayments({ values = [], message, because = {}, event }: Fact, run: PageRun): readonly string[] {
  const digests = [...values, message?.digest, ...Object.values(because)].filter(isDigest);
  const requests = digests.flatMap((digest) => listRequests(digest, event, run));
  return [...new Set(requests.map(({ client, timestamp }) => `${client} ${timestamp}`))];
}

export function decidesPayment({ kind, values = [], event }: Fact, run: PageRun): boolean {
  return (
    kind === 'decision' && values.some((digest) => digest && listRequests(digest, event, run).length > 0)
  );
}

function listRequests(digest: Digest, event: number, { recording }: PageRun): readonly RequestId[] {
  return recording.log.values.names.find(digest, event + 1)?.requests ?? [];
}
