/**
 * Plays a run view by view. Each round of messages goes to the replicas that the view's split names, and the
 * liars add what helps. When nothing is left to deliver, the replicas time out into the next view.
 */

import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../../core/kernel/maps/remembered.ts';
import type { Rng } from '../../../swarm/draw/rng.ts';
import { limits } from '../../limits.ts';
import type { WalkCluster } from '../cluster.ts';
import type { Experience } from '../experience.ts';
import { canOpenView, carriesMessages, Probe } from '../probe.ts';
import type { Delivery, MessageMove, WalkStep } from '../step-cache.ts';
import { drawSplit, type SplitStyle, type ViewSplit } from './split.ts';
import { findTimeout } from './timeouts.ts';

export interface ViewFaults {
  /** The replicas that never start. */
  readonly down: readonly ReplicaId[];
  /** True: no replica times out without the others. */
  readonly timesOutTogether: boolean;
  /** True: the liars also vote where no vote is needed, so some certificates are larger than a quorum. */
  readonly addsSpareVotes?: boolean;
}

export class ViewSchedule {
  /** The side of the last view in which a few replicas got further than the others. */
  lastSide: number | null = null;
  private readonly cluster: WalkCluster;
  private readonly rng: Rng;
  private readonly faults: ViewFaults;
  private readonly live: readonly ReplicaId[];
  private readonly aim = { side: 0, isStrict: false, isLong: true, triesEachFlaw: false, savesTricks: false };
  private readonly probe: Probe;
  private readonly splits = new Map<number, ViewSplit>();
  /** The messages of each round, and a message of each round that has new ones. */
  private readonly rounds = new Map<string, Delivery[]>();
  private readonly pending = new Map<string, MessageMove>();
  /** The types of the votes, in the order in which they first appeared. */
  private readonly voteTypes: string[] = [];
  private readonly favoured: ReplicaId[] = [];
  /** The views in which a few replicas got further than the others. */
  private readonly splitViews = new Set<number>();
  private readonly viewsWithLies = new Set<number>();
  private readonly viewsWithProposals = new Set<number>();
  /** True: a leader that would propose the decided value hears no reports, so it keeps its older vote. */
  private readonly skipsLeaders: boolean;
  private style: SplitStyle = 'mixed';
  /** The number of the cluster's messages that are sorted into rounds. */
  private sorted = 0;

  constructor(cluster: WalkCluster, faults: ViewFaults, rng: Rng, experience: Experience) {
    this.cluster = cluster;
    this.rng = rng;
    this.faults = faults;
    this.live = cluster.honest.filter((id) => !faults.down.includes(id));
    // Tricks that fail take half of the time of a run, so most runs rely on their splits.
    this.aim.savesTricks = rng.chance('saves-tricks', 0.75);
    this.skipsLeaders = rng.chance('skips-leaders', 0.6);
    this.probe = new Probe(cluster, this.aim, rng, experience);
    // Neighbours get different requests, so each leader wants another value than the one before it.
    const { requests } = cluster.steps;
    for (const replica of this.live) {
      const request = requests[replica % requests.length];
      if (request !== undefined) this.take(cluster.peek(cluster.local(replica), request));
    }
  }

  /** Ends after so many views, after so many splits, or after the view of a new decision. */
  play(style: SplitStyle, views: number, splits = views): void {
    const { cluster } = this;
    this.style = style;
    // The split of this view was drawn in the previous style, when the replicas timed out into it.
    this.splits.delete(this.highestView());
    const endView = this.highestView() + views;
    const endSplits = this.splitViews.size + splits;
    const decisions = cluster.decided.size;
    for (let turns = limits.turnsPerView * views; turns > 0 && !cluster.isForked; turns--) {
      const view = this.highestView();
      if (view > endView) return;
      if (this.deliverNextRound() || this.lie(view)) continue;
      const hasGoneOn = this.timeOut(view);
      this.releaseLate(view);
      const isDone =
        this.splitViews.size >= endSplits || cluster.decided.size > decisions || view + 1 >= endView;
      if (!hasGoneOn || (isDone && this.highestView() > view)) return;
    }
  }

  /** The liars try to make a replica decide for this side by a list of votes alone. */
  forgeDecision(side: number): void {
    const { cluster, aim } = this;
    Object.assign(aim, { side, isStrict: true, isLong: false });
    const deciders = [...cluster.decided.values()].map(({ by }) => by);
    const undecided = this.live.filter((id) => !deciders.includes(id));
    if (cluster.liars.length === 0 || undecided.length === 0) return;
    const shapes = cluster.steps.parts.manifest.grammar.types.filter((shape) => !canOpenView(shape));
    for (const step of this.probe.showLists(this.rng.pick('deceived', undecided), shapes)) this.take(step);
  }

  /** Delivers the votes of all views for the last side to its last voter, if they make it decide. */
  decideByOldVotes(): boolean {
    const { cluster, lastSide } = this;
    const votes = cluster.deliveries.filter(
      ({ move }) => move.topic.role === 'vote' && move.topic.side === lastSide,
    );
    // A replica may stop when it decides, and a second decision needs those who have not seen the last vote.
    const replica = this.live.find((id) => id === votes.at(-1)?.move.from);
    if (replica === undefined) return false;
    const steps: WalkStep[] = [];
    for (const { move } of votes.filter(({ to }) => to === replica)) {
      const step = cluster.peek(steps.at(-1)?.to ?? cluster.local(replica), move);
      if (step !== null) steps.push(step);
    }
    const decides = steps.some(({ commits }) => commits.length > 0);
    if (decides) for (const step of steps) this.take(step);
    return decides;
  }

  private highestView(): number {
    return Math.max(...this.live.map((id) => this.cluster.viewOf(id)));
  }

  private splitOf(view: number): ViewSplit {
    const { cluster, live, style, lastSide, favoured } = this;
    return getOrInsert(this.splits, view, () =>
      drawSplit(this.rng, { cluster, live, view, style, lastSide, favoured }),
    );
  }

  private aimAt(side: number | null): void {
    this.aim.side = side ?? this.rng.whole('side', 0, 1);
    this.aim.isStrict = side !== null;
    // A replica must not learn of a decision, or it could no longer contradict it.
    this.aim.isLong = this.cluster.decided.size === 0;
    this.aim.triesEachFlaw = this.cluster.decided.size > 0 && this.cluster.liars.length > 0;
  }

  private take(step: WalkStep | null): void {
    if (step !== null && !this.cluster.isForked) this.cluster.record(step);
  }

  private sortNewMessages(): void {
    const { deliveries } = this.cluster;
    for (const delivery of deliveries.slice(this.sorted)) {
      const { topic, message, from } = delivery.move;
      if (topic.role === 'routine' || this.faults.down.some((id) => id === from)) continue;
      if (topic.role === 'vote' && !this.voteTypes.includes(message.type)) this.voteTypes.push(message.type);
      getOrInsert(this.rounds, topic.round, () => []).push(delivery);
      this.pending.set(topic.round, delivery.move);
    }
    this.sorted = deliveries.length;
  }

  /** False if no round has new messages. */
  private deliverNextRound(): boolean {
    this.sortNewMessages();
    const [sample] = this.pending.values();
    if (sample === undefined) return false;
    const { round, role, side } = sample.topic;
    this.pending.delete(round);
    const view = sample.topic.view ?? this.highestView();
    const split = this.splitOf(view);
    if (role === 'proposal') {
      // Any first decision will do, so the adversary does not waste a view on a leader that it cannot move.
      const follows = this.style === 'decides' && this.cluster.decided.size === 0;
      if (follows || split.side === null) split.side = side;
      if (this.style === 'alone') this.lastSide = side;
      this.viewsWithProposals.add(view);
    }
    this.aimAt(split.side);
    if (role === 'report' || role === 'other') {
      for (const replica of split.informed) this.hear(replica, sample);
      return true;
    }
    const phase = role === 'proposal' ? 0 : 1 + this.voteTypes.indexOf(sample.message.type);
    if (phase < split.lastPhase)
      for (const replica of phase === 0 ? split.voters : split.listeners) this.hear(replica, sample);
    if (phase === split.lastPhase)
      for (const replica of this.findCollector(round) ?? split.few)
        this.noteSplit(view, replica, this.hear(replica, sample));
    return true;
  }

  /** If all messages of a round go to one replica, no other one can be among the few. */
  private findCollector(round: string): readonly ReplicaId[] | null {
    const receivers = new Set(this.rounds.get(round)?.map(({ to }) => to));
    return receivers.size === 1 ? this.live.filter((id) => receivers.has(id)) : null;
  }

  private hear(replica: ReplicaId, sample: MessageMove): readonly WalkStep[] {
    const steps = this.probe.hear(replica, this.listUnheard(replica, sample.topic.round), sample);
    const repeatsDecision = ({ action }: WalkStep) =>
      action?.role === 'proposal' && action.side !== this.aim.side;
    if (this.skipsLeaders && this.cluster.decided.size > 0 && steps.some(repeatsDecision)) return [];
    for (const step of steps) this.take(step);
    if (this.faults.addsSpareVotes && steps.some(({ action }) => action !== null))
      this.addVotes(replica, sample);
    return steps;
  }

  private addVotes(replica: ReplicaId, sample: MessageMove): void {
    const { cluster } = this;
    const { topic, message } = sample;
    const shape = cluster.steps.parts.manifest.grammar.types.find(({ type }) => type === message.type);
    if (shape === undefined || topic.role !== 'vote' || topic.side !== this.aim.side) return;
    // A liar may not have seen the signatures that a vote carries.
    if (carriesMessages(shape)) return;
    for (const liar of cluster.liars)
      this.take(cluster.peek(cluster.local(replica), cluster.steps.copyOf(shape, sample, liar)));
  }

  private listUnheard(replica: ReplicaId, round: string): readonly MessageMove[] {
    const arrived = this.cluster.arrived[replica];
    const due = (this.rounds.get(round) ?? []).filter(
      ({ to, move }) => to === replica && !arrived?.has(move),
    );
    return [...new Set(due.map(({ move }) => move))];
  }

  /** One of the few has taken these steps. They split the view if they support a side. */
  private noteSplit(view: number, replica: ReplicaId, steps: readonly WalkStep[]): void {
    const side = steps.map(({ action }) => action?.side ?? null).findLast((found) => found !== null);
    if (side === undefined) return;
    this.lastSide = side;
    this.favoured.push(replica);
    this.splitViews.add(view);
  }

  /** The liars speak once in each view, as its leader would. False if they have had their turn. */
  private lie(view: number): boolean {
    if (this.cluster.liars.length === 0 || this.viewsWithLies.has(view)) return false;
    this.viewsWithLies.add(view);
    // If another replica has proposed, no liar leads this view, and few protocols would listen to one.
    if (this.viewsWithProposals.has(view) && this.aim.savesTricks) return true;
    const split = this.splitOf(view);
    const receivers = split.lastPhase === 0 ? split.few : split.voters;
    const [first] = receivers;
    if (first === undefined) return true;
    const side = split.side ?? this.rng.whole('side', 0, 1);
    // The cluster offers a proposal that has convinced one replica to the others too.
    const steps = this.persuade(first, side);
    if (steps.length === 0) return true;
    split.side = side;
    if (split.lastPhase === 0) this.noteSplit(view, first, steps);
    const others = this.live.filter((id) => split.equivocates && !receivers.includes(id));
    for (const other of others) this.persuade(other, 1 - side);
    return true;
  }

  private persuade(replica: ReplicaId, side: number): readonly WalkStep[] {
    this.aimAt(side);
    const { types } = this.cluster.steps.parts.manifest.grammar;
    let steps = this.aim.triesEachFlaw ? this.probe.showLists(replica, types.filter(canOpenView)) : [];
    if (steps.length === 0) steps = this.probe.persuade(replica);
    for (const step of steps) this.take(step);
    return steps;
  }

  /** Those who are behind go first. False if the replicas cannot go on. */
  private timeOut(view: number): boolean {
    const { cluster, live } = this;
    const lacksTimer = (id: ReplicaId) => findTimeout(cluster, id) === null;
    // A timer may start only after a quorum of any votes, which need not move the replica to a side.
    if (this.release(live.filter(lacksTimer), view, isNeutral)) return true;
    if (this.faults.timesOutTogether) return this.fire(live);
    const behind = live.filter((id) => cluster.viewOf(id) < view && !this.splitOf(view).absent.includes(id));
    return (
      this.fire(behind) ||
      this.fire(live.filter((id) => !this.splitOf(view + 1).absent.includes(id))) ||
      this.fire(live) ||
      (cluster.decided.size === 0 && this.release(live, view, () => true))
    );
  }

  /** A view may have several timeouts, and late messages may arrive after any of them. */
  private releaseLate(view: number): void {
    const late = this.splitOf(view).late.filter(() => this.rng.chance('late-now', 0.5));
    this.release(late, view, ({ commits }) => commits.length === 0);
  }

  private fire(replicas: readonly ReplicaId[]): boolean {
    const steps = replicas.flatMap((id) => findTimeout(this.cluster, id) ?? []);
    for (const step of steps) this.take(step);
    return steps.length > 0;
  }

  /** Delivers messages of a view that were held back. False if none had an effect. */
  private release(replicas: readonly ReplicaId[], view: number, fits: (step: WalkStep) => boolean): boolean {
    const { cluster } = this;
    const before = cluster.history;
    for (const [round, [sample]] of this.rounds) {
      if (sample?.move.topic.view !== view) continue;
      for (const replica of replicas)
        for (const move of this.listUnheard(replica, round)) {
          const step = move.from === replica ? null : cluster.peek(cluster.local(replica), move);
          if (step !== null && fits(step)) this.take(step);
        }
    }
    return cluster.history !== before;
  }
}

/** A replica that only writes to its disk may be storing a value. */
function isNeutral({ action, commits, sent }: WalkStep): boolean {
  return action === null || (action.side === null && commits.length === 0 && sent.length > 0);
}
