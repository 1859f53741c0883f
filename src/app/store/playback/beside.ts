/**
 * The branch shown beside the open one. It follows the playhead to the same simulated time, lists the
 * differences, and is read-only.
 */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { EngineApi } from '../../../engine/engine.ts';
import type { BranchDifference } from '../../../session/branches/compare.ts';
import type { BranchBeside } from '../../../session/branches/comparison-service.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { WITHOUT_FAULT } from '../../../session/frames/way.ts';
import type { Moved } from '../../../session/open/call.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { PlayheadMove } from '../../../session/playback/move.ts';
import type { Dependencies } from '../state/dependencies.ts';
import { selectCursor, type UiState, type UiStore } from '../state/state.ts';
import type { Beside } from '../state/tools.ts';
import { sideWords, standingWords, walkedWords } from './branch-names.ts';
import { findDifferingSlot } from './differing-slot.ts';
import { inParts } from './in-parts.ts';
import { isOver } from './move-shown.ts';
import { differenceFrom, moveToDifference, reachedDifferences } from './step-differences.ts';

/** Most frames of the other branch that one move shows. */
const MAX_FRAMES = 60;
/** Stands for the open branch itself, seen from one replica's seat. */
const NO_BRANCH = -1;

/** How far a search for the next difference simulates at a time (µs), and how many times. */
const FURTHER = { step: 1_000_000, looks: 5 } as const;

/** A move between two cursors. `at` is the time on the clock if that is later than the last event. */
interface CursorMove {
  readonly from: number;
  readonly to: number;
  readonly at?: TimeUs;
}

export class BesideBranch {
  private readonly dependencies: Dependencies;
  private readonly store: UiStore;
  /** The acts in all branches at the last comparison. */
  private comparedAs = '';
  /** Two stages need the whole width, so the panel's view is closed until the comparison ends. */
  private closedView: UiState['side'] = null;

  constructor(dependencies: Dependencies, store: UiStore) {
    this.dependencies = dependencies;
    this.store = store;
  }

  /** Shows a branch beside the open one; null closes it. */
  async showBranch(branch: number | null): Promise<void> {
    await this.begin(branch === null ? null : { branch, way: [], comparison: null });
    const { beside, info } = this.store.getState();
    if (info === null) return;
    this.store.setState({
      spoken: beside === null ? 'The comparison is closed.' : standingWords(info, beside),
    });
  }

  /** Shows the open branch as one replica knows it, beside the true state. */
  async showLocalView(viewer: ReplicaId | null): Promise<void> {
    if (this.store.getState().frame?.viewer !== undefined)
      await this.store.getState().actions.setLocalView(null);
    // A run with a hidden liar can only be seen from one seat. The engine has reported that already.
    if (this.store.getState().frame?.viewer !== undefined) return;
    await this.begin(viewer === null ? null : { branch: NO_BRANCH, viewer, way: [], comparison: null });
    const spoken = viewer === null ? 'What is true.' : `What is true, and beside it what R${viewer} knows.`;
    this.store.setState({ spoken });
  }

  private async begin(beside: Beside | null): Promise<void> {
    const { beside: before, side } = this.store.getState();
    if (beside === null) {
      this.store.setState({ beside, side: side ?? this.closedView });
      this.closedView = null;
      return;
    }
    if (before === null) this.closedView = side;
    this.store.setState({ beside, side: null, swapped: false, cover: null });
    const { frame, info } = this.store.getState();
    if (frame !== null && info !== null) await this.follow({ frame, info });
  }

  /** Moves to the playhead. `at` is the time on the clock if that is later than the last event. */
  async follow({ frame, info }: Pick<Moved, 'frame' | 'info'>, at?: TimeUs): Promise<void> {
    const { beside } = this.store.getState();
    if (beside === null) return;
    const { branch, viewer } = beside;
    const isBranch = viewer === undefined && branch !== WITHOUT_FAULT;
    if (isBranch && !info.branches.some(({ id, current }) => id === branch && !current)) {
      this.store.setState({ beside: null });
      return;
    }
    const { cursor } = frame;
    const way = await this.fetchFrames(beside, { from: cursor, to: cursor, ...(at !== undefined && { at }) });
    const last = way.at(-1);
    if (last === undefined) {
      // The user has undone the fault, or has opened a branch that does not have it.
      if (branch === WITHOUT_FAULT && this.isCurrent(beside)) this.store.setState({ beside: null });
      return;
    }
    this.update(beside, { way });
    if (viewer !== undefined) return;
    const verdicts = await this.dependencies.engine.verdictsBeside(branch, last.cursor);
    this.update(beside, { landed: { frame: last, verdicts } });
    await this.compare(beside, info, at ?? frame.at);
    this.turnToDifferingSlot(beside, { frame, info }, last);
  }

  /** When the run is over, every replica may have caught up, so the slot that once differed is shown. */
  private turnToDifferingSlot(
    asked: Beside,
    { frame, info }: Pick<Moved, 'frame' | 'info'>,
    other: Frame,
  ): void {
    const { beside } = this.store.getState();
    if (beside === null) return;
    const past = isOver(frame, info) ? (beside.comparison?.differences ?? []) : [];
    // Another protocol puts the same payment into another slot.
    const slot = beside.info === undefined ? findDifferingSlot(frame, other, past) : undefined;
    if (slot !== beside.slot) this.update(asked, { slot });
  }

  /** When the other run's next delivery ends. Null if it has none, or if it is only a local view. */
  async nextDelivery(): Promise<TimeUs | null> {
    const { beside, displayTime } = this.store.getState();
    if (beside === null || beside.viewer !== undefined) return null;
    return this.dependencies.engine.nextDeliveryBeside(beside.branch, displayTime);
  }

  isBeforeFirstDifference(): boolean {
    const { beside, displayTime } = this.store.getState();
    const differences = beside?.comparison?.differences ?? [];
    const playhead = { cursor: selectCursor(this.store.getState()), at: displayTime };
    return differences.length > 0 && reachedDifferences(differences, playhead) === 0;
  }

  /** Frames of the other branch for a move that is about to be animated; empty without another branch. */
  async way(from: number, to: number): Promise<readonly Frame[]> {
    const { beside } = this.store.getState();
    if (beside === null) return [];
    const way = await this.fetchFrames(beside, { from, to });
    if (way.length > 0) this.update(beside, { way });
    return way;
  }

  /** When the reader switches to the branch beside, the two branches swap places. */
  swap(id: number): Partial<UiState> {
    const { beside, info } = this.store.getState();
    const open = info?.branches.find(({ current }) => current)?.id;
    if (beside?.branch !== id || open === undefined) return {};
    return { beside: { branch: open, way: [], comparison: null } };
  }

  /** Moves to the next or the previous difference; `go` moves the playhead. */
  async walk(back: boolean, go: (move: PlayheadMove, spoken: string) => Promise<boolean>): Promise<boolean> {
    if (this.store.getState().beside?.viewer !== undefined) return false;
    const wanted = this.nextDifference(back) ?? (back ? null : await this.searchAhead());
    const { beside } = this.store.getState();
    const { differences = [], until = 0 } = beside?.comparison ?? {};
    const spoken = walkedWords(differences, wanted, until, sideWords(beside));
    if (wanted === null) {
      this.store.setState({ spoken });
      return false;
    }
    if (beside !== null) this.update(beside, { walkedTo: wanted.at });
    if (!(await go(moveToDifference(wanted), spoken))) return false;
    if (this.store.getState().stopped?.kind !== 'choice') await this.waitUntil(wanted.at);
    return true;
  }

  private nextDifference(back: boolean): BranchDifference | null {
    const { beside, displayTime } = this.store.getState();
    const cursor = selectCursor(this.store.getState());
    return differenceFrom(beside?.comparison?.differences ?? [], { cursor, at: displayTime }, back);
  }

  /** Simulates both branches further, without showing it, until they differ again or the limit is reached. */
  private async searchAhead(): Promise<BranchDifference | null> {
    for (let looks = 0; looks < FURTHER.looks; looks++) {
      const { beside } = this.store.getState();
      const until = beside?.comparison?.until ?? null;
      if (beside === null || until === null || until >= Number.MAX_SAFE_INTEGER) return null;
      const comparison = await this.askInParts(beside, (engine) =>
        engine.compare(beside.branch, until + FURTHER.step),
      );
      if ('problem' in comparison) return null;
      this.update(beside, { comparison });
      const wanted = this.nextDifference(false);
      if (wanted !== null || comparison.until <= until) return wanted;
    }
    return null;
  }

  /** The open branch may have no event at the time of the other branch's event. Then only the clock moves. */
  private async waitUntil(at: TimeUs): Promise<void> {
    const { frame, info } = this.store.getState();
    if (frame === null || info === null || frame.at >= at) return;
    this.dependencies.clock.set(at);
    this.store.setState({ displayTime: at });
    await this.follow({ frame, info }, at);
  }

  private async fetchFrames(beside: Beside, { from, to, at }: CursorMove): Promise<readonly Frame[]> {
    const { branch, viewer } = beside;
    const way = await this.askInParts(beside, (engine) =>
      viewer === undefined
        ? engine.wayBeside(branch, from, to, MAX_FRAMES, at)
        : engine.localFrames(viewer, from, to, MAX_FRAMES),
    );
    if ('problem' in way || !this.isCurrent(beside)) return [];
    const { info, without, frames } = way as BranchBeside;
    if (without !== undefined) this.update(beside, { without });
    if (info !== undefined) this.update(beside, { info });
    return frames;
  }

  /** The other run may be far behind. The call shows its progress, and ends with the comparison. */
  private async askInParts<T>(beside: Beside, ask: (engine: EngineApi) => Promise<T>): Promise<T> {
    const progress = (simulated: number | undefined): void => this.update(beside, { simulated });
    const isStopped = (): boolean => !this.isCurrent(beside);
    const answer = await ask(inParts(this.dependencies.engine, { progress, isStopped }));
    if (this.store.getState().beside?.simulated !== undefined) progress(undefined);
    return answer;
  }

  private async compare(beside: Beside, info: RunInfo, at: TimeUs): Promise<void> {
    const known = this.store.getState().beside?.comparison ?? null;
    const { branch } = beside;
    const key = `${branch} ${acts(info)}`;
    if (known !== null && key === this.comparedAs && at <= known.until) return;
    const comparison = await this.askInParts(beside, (engine) => engine.compare(branch, at));
    if ('problem' in comparison) return;
    this.comparedAs = key;
    this.update(beside, { comparison });
  }

  /** False once the reader has chosen another branch or seat; the answer is then outdated. */
  private isCurrent({ branch, viewer }: Beside): boolean {
    const { beside } = this.store.getState();
    return beside?.branch === branch && beside.viewer === viewer;
  }

  private update(asked: Beside, changes: Partial<Beside>): void {
    const { beside } = this.store.getState();
    if (beside !== null && this.isCurrent(asked)) this.store.setState({ beside: { ...beside, ...changes } });
  }
}

/** A key of all acts in all branches. When it changes, the comparison is out of date. */
function acts({ interventions, branches }: RunInfo): string {
  const here = interventions.map(({ cursor, text }) => `${cursor} ${text}`);
  return [...here, ...branches.map(({ differs }) => differs)].join('|');
}
