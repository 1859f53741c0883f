/**
 * Breadth-first search over the schedules of several processes, shortest first. A state is one number for
 * each process, so orders that differ only in steps of different processes meet in one state. A silent step
 * shows nothing to others and can always wait until its process shows something, so only that process may
 * follow it (Lipton, Reduction: A Method of Proving Properties of Parallel Programs, 1975). This
 * partial-order reduction loses no behaviour and makes no shortest schedule longer.
 */

/** A step that is possible must stay possible while other processes take steps. */
export interface Space {
  /** The first states, each with one local state for each process. */
  readonly roots: readonly (readonly number[])[];
  /** Calls `take` for each step that changes the local state of this process. */
  steps(state: Int32Array, process: number, take: (move: number, local: number) => void): void;
  /** The local state after a move that others allow. It stays if the move is impossible or ignored. */
  after(local: number, move: number): number;
  /** Stands for everything that a process has shown on its way to this local state. */
  shownBy(local: number): number;
}

export interface Schedule {
  readonly root: number;
  readonly steps: readonly { readonly process: number; readonly move: number }[];
}

/**
 * A set of rows of whole numbers, in the order of insertion. It lives in two typed arrays, so that millions
 * of states cost a few bytes each and no time in the garbage collector.
 */
export class RowSet {
  size = 0;
  private readonly keyWidth: number;
  private readonly width: number;
  private rows: Int32Array;
  /** Open addressing, at most half full: the index of a row plus 1, or 0. */
  private slots = new Int32Array(64);

  /** Rows are equal if their first `keyWidth` numbers are. */
  constructor(keyWidth: number, width = keyWidth) {
    this.keyWidth = keyWidth;
    this.width = width;
    this.rows = new Int32Array((width * this.slots.length) / 2);
  }

  get bytes(): number {
    return this.rows.byteLength + this.slots.byteLength;
  }

  at(index: number): Int32Array {
    return this.rows.subarray(index * this.width, (index + 1) * this.width);
  }

  /** False if the set has an equal row. */
  add(row: Int32Array): boolean {
    if (2 * this.size === this.slots.length) this.grow();
    const slot = this.slotOf(row);
    if (this.slots[slot] !== 0) return false;
    this.rows.set(row, this.size * this.width);
    this.slots[slot] = ++this.size;
    return true;
  }

  /** The slot of an equal row, or the empty slot where it belongs. */
  private slotOf(row: Int32Array): number {
    const { keyWidth, width, rows, slots } = this;
    let hash = 0;
    for (let i = 0; i < keyWidth; i++) {
      hash = Math.imul(hash ^ (row[i] ?? 0), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    for (; ; hash++) {
      const slot = hash & (slots.length - 1);
      const start = ((slots[slot] ?? 0) - 1) * width;
      if (start < 0) return slot;
      let same = 0;
      while (same < keyWidth && rows[start + same] === row[same]) same++;
      if (same === keyWidth) return slot;
    }
  }

  private grow(): void {
    const rows = new Int32Array(2 * this.rows.length);
    rows.set(this.rows);
    this.rows = rows;
    this.slots = new Int32Array(2 * this.slots.length);
    for (let index = 0; index < this.size; index++) this.slots[this.slotOf(this.at(index))] = index + 1;
  }
}

const anybody = -1;

export class BreadthFirst {
  /** All schedules of up to this many steps have been seen. */
  depth = 0;
  private readonly space: Space;
  private readonly processes: number;
  /** A row holds the local states and who may go on, then the parent, process and move that led there. */
  private readonly seen: RowSet;
  private readonly shown: RowSet;
  private next = 0;
  private levelEnd: number;

  constructor(space: Space) {
    this.space = space;
    this.processes = space.roots[0]?.length ?? 0;
    this.seen = new RowSet(this.processes + 1, this.processes + 4);
    this.shown = new RowSet(this.processes);
    for (const root of space.roots) this.seen.add(Int32Array.of(...root, anybody, -1, 0, 0));
    this.levelEnd = this.seen.size;
  }

  get states(): number {
    return this.seen.size;
  }

  get bytes(): number {
    return this.seen.bytes + this.shown.bytes;
  }

  get isDone(): boolean {
    return this.next === this.seen.size;
  }

  /** Takes all steps from the next state. Returns the schedules whose behaviour no other one has shown. */
  expand(): readonly Schedule[] {
    const { space, processes, seen } = this;
    const state = seen.at(this.next);
    const row = state.slice();
    const fresh: Schedule[] = [];
    row[processes + 1] = this.next;
    for (let process = 0; process < processes; process++) {
      if (state[processes] !== anybody && state[processes] !== process) continue;
      const before = state[process] ?? 0;
      row[processes + 2] = process;
      space.steps(state, process, (move, local) => {
        const isSilent = space.shownBy(local) === space.shownBy(before);
        if (!isSilent && this.couldWait(state, [move], local)) return;
        row[process] = local;
        row[processes] = isSilent ? process : anybody;
        row[processes + 3] = move;
        if (seen.add(row) && !isSilent && this.showsNew(row)) fresh.push(this.scheduleOf(seen.size - 1));
      });
      row[process] = before;
    }
    if (++this.next === this.levelEnd && !this.isDone) {
      this.depth++;
      this.levelEnd = seen.size;
    }
    return fresh;
  }

  /**
   * True if one of the silent steps that led to `state` could come after `moves`, with the same `end`. A
   * shorter schedule then shows the same, and the search goes on from there.
   */
  private couldWait(state: Int32Array, moves: readonly number[], end: number): boolean {
    const { space, processes } = this;
    const process = state[processes] ?? anybody;
    if (process === anybody) return false;
    const [parent, silent] = [this.seen.at(state[processes + 1] ?? 0), state[processes + 3] ?? 0];
    const without = moves.reduce((local, move) => space.after(local, move), parent[process] ?? 0);
    if (space.shownBy(without) === space.shownBy(end) && space.after(without, silent) === end) return true;
    return this.couldWait(parent, [silent, ...moves], end);
  }

  private showsNew(row: Int32Array): boolean {
    return this.shown.add(row.slice(0, this.processes).map((local) => this.space.shownBy(local)));
  }

  private scheduleOf(last: number): Schedule {
    const steps: Schedule['steps'][number][] = [];
    for (let index = last; ;) {
      const row = this.seen.at(index);
      const parent = row[this.processes + 1] ?? -1;
      if (parent < 0) return { root: index, steps: steps.reverse() };
      steps.push({ process: row[this.processes + 2] ?? 0, move: row[this.processes + 3] ?? 0 });
      index = parent;
    }
  }
}
