/**
 * Shows one event to the verdicts that read it. Most events cannot change a verdict and are skipped. An
 * example is a delivery without effects: its message was judged when it was sent. A shared property names the
 * signs that it wants (sign.ts), and one of a protocol may name the effects and messages that it reads.
 */

import { agreementLiars } from '../kernel/cluster.ts';
import type { TimeUs } from '../kernel/ids.ts';
import { memoize } from '../kernel/maps/remembered.ts';
import { weightOf } from '../kernel/members.ts';
import type { ReplicaEvent, TraceEvent } from '../kernel/trace.ts';
import { type ByTolerance, guaranteeOf, toleranceOf } from '../kernel/verdicts/assumptions.ts';
import type { NotPromised, Property, Verdict } from '../kernel/verdicts/property.ts';
import { sign } from './event-flags.ts';
import type { SharedProperty } from './properties/shared.ts';
import { assignBlame, type FaultsAndMembers } from './world/blame.ts';
import type { FoldedWorld, TraceWorld } from './world/trace-world.ts';

export interface Judges {
  readonly world: FoldedWorld;
  readonly shared: readonly SharedProperty[];
  /** The protocol's own properties. */
  readonly own: readonly Property[];
  readonly audits: readonly SharedProperty[];
  /** As in the manifest. */
  readonly inferred: NotPromised;
}

export class Judging implements Judges {
  readonly world: FoldedWorld;
  readonly shared: readonly SharedProperty[];
  readonly own: readonly Property[];
  readonly audits: readonly SharedProperty[];
  readonly inferred: NotPromised;
  first: Verdict | null = null;
  /** The properties that failed only because there are too many liars, and whether any other has. */
  outnumbered: readonly string[] = [];
  hasHarm = false;
  /** The times of the events that violated a property, by their index. */
  times: Readonly<Record<number, TimeUs>> = {};
  /** The faults at the last violation. */
  blame: FaultsAndMembers | null = null;
  /** The faults at the first violation of each guarantee. Later faults cannot excuse it. */
  firstBlame: Partial<ByTolerance<FaultsAndMembers>> = {};
  /** No property that waits for something needs an event up to this time. */
  wakesAfter: TimeUs = Number.POSITIVE_INFINITY;
  /** The version of the world that those properties have seen. */
  private shownVersion = 0;
  private readonly readers: ReturnType<typeof indexReaders>;

  constructor(judges: Judges, readers = indexReaders(judges)) {
    this.world = judges.world;
    this.shared = judges.shared;
    this.own = judges.own;
    this.audits = judges.audits;
    this.inferred = judges.inferred;
    this.readers = readers;
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'replica' && event.at <= this.wakesAfter && isUneventful(event, this.world)) return;
    if (event.kind === 'command' && this.world.skipIfIdle(event)) return;
    this.judge(event);
  }

  clone(): Judging {
    const judges = {
      world: this.world.clone(),
      shared: this.shared.map((property) => property.clone()),
      own: this.own.map((property) => property.clone()),
      audits: this.audits.map((property) => property.clone()),
      inferred: this.inferred,
    };
    const copy = new Judging(judges, this.readers);
    copy.first = this.first;
    copy.outnumbered = this.outnumbered;
    copy.hasHarm = this.hasHarm;
    copy.times = this.times;
    copy.blame = this.blame;
    copy.firstBlame = this.firstBlame;
    copy.wakesAfter = this.wakesAfter;
    copy.shownVersion = this.shownVersion;
    return copy;
  }

  /** True for an inferred promise that was broken before any fork. That is no violation. */
  isWithdrawn({ id, violation }: SharedProperty): boolean {
    if (violation === null || !(id in this.inferred)) return false;
    const fork = this.shared.find((property) => property.id === 'agreement')?.violation;
    return !fork || violation.event < fork.event;
  }

  private judge(event: TraceEvent): void {
    const { world, readers } = this;
    const signs = world.begin(event) | (event.at > this.wakesAfter ? sign.due : 0);
    const shared = show(this.shared, readers.shared(signs), event, this);
    const own = showOwn(this.own, readers.own(event), event, world);
    const audit = show(this.audits, readers.audits(signs), event, this);
    if (signs !== 0) this.shownVersion = world.version;
    const verdict = (shared ?? own ?? audit)?.verdict();
    if (verdict !== undefined) {
      this.first ??= verdict;
      this.times = { ...this.times, [event.index]: event.at };
      this.blame = assignBlame(world, verdict.slot);
      this.sortViolations(event, this.blame);
      const guarantee = guaranteeOf(verdict);
      const tolerance = toleranceOf(guarantee, verdict.property);
      this.firstBlame = { [guarantee]: this.blame, [tolerance]: this.blame, ...this.firstBlame };
    }
    world.finish(event);
    this.wakesAfter = this.wakeTime();
  }

  private sortViolations({ index }: TraceEvent, { members, faults }: FaultsAndMembers): void {
    const tolerated = Math.max(0, agreementLiars(this.world.cluster, members));
    const hasTooManyLiars = weightOf(members, faults.lied) > tolerated;
    const shared = this.shared.filter((property) => property.violation && !this.isWithdrawn(property));
    for (const property of [...shared, ...this.own, ...this.audits]) {
      const verdict = property.verdict();
      if (verdict.verdict !== 'violated' || this.outnumbered.includes(property.id)) continue;
      if (hasTooManyLiars && property.countsHonestVotes && verdict.event === index)
        this.outnumbered = [...this.outnumbered, property.id];
      else this.hasHarm = true;
    }
  }

  /** After a change of which replicas are up, correct or connected, the next event is needed at any time. */
  private wakeTime(): TimeUs {
    if (this.shownVersion !== this.world.version) return -1;
    let time = Number.POSITIVE_INFINITY;
    for (const place of this.readers.shared(sign.due))
      time = Math.min(time, (this.shared[place] as SharedProperty).wakesAfter);
    return time;
  }
}

function indexReaders({ shared, own, audits }: Judges) {
  return { shared: readersOfSigns(shared), own: readersOfParts(own), audits: readersOfSigns(audits) };
}

/** A delivery from a correct sender with no effects except citations that change no promise. */
function isUneventful({ input, effects, still, state }: ReplicaEvent, world: TraceWorld): boolean {
  if (input.kind !== 'message' || still || state !== undefined) return false;
  for (const effect of effects)
    if (effect.kind !== 'cite' || effect.rule === world.cluster.leakRule) return false;
  const { from } = input.envelope;
  return typeof from !== 'number' || world.isCorrect(from);
}

/** Returns the first property that this event violated. */
function show(
  properties: readonly SharedProperty[],
  places: readonly number[],
  event: TraceEvent,
  judging: Judging,
): Property | null {
  let violated: Property | null = null;
  for (const place of places) {
    const property = properties[place] as SharedProperty;
    if (property.violation !== null) continue;
    property.observe(event, judging.world);
    if (property.violation !== null && !judging.isWithdrawn(property)) violated ??= property;
  }
  return violated;
}

/** A protocol's own property reports violations only in its verdict. */
function showOwn(
  properties: readonly Property[],
  bits: number,
  event: TraceEvent,
  world: TraceWorld,
): Property | null {
  let violated: Property | null = null;
  for (let place = 0; bits !== 0 && place < properties.length; place++) {
    if ((bits & (1 << place)) === 0) continue;
    const property = properties[place] as Property;
    property.observe(event, world);
    const { verdict, event: decided } = property.verdict();
    if (verdict === 'violated' && decided === event.index) violated ??= property;
  }
  return violated;
}

/**
 * Finds the verdicts that read an event, so that the others cost nothing. The lists hold places, not
 * verdicts, so all copies of a monitor share them. For the signs of an event, the places of the properties
 * that want one of them.
 */
function readersOfSigns(properties: readonly SharedProperty[]): (signs: number) => readonly number[] {
  const wanted = properties.map(({ wants }) => wants);
  return memoize((signs: number) =>
    [...wanted.keys()].filter((place) => ((wanted[place] as number) & signs) !== 0),
  );
}

/**
 * For an event, the properties whose `reads` name a part of it, as bits: `1 << place`. Places that are 32
 * apart share a bit, and see each other's events too.
 */
function readersOfParts(properties: readonly Property[]): (event: TraceEvent) => number {
  const byPart = new Map<string, number>();
  let always = 0;
  for (const [place, { reads }] of properties.entries()) {
    if (reads === undefined) always |= 1 << place;
    for (const part of reads ?? []) byPart.set(part, (byPart.get(part) ?? 0) | (1 << place));
  }
  if (byPart.size === 0) return () => always;
  const of = (part: string): number => byPart.get(part) ?? 0;
  return (event) => {
    if (event.kind === 'client') return always | of('client');
    if (event.kind !== 'replica') return event.kind === 'command' ? -1 : always;
    let bits = event.input.kind === 'message' ? always | of(event.input.envelope.message.type) : always;
    for (const effect of event.effects) {
      if (effect.kind === 'cite') continue;
      bits |= of(effect.kind);
      if (effect.kind === 'send' || effect.kind === 'broadcast') bits |= of(effect.message.type);
    }
    return bits;
  };
}
