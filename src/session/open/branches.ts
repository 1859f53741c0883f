/**
 * The branches of one session. If the user goes back and acts at an earlier moment, the old course of the run
 * is kept as a branch. Each branch has its own undo and redo. Undoing the act that created a branch returns
 * to the branch it was forked from.
 */
import { invariant } from '../../core/kernel/assert.ts';
import { type FaultLeftOut, WITHOUT_FAULT } from '../frames/way.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { isSameRun } from '../run/session-data.ts';
import type { ActSummary } from './text/acts.ts';

/** One act: the state to which undo or redo returns. */
export interface Visit {
  readonly session: PageSession;
  readonly cursor: number;
  readonly act: ActSummary;
  /** The branch that `session` belongs to; null when the act created no branch. */
  readonly branch: number | null;
}

export interface KeptBranch {
  readonly id: number;
  run: PageRun;
  /** The cursor at which it leaves the run it was forked from; 0 for the first one. */
  readonly forkedCursor: number;
  /** The branch that it was forked from; null for the first one. */
  readonly from: number | null;
  /** The furthest cursor that was shown. */
  seen: number;
  past: readonly Visit[];
  future: readonly Visit[];
  /** The session that this branch plays under another protocol; absent: it plays its own. */
  plays?: PageSession;
}

/** The open run without one of its faults. It can stand beside the open run, but it is no branch. */
export interface RunWithout extends FaultLeftOut {
  /** Finds the fault again after the user has acted. */
  readonly key: string;
  /** The session with the fault. */
  plays: PageSession;
  readonly run: PageRun;
}

/** A branch for which the session had no more room. */
export interface Removal {
  /** Counts the removals of all sessions. */
  readonly number: number;
  readonly id: number;
  readonly session: PageSession;
  readonly seen: number;
}

export class Branches {
  without: RunWithout | null = null;
  /** The last one in this session. The page saves it as a session of its own. */
  removal: Removal | null = null;
  /** What the branches held when the session was opened, before the user could change it. */
  opened: readonly PageSession[] = [];
  private removals = 0;
  private kept: KeptBranch[] = [];
  private open: KeptBranch | null = null;
  private count = 0;
  /** Rises when another session takes the place of the open one: it is opened, restarted, or returned to. */
  generation = 0;
  /** What was seen of the open branch before the last move. */
  private seenBefore = 0;

  get current(): KeptBranch {
    invariant(this.open !== null, 'expected an open run, found none');
    return this.open;
  }

  get all(): readonly KeptBranch[] {
    return this.kept;
  }

  find(id: number | null): KeptBranch | null {
    return this.kept.find((branch) => branch.id === id) ?? null;
  }

  /** The run of a branch, or the run without a fault. */
  findRun(id: number): PageRun | undefined {
    return (id === WITHOUT_FAULT ? this.without : this.find(id))?.run;
  }

  /**
   * Opens another session. Only the acts in `past` are kept from the old one.
   * @param continues true if the new session holds all that the open branch of the old one held
   */
  startOver(run: PageRun, past: readonly Visit[], continues = false): void {
    if (!continues || this.kept.length > 1) this.generation += 1;
    for (const branch of this.kept) branch.run.close();
    this.kept = [];
    this.without = null;
    this.removal = null;
    this.count = 0;
    this.add(run, { forkedCursor: 0, from: null, past: past.slice(-limits.undoDepth) });
  }

  /** Takes the branches of a file. One of them has the open run. */
  restore(branches: readonly KeptBranch[]): void {
    const { run } = this.current;
    this.kept = [...branches];
    this.open = branches.find((branch) => branch.run === run) ?? null;
    this.count = branches.at(-1)?.id ?? 0;
  }

  see(cursor: number): void {
    this.seenBefore = this.current.seen;
    this.current.seen = Math.max(this.current.seen, cursor);
  }

  /** True if the user had seen this cursor before the last move. */
  hadSeen(cursor: number): boolean {
    return cursor <= this.seenBefore;
  }

  /** The page has shown the last move only up to `cursor`. */
  stopAt(cursor: number): void {
    this.current.seen = Math.max(this.seenBefore, cursor);
  }

  /** Continues with `run` from `visit.cursor`. If later events were already seen, this makes a branch. */
  act(run: PageRun, visit: Omit<Visit, 'branch'>, losesFuture: boolean): void {
    const { current } = this;
    if (!losesFuture) {
      const past = [...current.past, { ...visit, branch: null }].slice(-limits.undoDepth);
      this.replace(run, { past, future: [] }, visit.cursor);
      return;
    }
    current.future = [];
    const past = [{ ...visit, branch: current.id }];
    this.add(run, { forkedCursor: visit.cursor, from: current.id, past });
  }

  /** Adds a part to the last act. Undo returns to the moment before its first part. */
  join(run: PageRun, visit: Omit<Visit, 'branch'>): void {
    const { past } = this.current;
    const first = past.at(-1);
    if (first === undefined) {
      this.act(run, visit, false);
      return;
    }
    const whole = { ...first, act: withPart(first.act, visit.act) };
    this.replace(run, { past: [...past.slice(0, -1), whole], future: [] }, visit.cursor);
  }

  /** Continues with a run that differs only in what the user has not seen. Undo and redo stay as they are. */
  amend(run: PageRun): void {
    this.current.run.close();
    this.current.run = run;
  }

  /** Returns to the branch that the last act forked from, unless that branch has changed since. */
  undoFork(last: Visit): boolean {
    const parent = this.find(last.branch);
    const { id, run } = this.current;
    if (parent === null || parent.run.session !== last.session) return false;
    parent.future = [...parent.future, { ...last, session: run.session, branch: id }];
    this.select(parent);
    return true;
  }

  /** Returns to the branch that the next act created, unless that branch has changed since. */
  redoFork(next: Visit): boolean {
    const child = this.find(next.branch);
    if (child === null || child.run.session !== next.session) return false;
    this.current.future = this.current.future.slice(0, -1);
    this.select(child);
    return true;
  }

  /** `run` is the run before the last act. */
  undo(run: PageRun, last: Visit): void {
    const { past, future, run: undone } = this.current;
    const visit = { ...last, session: undone.session, branch: null };
    this.replace(run, { past: past.slice(0, -1), future: [...future, visit] }, last.cursor);
  }

  /** `run` is the run after the next act. */
  redo(run: PageRun, next: Visit): void {
    const { past, future, run: redone } = this.current;
    const visit = { ...next, session: redone.session, branch: null };
    this.replace(run, { past: [...past, visit], future: future.slice(0, -1) }, next.cursor);
  }

  /** Only the open branch has workers. */
  select(branch: KeptBranch): void {
    if (branch !== this.open) this.open?.run.close();
    this.open = branch;
    branch.run.recording.log.values.names.shownNumbers = null;
    branch.run.recording.log.blocks.shownRanks = null;
  }

  private replace(run: PageRun, history: Pick<KeptBranch, 'past' | 'future'>, seen: number): void {
    if (!isSameRun(this.current.run.session, run.session)) this.generation += 1;
    this.current.run.close();
    Object.assign(this.current, { run, seen, ...history });
    // It now has acts of its own, which those of another branch must not replace.
    delete this.current.plays;
  }

  private add(run: PageRun, fork: Pick<KeptBranch, 'forkedCursor' | 'from' | 'past'>): void {
    const branch = { id: ++this.count, run, seen: fork.forkedCursor, future: [], ...fork };
    this.open?.run.close();
    this.open = branch;
    this.kept = [...this.kept, branch];
    if (this.kept.length > limits.branches) this.removeOldest(fork.from);
  }

  /** @param parent stays, because Undo and a comparison return to it */
  private removeOldest(parent: number | null): void {
    const oldest = this.kept.find(({ id }) => id !== parent);
    invariant(oldest !== undefined, 'expected several branches, found one');
    const { id, run, seen } = oldest;
    this.removals += 1;
    this.removal = { number: this.removals, id, session: run.session, seen };
    this.kept = this.kept.filter((branch) => branch !== oldest);
  }
}

function withPart({ first, second, parts, kind }: ActSummary, part: ActSummary): ActSummary {
  return { first, second: second ?? part.first, parts: parts + part.parts, kind };
}
