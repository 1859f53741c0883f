/**
 * Divides a run into the deliveries that the narrator tells one at a time. A delivery ends with the first
 * round that holds more than routine, or earlier at an essential fact or an action of the user. The ends
 * depend only on the trace, so Back, a jump and a reload all find the same ones. A long run is read in
 * sections that know little of each other, which limits the cost of any one moment.
 */
import type { Choice } from '../../core/kernel/choice.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { CommandEvent, TraceEvent } from '../../core/kernel/trace.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import { isAway } from '../frames/cut-links.ts';
import type { Fact } from '../frames/narration.ts';
import { applyEvent, type Picture } from '../frames/picture.ts';
import { lastUpTo } from '../history/last-up-to.ts';
import { receivedMessage } from '../history/taken-in.ts';
import { limits } from '../limits.ts';
import { alarmAt } from '../playback/moves.ts';
import { type RoundWatch, watchRound } from '../playback/round.ts';
import type { PageRun } from '../run/page-run.ts';
import { FactReader } from './fact-reader.ts';
import { hasUserLostMessages, isUsersRule, Losses } from './repairs/losses.ts';
import { RepairReader } from './repairs/repair-reader.ts';
import { replyFacts } from './reply-facts.ts';

/** The two sections of each run that were read last. A move may cross from one into the other. */
const sections = new WeakMap<PageRun, readonly Section[]>();

export interface Delivery {
  readonly start: number;
  readonly end: number;
  readonly facts: readonly Fact[];
  /** True if the user has acted in it. */
  readonly hasAct: boolean;
  /** The choices of a liar whose messages set out in it. */
  readonly sentChoices: readonly Choice[];
  /** True if its section ends with it, or the user has paused after it to do more than pay. */
  readonly isBeforeBreak: boolean;
}

/** The deliveries before a cursor, as far back as its section goes. The last one ends at the cursor. */
export function deliveriesBefore(run: PageRun, cursor: number): readonly Delivery[] {
  const { ends, facts, acts, limit } = sectionOf(run, cursor - 1);
  const starts = ends.filter((end) => end < cursor);
  const past = facts.filter(({ event }) => event < cursor);
  const factsByPlace = groupBy(past, ({ event }) => lastUpTo(starts, (start) => start, event));
  const { index } = run.recording.log;
  const choices = run.assembly.plan.commands.filter((command) => command.do === 'choose');
  return starts.map((start, place) => {
    const end = starts[place + 1] ?? cursor;
    const isLast = end >= limit && end === ends.at(-1);
    return {
      start,
      end,
      facts: factsByPlace.get(place) ?? [],
      hasAct: acts.has(start),
      sentChoices: choices.filter(({ at }) => at >= index.timeOf(start - 1) && at < index.timeOf(end - 1)),
      isBeforeBreak: isLast || (acts.get(end) ?? 'submit') !== 'submit',
    };
  });
}

/** The cursor at which the delivery began that leads to this cursor. */
export function deliveryStart(run: PageRun, cursor: number): number {
  return sectionOf(run, cursor - 1).ends.findLast((end) => end < cursor) ?? 0;
}

/** The end of the next delivery; undefined if it does not end by the cursor `to`. */
export function deliveryEnd(run: PageRun, from: number, to: number): number | undefined {
  if (from >= run.length) return undefined;
  const section = sectionOf(run, from);
  section.readThrough(to);
  return section.ends.find((end) => end > from && end <= to);
}

/** The facts before a cursor, as far back as its section goes. */
export function factsBefore(run: PageRun, cursor: number): readonly Fact[] {
  return sectionOf(run, cursor - 1).facts.filter(({ event }) => event < cursor);
}

/** The facts between two cursors, which are at most one section apart. */
export function factsBetween(run: PageRun, from: number, to: number): readonly Fact[] {
  if (from >= to) return [];
  const first = sectionOf(run, from);
  first.readThrough(to - 1);
  const facts = new Set([...first.facts, ...factsBefore(run, to)]);
  return [...facts].filter(({ event }) => event >= from && event < to);
}

/** The section with this event, read at least so far. Sections begin and end between two instants. */
function sectionOf(run: PageRun, event: number): Section {
  const { index } = run.recording.log;
  const size = sectionSize(run);
  const first = size * Math.floor(index.instantStart(event) / size);
  const start = first === 0 ? 0 : index.cursorAt(index.timeOf(first - 1));
  const kept = sections.get(run) ?? [];
  const section = kept.find(({ ends }) => ends[0] === start) ?? new Section(run, start, first + size);
  sections.set(run, [section, ...kept.filter((other) => other !== section)].slice(0, 2));
  section.readThrough(event);
  return section;
}

function sectionSize({ assembly: { plan } }: PageRun): number {
  return Math.max(limits.eventsPerSection, 2 * plan.replicas * plan.replicas);
}

class Section {
  readonly facts: Fact[] = [];
  /** Its start, and then the cursors at which deliveries end. */
  readonly ends: number[];
  /** What the user has done, by the index of its event. */
  readonly acts = new Map<number, string>();
  /** It ends before the first instant that begins at this index or later. */
  readonly limit: number;
  private readonly run: PageRun;
  private readonly actTimes: ReadonlySet<number>;
  private readonly reader: FactReader;
  /** Absent unless the user has dropped or delayed a message. */
  private readonly repairs: RepairReader | undefined;
  /** The picture before the next event. It tells a round which messages are in flight. */
  private readonly picture: Picture;
  private next: number;
  private last: TraceEvent | undefined;
  private round: RoundWatch | undefined;
  /** What the open delivery holds so far. */
  private open = { rounds: 0, hasNews: false, hasEssential: false };

  constructor(run: PageRun, start: number, limit: number) {
    this.run = run;
    this.actTimes = new Set(run.session.interventions.map(({ atMs }) => toMicroseconds(atMs)));
    this.reader = new FactReader(run, start);
    // A loss near the end of one section is repaired in the next.
    const before = Math.max(0, start - sectionSize(run));
    if (hasUserLostMessages(run)) this.repairs = new RepairReader(run, new Losses(run, before, start));
    this.limit = limit;
    this.picture = run.recording.pictureAt(start);
    this.next = start;
    this.ends = [start];
  }

  readThrough(index: number): void {
    while (this.next <= Math.min(index, this.run.length - 1)) {
      const event = this.run.recording.glance(this.next++);
      if (event === undefined) return;
      if (event.index >= this.limit && event.at !== this.last?.at) {
        this.ends.push(event.index);
        this.next = Number.POSITIVE_INFINITY;
      } else this.add(event);
    }
  }

  private add(event: TraceEvent): void {
    if (event.kind === 'command' && this.isAct(event)) this.acts.set(event.index, event.command.do);
    const isRoundOver = this.round?.isOverBefore(event) ?? false;
    const isComplete = isRoundOver && (this.open.hasNews || ++this.open.rounds >= limits.routineRounds);
    const ends = isComplete || this.isInterruptedBefore(event);
    if (ends) {
      this.ends.push(event.index);
      this.open = { rounds: 0, hasNews: false, hasEssential: false };
    }
    if (ends || isRoundOver || this.round === undefined) {
      this.round = watchRound(this.run, event.index, this.withoutSlowFlights());
      this.round.isOverBefore(event);
    }
    const repairs = this.repairs?.read(event, this.picture) ?? [];
    applyEvent(this.picture, event, { isRefusal: () => false });
    const facts = [...this.reader.read(event), ...replyFacts(this.run, event, this.picture, this.facts)];
    for (const found of [...facts, ...repairs]) {
      const fact = found.kind === 'leader' ? this.inPicture(found) : found;
      this.facts.push(fact);
      this.open.hasNews ||= fact.weight !== 'routine';
      this.open.hasEssential ||= fact.weight === 'essential';
    }
    // Idle messages end no round, so a key event that one of them causes would be told much too late.
    const isIdle = this.run.assembly.manifest.idleTypes.includes(receivedMessage(event)?.message.type ?? '');
    // Without timers, one slow message can make a round of Deliver span several steps of the protocol.
    const mayRunOn = isIdle || this.run.assembly.manifest.asynchronous === true;
    this.open.hasEssential ||= mayRunOn && facts.some(({ isKey }) => isKey);
    this.last = event;
  }

  /** A round that waited for the messages of a slow replica would span several steps of the others. */
  private withoutSlowFlights(): Picture {
    const { run, picture } = this;
    if (picture.rules === undefined) return picture;
    const prompt = [...picture.flights].filter(
      ([, { rules }]) => !rules?.some((rule) => isUsersRule(rule, run)),
    );
    return prompt.length === 0 ? picture : { ...picture, flights: new Map(prompt) };
  }

  private inPicture(leader: Fact): Fact {
    const { picture } = this;
    const isAbsent = leader.who
      .map(Number)
      .every((id) => picture.replicas[id]?.status !== 'up' || isAway(picture, id, picture.replicas.length));
    return { ...leader, ...(isAbsent && { isAbsent }), ...(this.isIdleTurn() && { weight: 'routine' }) };
  }

  /** The leaders of a chain go on taking turns when every client has its answer. That is no news. */
  private isIdleTurn(): boolean {
    if (this.run.assembly.manifest.board?.kind !== 'tree') return false;
    return [...this.picture.clients.values()].every(
      ({ submitted, result }) => submitted > 0 && result !== null,
    );
  }

  private isInterruptedBefore(event: TraceEvent): boolean {
    const { run, last } = this;
    if (last === undefined) return false;
    if (event.at > last.at && (last.at === 0 || this.open.hasEssential)) return true;
    // An action of the user is a delivery of its own.
    return this.acts.has(last.index) !== this.acts.has(event.index) || alarmAt(run, last.index) !== null;
  }

  /** A choice does not count, because it is part of the liar's step. */
  private isAct({ command, at }: CommandEvent): boolean {
    return command.do !== 'choose' && this.actTimes.has(at);
  }
}
