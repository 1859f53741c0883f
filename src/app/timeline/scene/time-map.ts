/**
 * Maps simulated time to positions: linear while messages are in flight, with long idle stretches folded. The
 * unit is one network delay, and every fold is one unit wide.
 */
import type { TimeUs } from '../../../core/kernel/ids.ts';

interface Stretch {
  readonly from: TimeUs;
  readonly to: TimeUs;
  /** How many repetitions of a loop it holds. Absent for a wait. */
  readonly repeats?: number;
}

export interface Fold extends Stretch {
  /** Start of the fold, in units. */
  readonly at: number;
}

export interface TimeMap {
  /** Units since the first time. */
  position(time: TimeUs): number;
  /** The time at a position. Inside a fold, the nearer end. */
  timeAt(position: number): TimeUs;
  isFolded(time: TimeUs): boolean;
  /** True within the folded repetitions of a loop. */
  isRepeated(time: TimeUs): boolean;
  readonly folds: readonly Fold[];
}

/** An idle stretch is folded if it is longer than this many network delays. */
const FOLD_FROM = 2.5;
const FOLD_WIDTH = 1;

/** The stretches with messages in flight, merged. They must be added in the order of their ends. */
export class BusyRanges {
  readonly from: TimeUs[] = [];
  readonly to: TimeUs[] = [];

  add(from: TimeUs, to: TimeUs): void {
    let start = from;
    let end = to;
    while (this.to.length > 0 && (this.to.at(-1) as number) >= start) {
      start = Math.min(start, this.from.pop() as number);
      end = Math.max(end, this.to.pop() as number);
    }
    this.from.push(start);
    this.to.push(end);
  }

  copy(): BusyRanges {
    return Object.assign(new BusyRanges(), structuredClone(this));
  }
}

/** @param now idle time up to this moment is folded too */
export function timeMap(busy: BusyRanges, delay: TimeUs, now: TimeUs = 0, repeated?: Stretch): TimeMap {
  const unit = Math.max(1, delay);
  const origin = busy.from[0] ?? 0;
  const folds = findFolds(busy, unit, now, repeated);
  const foldBefore = (limit: number, key: 'from' | 'at'): Fold | undefined =>
    folds[firstWith(folds, (fold) => fold[key] > limit) - 1];
  return {
    folds,
    isFolded: (time) => time < (foldBefore(time, 'from')?.to ?? 0),
    isRepeated: (time) => repeated !== undefined && repeated.from <= time && time < repeated.to,
    position(time) {
      const fold = folds.length === 0 ? undefined : foldBefore(time, 'from');
      if (fold === undefined) return (time - origin) / unit;
      if (time >= fold.to) return fold.at + FOLD_WIDTH + (time - fold.to) / unit;
      return fold.at + (FOLD_WIDTH * (time - fold.from)) / (fold.to - fold.from);
    },
    timeAt(position) {
      const fold = foldBefore(position, 'at');
      if (fold === undefined) return origin + position * unit;
      const inside = position - fold.at;
      if (inside >= FOLD_WIDTH) return fold.to + (inside - FOLD_WIDTH) * unit;
      return inside < FOLD_WIDTH / 2 ? fold.from : fold.to;
    },
  };
}

/** The long gaps between the stretches and after the last one, and the repetitions of a loop. */
function findFolds(busy: BusyRanges, unit: number, now: TimeUs, repeated?: Stretch): Fold[] {
  const gaps: Stretch[] = [];
  for (const [index, from] of busy.to.entries()) {
    const to = busy.from[index + 1] ?? now;
    if (to - from > FOLD_FROM * unit) gaps.push({ from, to });
  }
  let saved = 0;
  return (repeated ? withStretch(gaps, repeated) : gaps).map((stretch) => {
    const at = (stretch.from - (busy.from[0] ?? 0)) / unit - saved;
    saved += (stretch.to - stretch.from) / unit - FOLD_WIDTH;
    return { ...stretch, at };
  });
}

/** The gaps give way where they overlap it. */
function withStretch(gaps: readonly Stretch[], added: Stretch): readonly Stretch[] {
  const before = gaps.map(({ from, to }) => ({ from, to: Math.min(to, added.from) }));
  const after = gaps.map(({ from, to }) => ({ from: Math.max(from, added.to), to }));
  return [...before, added, ...after].filter(({ from, to }) => from < to);
}

/** All items after the first one that `fits` must fit too. */
export function firstWith<T>(items: readonly T[], fits: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (fits(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}
