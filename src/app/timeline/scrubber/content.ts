/** Chooses what the scrubber shows of a scene: its phases, and as many arrows as stay legible. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { inMs } from '../../format/names.ts';
import { computePhases, type PhaseLabel } from '../drawing/draw-phases.ts';
import type { ArrowStore } from '../scene/arrow-store.ts';
import { findVisible, type Scene } from '../scene/scene.ts';

export interface ScrubberContent {
  /** In the order in which they began. A shortened wait is a phase without messages. */
  readonly phases: readonly PhaseLabel[];
  readonly rows: readonly number[];
  readonly live: readonly number[];
  /** True if some arrows are left out. */
  readonly isSample: boolean;
}

/** The most rows that are looked at, and about the most arrows of one type that are drawn in one unit. */
const MAX_ROWS = 40_000;
const MAX_ARROWS = 64;

export function computeContent(scene: Scene): ScrubberContent {
  const { arrows, axis, view, geometry } = scene;
  const sight = findVisible(scene, MAX_ROWS);
  const named = computePhases(scene, {
    ...sight,
    rows: sight.rows.filter((row) => arrows.columns.resend.at(row) === 0),
    live: sight.live.filter((row) => scene.live.columns.resend.at(row) === 0),
  });
  const waits = axis.folds
    .filter(({ at }) => view.applyX(at + 1) > geometry.head && view.applyX(at) < geometry.along)
    .map(({ from, to, at }) => ({
      name: `wait ${duration(to - from)}`,
      from: at,
      to: at + 1,
      messages: 0,
      rank: 0,
    }));
  const [rows, live] = [sample(scene, arrows, sight.rows), sample(scene, scene.live, sight.live)];
  return {
    phases: joinRepeats([...named, ...waits].sort((a, b) => a.from - b.from)),
    rows,
    live,
    isSample: rows.length + live.length < sight.rows.length + sight.live.length,
  };
}

function duration(us: number): string {
  return us < 1e6 ? inMs(1000 * Math.round(us / 1000)) : `${Number((us / 1e6).toFixed(1))} s`;
}

/** With uneven delays, one phase comes in several overlapping pieces. */
function joinRepeats(phases: readonly PhaseLabel[]): readonly PhaseLabel[] {
  const joined: PhaseLabel[] = [];
  for (const phase of phases) {
    const last = joined.at(-1);
    if (last?.name !== phase.name || phase.from > last.to - 0.01) joined.push({ ...phase });
    else [last.to, last.messages] = [Math.max(last.to, phase.to), last.messages + phase.messages];
  }
  return joined;
}

/** Thins out each crowded phase. The choice depends on the link, so an arrow stays when it arrives. */
function sample({ axis }: Scene, store: ArrowStore, rows: readonly number[]): readonly number[] {
  const { type, sender, receiver, resend } = store.columns;
  const crowd = (row: number): number =>
    Math.floor(axis.sent(store, row)) * 512 + 256 * (resend.at(row) ?? 0) + (type.at(row) ?? 0);
  // Irrational steps spread the links evenly between 0 and 1.
  const lot = (row: number): number =>
    ((sender.at(row) ?? 0) * Math.SQRT2 + (receiver.at(row) ?? 0) * Math.E) % 1;
  return [...groupBy(rows, crowd).values()].flatMap((group) =>
    group.filter((row) => lot(row) * group.length < MAX_ARROWS),
  );
}
