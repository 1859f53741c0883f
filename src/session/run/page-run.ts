/**
 * A run that the user looks at: engine, hosts and recording together. It simulates on demand and shows any
 * moment so far. It can start again from a checkpoint with other commands, which makes a branch.
 */

import { type Assembly, assemble, assembleAgain, canExecute, loadSigning } from '../../assembly/assemble.ts';
import { loaded } from '../../assembly/loaded.ts';
import type { EffectKind } from '../../core/kernel/effect.ts';
import type { ClientId, Digest, ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { DescribeContext } from '../../core/kernel/present.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { noFaults } from '../../core/kernel/verdicts/tolerance.ts';
import { effectsDigest } from '../../core/replica/effects-digest.ts';
import { drive } from '../../core/run/drive.ts';
import { PairedHost } from '../../core/run/paired-host.ts';
import type { WorkerHost } from '../../core/run/worker-host.ts';
import { listTexts, mentionsClientId } from '../../core/scenario/texts.ts';
import { cites } from '../../core/sim/event-predicates.ts';
import type { Host } from '../../core/sim/host.ts';
import { membersNow } from '../../core/sim/world/membership.ts';
import { noteLosses } from '../board/losses.ts';
import type { Frame } from '../frames/frame.ts';
import { buildFrame, type FrameSource } from '../frames/frame-of.ts';
import { valueLetters } from '../frames/letters.ts';
import type { Ended } from '../frames/stop.ts';
import { addClientNames } from '../frames/text/client-names.ts';
import type { Wording } from '../frames/text/explain.ts';
import type { Checkpoint } from '../history/recorded-range.ts';
import type { Recording } from '../history/recording.ts';
import { createCheckpoint } from '../history/simulate-again.ts';
import type { FirstView } from '../history/timeline-mark.ts';
import { versionAfter } from '../history/versions.ts';
import { limits, type RetentionLimits } from '../limits.ts';
import { createWording, isScripted } from './command-words.ts';
import { findDropped } from './dropped.ts';
import { firstRecording, remakingOf } from './first-recording.ts';
import { hasOnlyHeldMessages, usesHolding } from './held-messages.ts';
import { decisionAt } from './inputs.ts';
import { createMark } from './marks.ts';
import { membersAtCursor } from './members-at.ts';
import type { Narrator } from './narrator.ts';
import { stateOnDisk } from './on-disk.ts';
import type { PageSession } from './page-session.ts';
import { isSameRun } from './session-data.ts';
import { WorkerSteps } from './worker-steps.ts';

/** Divides the simulation of a long call into parts. */
export interface Pacer {
  /** True when the current part is over. */
  readonly isDue: boolean;
  countEvents(count: number): void;
  /** Resolves when the next part begins, which may be never. False if that part may simulate nothing. */
  pause(): Promise<boolean>;
}

export class PageRun {
  /** Notes and display names may change while the run is open; nothing else in the session does. */
  session: PageSession;
  readonly assembly: Assembly;
  readonly recording: Recording;
  readonly wording: Wording;
  readonly workerSteps = new WorkerSteps();
  /** Why the run cannot go on; null while it can. */
  ended: Ended | null = null;
  /** The session sets it, and a run that begins from this one inherits it. */
  pacer: Pacer | null = null;
  /** Of the labs whose ledger modules the run uses. */
  narrators: readonly Narrator[] = [];
  /** The session sets it when it has loaded the code of the boards. */
  withBoard = (frame: Frame): Frame => {
    const { values } = this.recording.log;
    const letterOf = (digest: Digest): string | null => values.letterAt(digest, frame.cursor);
    return frame.viewer === undefined ? { ...frame, letters: valueLetters(frame, letterOf) } : frame;
  };
  /** It comes with the same code. */
  withNamedRequests = (frame: Frame): Frame => frame;
  /** Null for a run that is always inline. */
  private readonly workers: WorkerHost | null;
  private hasWorkers = false;
  private hasUsedWorkers = false;
  /** True if the host that takes the steps now is the pair with workers. */
  private isPaired = false;
  /** The delay of the network when the faults were last recorded. */
  private measuredDelay = 0;
  private first: FirstView | null = null;

  private constructor(
    session: PageSession,
    assembly: Assembly,
    recording: Recording,
    workers: WorkerHost | null,
  ) {
    this.session = session;
    this.assembly = assembly;
    this.recording = recording;
    this.workers = workers;
    this.wording = createWording(this);
  }

  /**
   * Starts a run at its beginning. With `from`, it starts from another run's last checkpoint at or before a
   * cursor. Both runs then have the same events up to that cursor.
   */
  static async begin(
    session: PageSession,
    workers: WorkerHost | null,
    from: { readonly run: PageRun; readonly cursor: number } | null,
    keeping: RetentionLimits = limits,
  ): Promise<PageRun> {
    const { scenario, rows, seed, interventions, hashesWholeLedger = false } = session;
    const commands = [...scenario.commands, ...interventions];
    let run: PageRun | null = null;
    const onEvent = (event: TraceEvent): void => run?.record(event);
    const maxEvents = limits.eventsOnPage;
    const source = { scenario, rows, seed, commands, hashesWholeLedger, openEnded: true, maxEvents };
    // A run that hashes its large ledger in the other way differs from the first event on.
    const hashing = from?.run.assembly.plan.largeLedger;
    const after = hashing === (hashesWholeLedger ? 'root' : 'bytes') ? null : from;
    const allowsSay = commands.some((command) => command.do === 'say');
    const signing = allowsSay ? await loadSigning() : null;
    const assembly =
      after !== null && isSameRun(after.run.session, session) && canExecute(after.run.assembly, commands)
        ? assembleAgain({ ...after.run.assembly, ...signing }, commands, onEvent)
        : await assemble(source, onEvent, { keepsVersions: true, allowsSay });
    const before = after?.run.recording;
    const remaking = remakingOf(assembly, commands, before?.keeping ?? keeping);
    const checkpoint = before?.checkpointBefore(after?.cursor ?? 0);
    if (before !== undefined && checkpoint !== undefined) {
      run = new PageRun(session, assembly, before.upTo(checkpoint, remaking), workers);
      run.resume(checkpoint);
      run.first = after?.run.first ?? null;
    } else {
      const recording = firstRecording(assembly, remaking, scenario.workload.names);
      const generated = loaded.generated.find(({ id }) => id === scenario.id);
      recording.log.values.namesEmptyRivals = generated?.namesEmptyRivals === true;
      run = new PageRun(session, assembly, recording, workers);
    }
    run.pacer = from?.run.pacer ?? null;
    if (after !== null) run.workerSteps.inherit(after.run.workerSteps, after.cursor);
    return run;
  }

  get isLive(): boolean {
    return this.workers !== null && !this.workers.isAbsent && !this.isTooLongForWorkers;
  }

  /** True for a run with workers in which only the engine's copies have taken steps so far. */
  get awaitsWorkers(): boolean {
    return this.isLive && !this.hasUsedWorkers;
  }

  private get isTooLongForWorkers(): boolean {
    return this.length >= (this.recording.keeping.eventsOnWorkers ?? limits.eventsOnWorkers);
  }

  /** Before the first event, all replicas are in the same view. */
  get firstView(): FirstView {
    if (this.first === null) {
      const glyph = this.frame(0).replicas.find((replica) => replica.glyph !== null)?.glyph;
      const slot = this.assembly.manifest.slotOfView && { slot: (glyph?.executedSlot ?? 0) + 1 };
      this.first = { number: glyph?.view ?? 0, leaders: glyph?.leaders ?? [], ...slot };
    }
    return this.first;
  }

  get length(): number {
    return this.recording.length;
  }

  /** From now on the workers execute every step, and their messages are the ones that travel. */
  takeWorkers(): void {
    this.hasWorkers = true;
  }

  /** The same, and the workers get ready meanwhile. If they fail, the next move tells. */
  prepareWorkers(): void {
    this.takeWorkers();
    this.host().catch(() => null);
  }

  /** Simulates until `enough`, called after every turn, returns true. */
  async extend(enough: () => boolean): Promise<void> {
    while (this.ended === null && !enough()) {
      const isOver = this.pacer?.isDue ? !(await this.pacer.pause()) : await this.simulatePart(enough);
      if (isOver) return;
    }
  }

  /** Lets other calls pass, if a long call has read enough events for one part. */
  async pace(eventsRead: number): Promise<void> {
    this.pacer?.countEvents(eventsRead);
    if (this.pacer?.isDue) await this.pacer.pause();
  }

  /** False if the pacer has cut it short. */
  private async simulatePart(enough: () => boolean): Promise<boolean> {
    const { engine } = this.assembly;
    let isCut = false;
    const holds = usesHolding(this);
    const isHeldUp = (): boolean => holds && hasOnlyHeldMessages(this);
    this.hasUsedWorkers ||= this.hasWorkers;
    try {
      if (!isHeldUp()) {
        const host = await this.host();
        this.isPaired = host instanceof PairedHost;
        await drive(engine, host, (turn) => {
          if (turn.kind === 'rest') this.rest();
          if (enough() || isHeldUp()) return false;
          isCut = this.pacer?.isDue ?? false;
          return !isCut;
        });
      }
    } catch (error) {
      this.ended = { kind: 'failed', error: error instanceof Error ? error.message : String(error) };
      return true;
    }
    if (engine.ended === 'limit') this.ended = { kind: 'limit', events: limits.eventsOnPage };
    else if (engine.ended !== null) this.ended = { kind: 'nothing-left' };
    else if (isHeldUp()) this.ended = { kind: 'nothing-left', holdsMessages: true };
    return !isCut;
  }

  /** Takes a checkpoint just before this time, unless that is past, so a change there replays nothing. */
  async checkpointAt(time: TimeUs, maxLength: number): Promise<void> {
    const { assembly, recording } = this;
    const { engine } = assembly;
    const isThere = (): boolean => engine.atRest && (engine.nextTime ?? time) >= time;
    await this.extend(() => isThere() || this.length >= maxLength);
    const isNew = recording.checkpointBefore(this.length).cursor < this.length;
    if (isThere() && engine.state.now < time && isNew)
      recording.addCheckpoint(() => createCheckpoint(assembly, this.length));
  }

  frame(cursor: number): Frame {
    const frame = buildFrame(this.recording.pictureAt(cursor), this.frameSource(cursor));
    const { scenario, notes } = this.session;
    const { names, workload } = scenario;
    const keepsIds =
      names && [...listTexts(scenario), ...notes.map(({ text }) => text)].some(mentionsClientId);
    return {
      ...frame,
      ...(names && { names: keepsIds ? names : addClientNames(names, frame.clients) }),
      ...(workload.names && { valueNames: workload.names }),
    };
  }

  letterOfRequest(client: ClientId, timestamp: number, cursor: number): string | null {
    const { values, requests } = this.recording.log;
    const since = requests.sentAt({ client, timestamp }) - 1;
    return ['tree', 'graph'].includes(this.assembly.manifest.board?.kind ?? '')
      ? values.tagOfRequest(client, timestamp, cursor, since)
      : values.letterOfRequest(client, timestamp, cursor, since);
  }

  /** The trace hash of the events before the cursor. The engine knows only the hash of all events. */
  traceHashAt(cursor: number): Digest {
    const checkpoint = this.recording.checkpointBefore(cursor);
    const hash = checkpoint.engine.hash.clone();
    const { application } = this.assembly;
    for (const event of this.recording.slice(checkpoint.cursor, cursor)) {
      const digest = event.kind === 'replica' ? effectsDigest(event.effects, event.applied, application) : '';
      hash.add(event, digest);
    }
    return hash.digest();
  }

  /** Leaves the workers to other runs. The history stays. */
  close(): void {
    this.hasWorkers = false;
    this.workers?.release();
  }

  /** The inline host, or the pair with workers, which first load the current processes. */
  private async host(): Promise<Host> {
    const { workers } = this;
    const { host, plan } = this.assembly;
    if (workers === null || !this.hasWorkers) return host;
    if (this.isTooLongForWorkers) {
      workers.close();
      return host;
    }
    if (!workers.executes(plan)) void workers.load(plan, host.mark());
    await workers.loaded;
    return new PairedHost(host, workers);
  }

  private record(event: TraceEvent): void {
    const { assembly, recording } = this;
    const { log } = recording;
    const version = versionAfter(event, assembly.host);
    if (event.kind === 'replica') {
      noteLosses(this, event, version?.state?.protocol);
      const before = recording.stateAt(event.replica, event.index);
      log.requests.addStep(event, before, version?.state ?? null);
      log.condition.add(event, before?.protocol, assembly);
    }
    recording.add(event);
    this.pacer?.countEvents(1);
    if (this.isPaired && !this.workers?.isAbsent) this.workerSteps.add(event.index);
    if (version !== null) recording.addVersion(version.replica, version.state);
    const state = event.kind === 'replica' ? (version?.state?.protocol ?? null) : null;
    log.add(event, state);
    log.verdicts.add(event, assembly.engine.state.monitor);
    this.trackStatus(event);
    const mark = createMark(event, state, log, assembly);
    if (mark !== null) log.marks.push(mark);
  }

  private rest(): void {
    const { assembly, recording } = this;
    if (recording.wantsCheckpoint) recording.addCheckpoint(() => createCheckpoint(assembly, this.length));
  }

  private resume(checkpoint: Checkpoint): void {
    this.measuredDelay = checkpoint.engine.monitor.world.measuredDelay();
    this.assembly.engine.restore(checkpoint.engine);
    this.assembly.host.restore(checkpoint.processes);
  }

  /**
   * Only starts, commands, decisions, snapshots, stable checkpoints and lapses change the faults.
   */
  private trackStatus(event: TraceEvent): void {
    const had = (kind: EffectKind) =>
      event.kind === 'replica' && event.effects.some((effect) => effect.kind === kind);
    const isStable = had('stable');
    const { spec, cluster } = this.assembly.manifest;
    const { gst } = this.assembly.plan.network;
    const { world } = this.assembly.engine.state.monitor;
    const mayLapse =
      event.sent.some(({ lost, rules }) => spec || rules || (lost && (gst || cluster.work))) ||
      (event.kind === 'lost' && event.why === 'relay') ||
      world.measuredDelay() !== this.measuredDelay ||
      cites(event, cluster.leakRule);
    const isRestart = event.kind === 'replica' && event.input.kind === 'recover';
    const isNews = event.index === 0 || event.kind === 'command' || isRestart || isStable || mayLapse;
    if (!isNews && !had('commit') && !had('restore')) return;
    this.measuredDelay = world.measuredDelay();
    if (isStable) this.recording.noteStable();
    const { history, asked } = world.membership;
    const members = { now: membersNow(world.membership), history, asked };
    this.recording.log.addStanding({ cursor: this.length, faults: world.faultsNow(), members });
  }

  /** What the protocol needs to describe one of its replicas. */
  contextOf(self: ReplicaId): DescribeContext {
    const { replicas, faults, options } = this.assembly.plan;
    return { self, replicas, faults, options };
  }

  private frameSource(cursor: number): FrameSource {
    const { assembly, recording, wording } = this;
    const { manifest, application, plan } = assembly;
    const { replicas, faults, options } = plan;
    return {
      manifest,
      application,
      config: { replicas, faults, options },
      bugs: new Set(plan.bugs),
      wording,
      stateOf: (replica) => recording.stateAt(replica, cursor),
      onDisk: (replica) => stateOnDisk(this, replica, cursor),
      faults: recording.log.standingAt(cursor)?.faults ?? noFaults,
      isScripted: (replica) => isScripted(assembly, replica),
      members: membersAtCursor(this, cursor),
      contested: recording.log.values.contestedAt(cursor, application.readOperation),
      stepOf: (event) => recording.log.index.stepOf(event),
      paymentOf: (slot, digest) =>
        recording.log.values.wordsFor(slot, digest, cursor, application.readOperation),
      letterOfRequest: (client, timestamp) => this.letterOfRequest(client, timestamp, cursor),
      trueResults: (client, timestamp) =>
        assembly.engine.state.monitor.world.resultsOf(client, timestamp).map(({ receipt }) => receipt),
      decisionOf: (replica) => decisionAt(this, replica, cursor)?.name,
      last: recording.event(cursor - 1) ?? null,
      next: recording.event(cursor) ?? null,
      ...findDropped(recording, cursor),
      ...this.brokenAt(cursor),
    };
  }

  private brokenAt(cursor: number): Pick<FrameSource, 'broken' | 'violated'> {
    if (this.assembly.engine.state.monitor.firstViolation() === null) return {};
    const { marks } = this.recording.log;
    const broken = marks.findLast((mark) => mark.broken !== undefined && mark.cursor <= cursor)?.broken;
    if (broken === undefined) {
      const violated = marks.find((mark) => mark.violated !== undefined && mark.cursor <= cursor)?.violated;
      return violated === undefined ? {} : { violated };
    }
    return { broken: this.narrators.reduce((alarm, { explain }) => explain(this, cursor, alarm), broken) };
  }
}
