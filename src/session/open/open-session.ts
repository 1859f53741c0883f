/**
 * The state that all services share: the branches of the open session, the hosts of its replicas, and whose
 * local view the page shows.
 */

import type { ReplicaId, Slot } from '../../core/kernel/ids.ts';
import { type StartWorker, WorkerHost } from '../../core/run/worker-host.ts';
import type { Commentary, Scenario } from '../../core/scenario/types.ts';
import { WrittenMoments } from '../captions/written-moments.ts';
import type { Followed } from '../frames/narration.ts';
import { limits, type RetentionLimits } from '../limits.ts';
import type { NarratorsOf } from '../run/narrator.ts';
import { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { Branches } from './branches.ts';
import type { LocalView } from './local-view.ts';
import { LongCalls } from './long-calls.ts';
import type { HostKind } from './run-info.ts';

export class OpenSession {
  readonly branches = new Branches();
  /** A copy shares those of its session. */
  longCalls = new LongCalls(this.branches);
  /** Null where no worker can be started. Every run is then inline. */
  readonly workers: WorkerHost | null;
  host: HostKind = 'workers';
  /** What the user follows. It has no effect in a local view. */
  followed: Followed | null = null;
  /** The slot that every board must hold. */
  pinnedSlot: Slot | undefined;
  /** The narrator's code. It is loaded with the first run. */
  narration: typeof import('../narration/narrate.ts') | null = null;
  /** The code for the choices of a liar. It is loaded with the first run in which the user controls one. */
  choices: typeof import('../choices/choices.ts') | null = null;
  /** The code that follows a corrupted ledger. It is loaded with the first run that has one. */
  corruption: typeof import('../corruption/describe.ts') | null = null;
  /** The code that describes an act of the user. It is loaded with the first run that has one. */
  lastAct: typeof import('../run/last-act.ts') | null = null;
  /** The code of the local view. It is loaded with its service, or with a run that hides a liar. */
  localView: typeof import('../local-view/visible.ts') | null = null;
  private readonly keeping: RetentionLimits;
  private readonly narratorsOf: NarratorsOf;
  private readonly commentaryOf: CommentaryOf;
  private readonly writtenMoments = new WeakMap<PageRun, WrittenMoments>();
  private viewer: ReplicaId | null = null;
  /** The runs whose hidden liar was named in a challenge. */
  private readonly named = new Set<string>();
  private keepsLetters = false;

  constructor(
    startWorker: StartWorker | null,
    keeping: RetentionLimits,
    narratorsOf: NarratorsOf,
    commentaryOf: CommentaryOf = async () => ({}),
  ) {
    this.workers = startWorker && new WorkerHost(startWorker);
    this.keeping = keeping;
    this.narratorsOf = narratorsOf;
    this.commentaryOf = commentaryOf;
  }

  /** The run of the open branch. */
  get run(): PageRun {
    return this.branches.current.run;
  }

  /** Null while the page shows everything. A run with a hidden liar has a view, however it was reached. */
  get view(): LocalView | null {
    if (this.branches.all.length === 0) return null;
    const { run } = this;
    const hidesLiar = this.hidesLiar(run);
    // The first leader's view would show the fewest messages.
    if (hidesLiar) this.viewer ??= run.firstView.leaders.includes(0) ? 1 : 0;
    const keepsLetters = this.keepsLetters && !hidesLiar;
    return this.viewer === null ? null : { replica: this.viewer, run, hidesLiar, keepsLetters };
  }

  /** What the scenario tells about the open run. Null in a local view, because no replica knows it. */
  get told(): WrittenMoments | null {
    return this.view === null ? (this.writtenMoments.get(this.run) ?? null) : null;
  }

  loadCommentary(session: PageSession): Promise<Commentary> {
    return commentaryFor(session, this.commentaryOf);
  }

  /** Null shows everything, unless a liar is hidden. */
  viewFrom(replica: ReplicaId | null, keepsLetters = false): void {
    this.keepsLetters = keepsLetters;
    this.viewer = replica;
  }

  hidesLiar({ session: { scenario, seed } }: PageRun): boolean {
    return scenario.hidden !== undefined && !this.named.has(liarKey({ ...scenario, seed }));
  }

  /** The user has named the hidden liar of this scenario, so its runs may be shown in full. */
  revealLiar(scenario: Scenario): void {
    this.named.add(liarKey(scenario));
  }

  /** Moves a cursor into the range of the open run. */
  within(cursor: number): number {
    return Number.isInteger(cursor) ? Math.min(Math.max(0, cursor), this.run.length) : 0;
  }

  /** True when each replica of such a run gets a worker. */
  usesWorkers({ scenario }: PageSession): boolean {
    return this.host === 'workers' && scenario.protocol.replicas <= limits.workers;
  }

  /** Begins a run, which is not the open one yet. With `after`, it takes over the events before a cursor. */
  async begin(
    session: PageSession,
    after: { readonly run: PageRun; readonly cursor: number } | null = null,
  ): Promise<PageRun> {
    if (session.interventions.length > 0) this.lastAct ??= await import('../run/last-act.ts');
    const isLive = this.usesWorkers(session);
    if (!isLive) this.workers?.close();
    const commentary = this.loadCommentary(session);
    const [run, boards, narration] = await Promise.all([
      PageRun.begin(session, isLive ? this.workers : null, after, this.keeping),
      import('../board/board-of.ts'),
      import('../narration/narrate.ts'),
    ]);
    run.pacer = this.longCalls;
    this.narration ??= narration;
    if (run.assembly.plan.commands.some((command) => command.do === 'control'))
      this.choices ??= await import('../choices/choices.ts');
    if (run.assembly.plan.commands.some((command) => command.do === 'corrupt'))
      this.corruption ??= await import('../corruption/describe.ts');
    if (session.scenario.hidden !== undefined) this.localView ??= await import('../local-view/visible.ts');
    await boards.loadBoard(run);
    run.withBoard = (frame) => boards.withBoard(run, frame, undefined, this.pinnedSlot);
    run.withNamedRequests = (frame) => boards.withNamedRequests(run, frame);
    run.narrators = await this.narratorsOf(run.assembly.plan);
    this.writtenMoments.set(run, new WrittenMoments(run, await commentary));
    return run;
  }

  /** A session of its own, without workers, in which a run can be tried out. */
  async openCopy(session: PageSession, after: Parameters<OpenSession['begin']>[1]): Promise<OpenSession> {
    const copy = new OpenSession(null, this.keeping, this.narratorsOf);
    copy.longCalls = this.longCalls;
    copy.branches.startOver(await copy.begin(session, after), []);
    return copy;
  }
}

/** The seed and the cluster size determine the liar, so both are part of the key. */
function liarKey({ id, protocol, seed }: Scenario): string {
  return `${id}/${protocol.replicas}/${seed}`;
}

/** Loads what a scenario of the catalogue says. The engine does that, because the session knows no lab. */
type CommentaryOf = (id: string) => Promise<Commentary>;

/** Decides whose words describe a run. Once the user has changed it, those of its scenario may be untrue. */
async function commentaryFor(session: PageSession, ofCatalogue: CommentaryOf): Promise<Commentary> {
  const { scenario, seed, interventions, fromCatalogue } = session;
  if (interventions.length > 0 || seed !== scenario.seed) return {};
  // Every prepared run has a story. Home's runs have none, and must not wait for the catalogue.
  const mayBeRenamed = scenario.names !== undefined && scenario.story.length > 0;
  if (!fromCatalogue && !mayBeRenamed) return scenario;
  const { inCurrentEdition, isOnlyRenamed } = await import('../run/page-session.ts');
  const isPrepared = inCurrentEdition(session).fromCatalogue || isOnlyRenamed(scenario);
  return isPrepared ? ofCatalogue(scenario.id) : scenario;
}
