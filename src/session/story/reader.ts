/**
 * Keeps the condition of a run, and notes where it changes. It reads the logs of the run once, instant by
 * instant, and never looks ahead, so a turning point depends only on the events before it.
 */
import { affects } from '../../core/kernel/commands/traits.ts';
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { CommandEvent } from '../../core/kernel/trace.ts';
import { summariseFaults } from '../../core/kernel/verdicts/tolerance.ts';
import { beginsFault } from '../frames/action-kind.ts';
import type { Violation } from '../frames/outcome.ts';
import { between } from '../history/shared-list.ts';
import type { OpenSession } from '../open/open-session.ts';
import { listViolations } from '../outcome/record.ts';
import { membersAtCursor } from '../run/members-at.ts';
import type { PageRun } from '../run/page-run.ts';
import { isSameRun } from '../run/session-data.ts';
import { findMisled } from './causes.ts';
import type { Change, Trouble } from './changes.ts';
import { condense, type Told } from './condense.ts';
import type { Condition, Instant, Watcher } from './condition.ts';
import { isAbsence, listAbsent, readHealth } from './health.ts';
import { ChainWatcher } from './watchers/chains.ts';
import { DecisionWatcher } from './watchers/decisions.ts';
import { DiscardWatcher } from './watchers/discards.ts';
import { hasTimeouts, LeaderWatcher } from './watchers/leaders.ts';
import { LedgerWatcher } from './watchers/ledger.ts';
import { NetworkWatcher } from './watchers/network.ts';
import { PaymentWatcher } from './watchers/payments.ts';
import { ProposalWatcher } from './watchers/proposals.ts';
import { ReplicaWatcher } from './watchers/replicas.ts';
import { TurnWatcher } from './watchers/turns.ts';

export interface Occurrence {
  readonly change: Change;
  readonly event: number;
  /** Just after the last news of its instant. */
  readonly cursor: number;
}

/** A change, and then the times that it has come again. */
export type Line = [Occurrence, ...Occurrence[]];

const FORKS = ['agreement', 'prefix', 'total-order'];

const PROGRESS: readonly Change['kind'][] = ['decision', 'lie-fails', 'contested', 'answer', 'late'];

const EVENTS_AT_ONCE = 50;

const readers = new WeakMap<PageRun, StoryReader>();
const lastRuns = new WeakMap<OpenSession, PageRun>();

/** The reader of a run, which has read all complete instants that begin before the cursor. */
export function readStory(run: PageRun, cursor: number): StoryReader {
  const reader = readers.get(run) ?? new StoryReader(run);
  readers.set(run, reader);
  reader.readUpTo(cursor);
  return reader;
}

/** Reads most of the way to the cursor. Forgotten events may have to be simulated again, which takes long. */
export async function readInParts(run: PageRun, cursor: number): Promise<void> {
  for (let next = readStory(run, 0).read + EVENTS_AT_ONCE; next < cursor; next += EVENTS_AT_ONCE) {
    readStory(run, next);
    await run.pace(EVENTS_AT_ONCE);
  }
}

/** An act makes a new run. It takes over the reader of the run before, so a long past is read only once. */
export function passReaderOn(session: OpenSession): void {
  const { run } = session;
  const before = lastRuns.get(session);
  lastRuns.set(session, run);
  if (before === undefined || readers.has(run)) return;
  const reader = readers.get(before);
  if (!reader?.moveTo(run)) return;
  readers.delete(before);
  readers.set(run, reader);
}

export class StoryReader {
  /** In the order of their first events. */
  readonly lines: Line[] = [];
  /** The cursor just after the first fault. */
  firstFault: number | undefined;
  /** The number of events that it has read. */
  read = 0;
  private readonly condition: Condition;
  private readonly watchers: readonly Watcher[];
  private readonly troubles = new Map<string, Line>();
  /** The kinds of change that are told only the first time. */
  private readonly toldOnce = new Set<Change['kind']>();
  /** The sentences of the key rules that have a line. */
  private readonly toldRules = new Set<string>();

  constructor(run: PageRun) {
    const health = readHealth(run, 0, null);
    this.condition = {
      run,
      health,
      lastFault: 0,
      isDisturbed: false,
      holdUp: undefined,
      heldUp: new Set(),
      goesOnWithout: [],
      hasToldProgress: false,
      blocksWithoutRow: 0,
      rowEnd: undefined,
      discarded: new Set(),
      setBack: [],
      leader: undefined,
      hasForked: false,
      behind: new Set(),
      toldBehind: new Set(),
      liarsProposals: new Map(),
      hinderedTurns: new Map(),
      began: new Map(),
      ended: [],
      losses: new Map(),
      delays: new Map(),
    };
    this.watchers = [
      NetworkWatcher,
      ReplicaWatcher,
      LeaderWatcher,
      TurnWatcher,
      ChainWatcher,
      ProposalWatcher,
      DecisionWatcher,
      LedgerWatcher,
      DiscardWatcher,
      PaymentWatcher,
    ].map((Watching) => new Watching(this.condition));
  }

  get run(): PageRun {
    return this.condition.run;
  }

  /** Goes on in another run, if that has all the events that were read so far. */
  moveTo(run: PageRun): boolean {
    const { read, run: old } = this;
    if (run.length < read || !isSameRun(old.session, run.session)) return false;
    if (run.traceHashAt(read) !== old.traceHashAt(read)) return false;
    this.condition.run = run;
    return true;
  }

  readUpTo(cursor: number): void {
    if (this.read >= cursor) return;
    const { commands, index } = this.run.recording.log;
    const violations = listViolations(this.run.assembly);
    while (this.read < cursor) {
      const from = this.read;
      const command = commands.at(commands.countUpTo((event) => event.index, from - 1));
      // A move stops at a violation, and the user may act anywhere, also within an instant.
      const breaks = violations.filter(({ event }) => event >= from).map(({ event }) => event + 1);
      if (command !== undefined) breaks.push(Math.max(from + 1, command.index));
      const to = Math.min(index.cursorAt(index.timeOf(from)), ...breaks);
      if (to === this.run.length && !breaks.includes(to) && !this.isInstantOver()) return;
      const broken = violations.filter(({ event }) => event === to - 1);
      this.readInstant(from, to, command?.index === from ? command : undefined, broken);
      this.read = to;
    }
  }

  private isInstantOver(): boolean {
    const { engine } = this.run.assembly;
    return this.run.ended !== null || (engine.atRest && engine.nextTime !== engine.state.now);
  }

  private readInstant(
    from: number,
    to: number,
    command: CommandEvent | undefined,
    broken: readonly Violation[],
  ): void {
    const { log } = this.run.recording;
    const told: Told[] = [];
    const liars = log.standingAt(to)?.faults.lied ?? [];
    const isHonest = (replica: number): boolean => !liars.includes(replica);
    const instant: Instant = {
      from,
      to,
      at: log.index.timeOf(from),
      command: command?.refused === null ? command : undefined,
      notes: between(log.condition.notes, from, to),
      requests: log.requests.notesBetween(from, to),
      executions: between(log.work.executions, from, to).filter(({ replica }) => isHonest(replica)),
      isHonest,
      tell: (change, cursor, trouble) => told.push({ change, cursor, trouble }),
    };
    if (command !== undefined) this.readCommand(command, instant);
    this.readViolations(broken, instant);
    for (const watcher of this.watchers) watcher.read(instant);
    this.readRules(instant, broken.length > 0);
    if (told.length === 0) return;
    const news = [...told, ...instant.notes, ...instant.executions];
    const end = news.reduce((last, { cursor }) => Math.max(last, cursor), 0);
    for (const { change, cursor, trouble } of condense(told))
      this.add({ change, event: cursor - 1, cursor: end }, trouble);
  }

  private add(occurrence: Occurrence, trouble: string | undefined): void {
    this.condition.hasToldProgress ||= PROGRESS.includes(occurrence.change.kind);
    const key = trouble === undefined ? undefined : `${occurrence.change.kind} ${trouble}`;
    const known = key === undefined ? undefined : this.troubles.get(key);
    if (known !== undefined) {
      known.push(occurrence);
      return;
    }
    const line: Line = [occurrence];
    this.lines.push(line);
    if (key !== undefined) this.troubles.set(key, line);
  }

  private readCommand({ command, refused }: CommandEvent, instant: Instant): void {
    const { condition, run } = this;
    const cursor = instant.to;
    if (refused !== null || affects(command, 'client') || command.do === 'choose') return;
    if (beginsFault(command)) {
      this.firstFault ??= cursor;
      condition.lastFault = cursor;
      condition.isDisturbed = true;
      // A verdict reports only its first violation, so the key rules must tell a second attack.
      if (condition.hasForked && command.do === 'behave') this.toldRules.clear();
    }
    if (affects(command, 'message')) return;
    const { hasQuorum: hadQuorum, needed } = condition.health;
    const absent = listAbsent(condition.health);
    condition.health = readHealth(run, cursor, condition.health);
    for (const trouble of absent)
      if (!condition.health.troubles.includes(trouble)) condition.ended.push({ trouble, at: instant.at });
    for (const trouble of condition.health.troubles)
      if (trouble && !condition.began.has(trouble)) condition.began.set(trouble, instant.at);
    if (condition.health.hasQuorum !== hadQuorum) this.tellQuorum(instant);
    this.readSafety(instant);
    this.readStrain(needed, instant);
  }

  private tellQuorum(instant: Instant): void {
    const { condition, run } = this;
    const cursor = instant.to;
    condition.holdUp = { cursor, trouble: `quorum ${cursor}` };
    const needed = membersAtCursor(run, cursor).now.quorum;
    instant.tell(
      condition.health.hasQuorum
        ? { kind: 'quorum' }
        : { kind: 'no-quorum', causes: listAbsent(condition.health), needed },
      cursor,
    );
  }

  /** It is told when liars first take it away. */
  private readSafety(instant: Instant): void {
    const { manifest } = this.run.assembly;
    const { health } = this.condition;
    const standing = this.run.recording.log.standingAt(instant.to);
    const liars = health.troubles.filter((trouble): trouble is Trouble => trouble?.kind === 'lying');
    if (standing === undefined || liars.length === 0 || !health.hasQuorum || manifest.cluster.work) return;
    const { agreement } = summariseFaults(manifest, standing.members.now, standing.faults);
    if (this.toldOnce.has('unsafe') || agreement.broken.length === 0) return;
    this.toldOnce.add('unsafe');
    instant.tell({ kind: 'unsafe', causes: liars }, instant.to);
  }

  /** A delay holds nobody up while the others are a quorum by themselves. A liar need not hold anybody up. */
  private readStrain(before: readonly Trouble[], instant: Instant): void {
    const { needed } = this.condition.health;
    const isSlow = ({ kind }: Trouble): boolean => kind === 'delayed';
    const isNews = needed.some(isSlow) && !before.some(isSlow);
    if (isNews && !this.toldOnce.has('unsafe')) instant.tell({ kind: 'strain', needed }, instant.to);
  }

  /** Each harm is told. Invariants only lead to harm, so one warning is enough. */
  private readViolations([violation]: readonly Violation[], instant: Instant): void {
    if (violation === undefined) return;
    const { monitor } = this.run.assembly.engine.state;
    const hasWarned = this.toldOnce.has('invariant') || this.toldOnce.has('unsafe');
    if (!violation.isHarm && (hasWarned || monitor.isOutnumbered(violation.property))) return;
    this.toldOnce.add('invariant');
    this.condition.hasForked ||= FORKS.includes(violation.property);
    const misled = violation.property === 'client-sound' ? findMisled(this.condition, instant) : undefined;
    instant.tell({ kind: violation.isHarm ? 'harm' : 'invariant', violation, misled }, instant.to);
  }

  /** A protocol without timeouts has other turning points. Its key rules tell them, each once. */
  private readRules(instant: Instant, hasViolation: boolean): void {
    if (instant.notes.length === 0 || hasTimeouts(this.run.assembly.manifest)) return;
    const keys = instant.notes
      .filter((note) => note.kind === 'rule')
      .filter(({ words, because }) => words.isKey && words.kind !== 'decision' && because.case !== 'abandons')
      .filter(({ replica }) => !isAbsence(this.condition.health.troubles[replica]));
    for (const [says, notes] of groupBy(keys, ({ words }) => words.says)) {
      if (this.toldRules.has(says)) continue;
      this.toldRules.add(says);
      // Of the steps that lead up to a violation at once, the last is enough.
      if (hasViolation && says !== keys.at(-1)?.words.says) continue;
      // What a liar does by the rules is told only if no honest replica does it too.
      const honest = notes.filter(({ replica }) => instant.isHonest(replica));
      const { because, cursor } = honest[0] ?? notes[0];
      const alike = (honest.length > 0 ? honest : notes).filter((note) =>
        isSameData({ ...note.because, self: 0 }, { ...because, self: 0 }),
      );
      const who = [...new Set(alike.map(({ replica }) => replica))];
      instant.tell({ kind: 'rule', says, who, because }, cursor);
    }
  }
}
