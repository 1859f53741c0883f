/**
 * The log of a whole run, which stays when events are forgotten: an index of the events, the rows for the
 * diagram, plots and searches, and the marks of the scrubber. It is filled during the run. A branch starts
 * with a copy that shares the common part.
 */

import { CHOSEN_RULE } from '../../core/kernel/choice.ts';
import type { WorkRules } from '../../core/kernel/cluster.ts';
import { requestDigest } from '../../core/kernel/crypto/signed.ts';
import { isDigest } from '../../core/kernel/form.ts';
import type { Digest, ReplicaId, Slot, View } from '../../core/kernel/ids.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import type { Message } from '../../core/kernel/message.ts';
import { paddedSize } from '../../core/kernel/message-size.ts';
import { listMessageStyles, type MessageSummary } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import type { CommandEvent, Envelope, ReplicaEvent, TraceEvent } from '../../core/kernel/trace.ts';
import type { Faults } from '../../core/kernel/verdicts/tolerance.ts';
import { encodeBlock } from '../frames/block-numbers.ts';
import type { MembersFrame } from '../frames/frame.ts';
import { hasValue } from '../frames/letters.ts';
import { listAcceptances, type ValueAcceptance } from './acceptances.ts';
import { ArrowLog, type Arrows, findArrowEnd } from './arrows.ts';
import { BlockLog } from './block-log.ts';
import { requestsBefore, requestsFor } from './carried-values.ts';
import { ConditionLog } from './condition-log.ts';
import { LaneMarkLog } from './lane-mark-log.ts';
import { createLaneMarks, type LaneMark } from './lane-marks.ts';
import { lastUpTo } from './last-up-to.ts';
import { LostEntries } from './lost-entries.ts';
import { RequestLog } from './request-log.ts';
import { between, SharedList } from './shared-list.ts';
import { StepClock, type StepEdge } from './step-clock.ts';
import { receivedMessage } from './taken-in.ts';
import type { TimelineMark } from './timeline-mark.ts';
import { TraceIndex } from './trace-index.ts';
import { ValueLog } from './value-log.ts';
import type { Named } from './value-names.ts';
import { VerdictLog } from './verdict-log.ts';
import { WorkLog } from './work-log.ts';

/** The faults and the members from this cursor on. */
export interface FaultsFromCursor {
  readonly cursor: number;
  readonly faults: Faults;
  readonly members: MembersFrame;
}

/** A replica entered a view. */
export interface ViewChange {
  readonly cursor: number;
  readonly replica: ReplicaId;
  readonly view: View;
}

/** The state that the log needs to continue from a cursor. */
export interface LogEdge {
  readonly steps: StepEdge;
  /** The last view of each replica. */
  readonly views: readonly View[];
  /** The highest committed slot so far. Only higher ones get a mark. */
  readonly slot: Slot;
  readonly era: Era;
}

/** The newest view that has a mark. Its slot is 0 in protocols whose views only grow. */
export interface Era {
  readonly slot: Slot;
  readonly view: View;
  readonly isLed: boolean;
}

/** The kinds of lane marks that stand for a command. */
const ACTS: ReadonlySet<LaneMark['kind']> = new Set(['down', 'up', 'fault']);

const MAX_SUMMARIES = 512;

export class RunLog {
  index = new TraceIndex();
  work = new WorkLog();
  /** One list for the whole run, so that only new marks are sent to the page. */
  marks: TimelineMark[] = [];
  commands = new SharedList<CommandEvent>();
  verdicts = new VerdictLog();
  viewChanges = new SharedList<ViewChange>();
  values: ValueLog;
  blocks = new BlockLog();
  lost = new LostEntries();
  condition = new ConditionLog();
  requests: RequestLog;
  acceptances = new SharedList<ValueAcceptance>();
  private standings = new SharedList<FaultsFromCursor>();
  arrows: ArrowLog;
  private laneMarkLog = new LaneMarkLog();
  private readonly manifest: Manifest;
  readonly replicas: number;
  private readonly requestBytes: number;
  private readonly hasBlocks: boolean;
  private readonly voteTypes: ReadonlySet<string>;
  private readonly summaries = new Map<Message, MessageSummary>();
  private clock: StepClock;
  private views: View[] = [];
  private slot: Slot = 0;
  era: Era = { slot: 0, view: 0, isLed: true };

  constructor(manifest: Manifest, replicas: number, valueNames?: readonly string[], requestBytes = 0) {
    this.manifest = manifest;
    this.replicas = replicas;
    this.requestBytes = requestBytes;
    this.hasBlocks = manifest.board?.kind === 'tree' || manifest.board?.kind === 'graph';
    const votes = listMessageStyles(manifest).filter(({ hue }) => hue.startsWith('vote'));
    this.voteTypes = new Set(votes.map(({ type }) => type));
    this.values = new ValueLog(manifest.spec?.values ?? [], valueNames);
    this.requests = new RequestLog(manifest);
    this.clock = new StepClock(replicas);
    this.arrows = new ArrowLog(
      new Map(listMessageStyles(manifest).map(({ type }, position) => [type, position])),
    );
  }

  /** `state`: the protocol's state at the event's replica after the event; null for other events. */
  add(event: TraceEvent, state: unknown): void {
    const step = this.clock.stepOf(event, this.index, this.manifest.idleTypes);
    this.index.add(event, step);
    if (event.kind === 'command') this.commands.push(event);
    if (event.kind === 'command') this.requests.addCommand(event);
    if (event.kind === 'client') this.requests.addClientEvent(event);
    this.addChosen(event);
    const { work } = this.manifest.cluster;
    if (event.kind === 'replica' && work) {
      this.nameSecretBlocks(event);
      this.work.addMined(event, work);
    }
    if (event.sent.length > 0) this.addSent(event);
    if (event.kind === 'replica' && work) this.addUnsentBlocks(event, work);
    if (event.kind === 'replica') this.nameDecided(event);
    for (const acceptance of listAcceptances(event, this.manifest)) this.acceptances.push(acceptance);
    this.addArrows(event);
    this.work.add(event);
    for (const mark of createLaneMarks(event, step, this.manifest, this.enteredView(event, state)))
      this.laneMarkLog.push(mark);
  }

  arrowsSince(from: number, max = Number.POSITIVE_INFINITY): Arrows {
    return this.arrows.since(from, max, this.index);
  }

  laneMarksSince(from: number, max = Number.POSITIVE_INFINITY): LaneMark[] {
    const marks = this.laneMarkLog.since(from, max, this.index);
    return marks.map((mark) => (ACTS.has(mark.kind) ? { ...mark, ...this.commandAt(mark.cursor) } : mark));
  }

  private commandAt(cursor: number): Pick<CommandEvent, 'command'> | undefined {
    const done = this.commands.countUpTo(({ index }) => index, cursor - 1);
    const event = this.commands.at(done - 1);
    return event && { command: event.command };
  }

  /** Records the standing from a cursor on, if it changed. */
  addStanding(standing: FaultsFromCursor): void {
    const last = this.standings.last;
    if (
      last !== undefined &&
      JSON.stringify(last.faults) === JSON.stringify(standing.faults) &&
      (['now', 'history', 'asked'] as const).every((part) => last.members[part] === standing.members[part])
    )
      return;
    this.standings.push(standing);
  }

  standingAt(cursor: number): FaultsFromCursor | undefined {
    return this.standings.at(this.standings.countUpTo((standing) => standing.cursor, cursor) - 1);
  }

  /** The value whose letter a block wears: its own, or an earlier block with the same payments. */
  wornValue(digest: Digest): Named | undefined {
    const own = this.values.names.findOwn(digest);
    if (own === undefined || own.originalDigest === digest) return own;
    const block = this.blocks.find(digest);
    const first = this.blocks.find(own.originalDigest);
    if (block === undefined || first === undefined) return own;
    // In a graph, several authors may carry one payment in a round. Only twins have letters of their own.
    const isRepeat =
      block.author === undefined ? first.place < block.place : this.blocks.listRivals(block).length === 1;
    return isRepeat ? this.values.names.findOwn(first.id) : own;
  }

  /** True when no event so far committed this slot or a higher one. */
  isNewSlot(slot: Slot): boolean {
    if (slot <= this.slot) return false;
    this.slot = slot;
    return true;
  }

  get edge(): LogEdge {
    const { slot, era } = this;
    return { steps: this.clock.edge, views: this.views.slice(), slot, era };
  }

  /** The edge at `cursor`, computed from the edge at an earlier cursor `from`. */
  edgeAt(cursor: number, from: number, edge: LogEdge): LogEdge {
    const views = edge.views.slice();
    let { slot, era } = edge;
    for (const change of between(this.viewChanges, from, cursor)) views[change.replica] = change.view;
    const marks = this.marks.slice(marksUpTo(this.marks, from), marksUpTo(this.marks, cursor));
    for (const mark of marks) {
      if (mark.kind === 'commit') slot = mark.number ?? 0;
      if (mark.kind === 'view') era = toEra(mark);
    }
    return { steps: this.stepsAt(cursor, from, edge.steps), views, slot, era };
  }

  /** A log of the events before `cursor`. `edge` is the log's edge at that cursor. */
  upTo(cursor: number, edge: LogEdge): RunLog {
    const copy = new RunLog(this.manifest, this.replicas, undefined, this.requestBytes);
    copy.index = this.index.upTo(cursor);
    copy.work = this.work.upTo(cursor);
    copy.marks = this.marks.slice(0, marksUpTo(this.marks, cursor));
    copy.commands = cut(this.commands, (event) => event.index, cursor - 1);
    copy.verdicts = this.verdicts.upTo(cursor);
    copy.viewChanges = cut(this.viewChanges, (change) => change.cursor, cursor);
    copy.values = this.values.upTo(cursor);
    copy.blocks = this.blocks.upTo(cursor);
    copy.lost = this.lost.upTo(cursor);
    copy.condition = this.condition.upTo(cursor);
    copy.requests = this.requests.upTo(cursor);
    copy.acceptances = cut(this.acceptances, (acceptance) => acceptance.cursor, cursor);
    copy.standings = cut(this.standings, (standing) => standing.cursor, cursor);
    copy.arrows = this.arrows.upTo(cursor);
    copy.laneMarkLog = this.laneMarkLog.upTo(cursor);
    copy.clock = new StepClock(this.replicas, edge.steps);
    copy.views = edge.views.slice();
    copy.slot = edge.slot;
    copy.era = edge.era;
    return copy;
  }

  private stepsAt(cursor: number, from: number, edge: StepEdge): StepEdge {
    const clock = new StepClock(this.replicas, edge);
    for (let index = from; index < cursor; index++) {
      const place = this.index.placeOf(index);
      clock.note(place === null ? null : clock.laneOfPlace(place), this.index.stepOf(index));
    }
    const upTo = (limit: number): number => this.commands.countUpTo(({ index }) => index, limit - 1);
    for (const { command, index } of this.commands.slice(upTo(from), upTo(cursor)))
      if ('replica' in command) clock.note(command.replica, this.index.stepOf(index));
    return clock.edge;
  }

  /** The values that the user chooses between get their letters in the same order, whoever hears them. */
  private addChosen(event: TraceEvent): void {
    if (event.kind === 'command' && event.command.do === 'choose')
      for (const digest of event.command.values ?? [])
        this.values.names.add({ digest, requests: null }, event.index + 1);
    if (event.kind !== 'replica') return;
    for (const effect of event.effects)
      if (effect.kind === 'cite' && effect.rule === CHOSEN_RULE && effect.withheld !== undefined)
        this.addValues(this.manifest.summary(effect.withheld), effect.withheld, event);
  }

  /** The copies of a broadcast are consecutive and count as one message. */
  private addSent(event: TraceEvent): void {
    const { sent, index } = event;
    for (let first = 0; first < sent.length;) {
      const { message } = sent[first] as Envelope;
      const isSecret = this.isAmongLyingMiners(event, message);
      let copies = 0;
      let resent = 0;
      for (; sent[first]?.message === message; first++) {
        const { duplicate, resend } = sent[first] as Envelope;
        if (duplicate) continue;
        copies++;
        if (resend) resent++;
      }
      const summary = this.summarise(message);
      if (!isSecret) this.addValues(summary, message, event);
      if (copies === 0) continue;
      const bytes = paddedSize(message, this.requestBytes);
      this.work.addSent(index + 1, message, summary, { copies, resent, bytes });
    }
  }

  /** A block that liars only send to each other is still secret. */
  private isAmongLyingMiners({ index, sent }: TraceEvent, message: Message): boolean {
    if (!this.manifest.cluster.work) return false;
    const liars: readonly unknown[] = this.standingAt(index)?.faults.lied ?? [];
    return sent.every(
      (copy) => copy.message !== message || [copy.from, copy.to].every((end) => liars.includes(end)),
    );
  }

  private addValues(summary: MessageSummary, message: Message, event: TraceEvent): void {
    const { view, slot, digest, author } = summary;
    const cursor = event.index + 1;
    // A liar may vote for a digest that is no block.
    if (this.hasBlocks && view !== null && digest !== null && !this.voteTypes.has(summary.type))
      this.blocks.add({ id: digest, place: view, author }, cursor, this.inheritedRank(message, event));
    const isNew = slot !== null && digest !== null && this.values.indexOf(summary) < 0;
    const sender = event.kind === 'replica' ? event.replica : null;
    const before = isNew ? requestsBefore(digest, message) : [];
    for (const [index, request] of before.entries()) {
      if (request === null || slot === null) continue;
      const entry = { ...summary, slot: slot - before.length + index, digest: requestDigest(request) };
      this.values.see(entry, cursor, () => [request], sender);
    }
    this.values.see(
      summary,
      cursor,
      () => requestsFor(digest, message, receivedMessage(event)?.message),
      sender,
    );
  }

  /** A miner's view is the height of its chain. */
  private inheritedRank(message: Message, { index }: TraceEvent): number {
    const parent = this.manifest.cluster.work?.parentOf?.(message);
    if (!isDigest(parent)) return 0;
    const { down = [], lied = [] } = this.standingAt(index)?.faults ?? {};
    const tips = Array.from({ length: this.replicas }, (_, id) => this.views[id] ?? 0);
    const honestTips = tips.filter((_, id) => !down.includes(id) && !lied.includes(id));
    return this.blocks.rankAfter(parent, Math.min(...honestTips));
  }

  /** The board shows a block that its miner keeps secret, so that block needs its letter. */
  private nameSecretBlocks({ effects, index }: ReplicaEvent): void {
    for (const effect of effects) {
      if (effect.kind !== 'cite' || effect.withheld === undefined || effect.rule.startsWith('lie/')) continue;
      const { slot, digest } = this.manifest.summary(effect.withheld);
      const requests = requestsFor(digest, effect.withheld);
      if (slot !== null && digest !== null && requests.length > 0)
        this.values.nameSecret(slot, { digest, requests }, index + 1);
    }
  }

  /** A block that was mined in this event and has no name yet is one that its miner keeps secret. */
  private addUnsentBlocks({ effects, index }: ReplicaEvent, work: WorkRules): void {
    for (const effect of effects) {
      if (effect.kind !== 'cite' || effect.rule !== work.blocks?.minedRule) continue;
      const { digest: id, height } = effect.because;
      // The name without a prime is left to a public block.
      if (isDigest(id)) this.blocks.add({ id, place: Number(height) }, index + 1, this.replicas > 1 ? 1 : 0);
    }
  }

  /** A cluster of one decides values that it never sends. */
  private nameDecided({ effects, index }: ReplicaEvent): void {
    if (this.replicas > 1) return;
    for (const effect of effects)
      if (effect.kind === 'commit' && effect.digest !== null && effect.execute.length > 0)
        this.values.names.add({ digest: effect.digest, requests: effect.execute }, index + 1);
  }

  private addArrows(event: TraceEvent): void {
    const ended = findArrowEnd(event);
    if (ended !== null) this.addArrow(event, ended.envelope, ended.fate);
    for (const envelope of event.sent) if (envelope.lost !== null) this.addArrow(event, envelope, 'dropped');
  }

  private addArrow(event: TraceEvent, envelope: Envelope, fate: Parameters<ArrowLog['push']>[2]): void {
    const summary = this.summarise(envelope.message);
    const rank = this.values.indexOf(summary);
    const { names, byView } = this.values;
    const own = hasValue(summary) ? names.findOwn(summary.digest) : undefined;
    const named = own ?? summary.carried?.flatMap((digest) => names.findOwn(digest) ?? []).at(-1);
    const isLoneValue = own === undefined ? byView : rank < 0;
    const plain = isLoneValue ? named?.original : named?.number;
    const block = this.hasBlocks && summary.digest !== null ? this.blocks.find(summary.digest) : undefined;
    // Beside the number of a block, the letter must be that block's own.
    const worn = this.hasBlocks ? (block?.id ?? named?.digest) : undefined;
    const number = (worn === undefined ? plain : this.wornValue(worn)?.number) ?? -1;
    this.arrows.push(event, envelope, fate, summary, { rank, letter: number + 1, block: encodeBlock(block) });
  }

  /** A message is summarised when it is sent, and again when each of its copies arrives. */
  private summarise(message: Message): MessageSummary {
    if (this.summaries.size > MAX_SUMMARIES) this.summaries.clear();
    return getOrInsert(this.summaries, message, this.manifest.summary);
  }

  private enteredView(event: TraceEvent, state: unknown): View | null {
    if (event.kind !== 'replica' || state === null || event.effects.length === 0) return null;
    const { replica, index } = event;
    const view = this.manifest.view(state);
    if ((this.views[replica] ?? 0) === view) return null;
    this.views[replica] = view;
    this.viewChanges.push({ cursor: index + 1, replica, view });
    return view;
  }
}

/** @param mark of kind `view` */
export function toEra({ slot = 0, number = 0, leaders = [] }: TimelineMark): Era {
  return { slot, view: number, isLed: leaders.length > 0 };
}

function cut<T>(list: SharedList<T>, key: (item: T) => number, limit: number): SharedList<T> {
  return list.upTo(list.countUpTo(key, limit));
}

function marksUpTo(marks: readonly TimelineMark[], limit: number): number {
  return lastUpTo(marks, ({ cursor }) => cursor, limit) + 1;
}
