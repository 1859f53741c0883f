/** Chooses what the diagram shows of a scene: its phases, and as many arrows as stay legible. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { inMs } from '../../format/names.ts';
import type { ArrowStore } from '../scene/arrow-store.ts';
import { findVisible, type Scene, type VisibleRows } from '../scene/scene.ts';
import { computePhases, type PhaseLabel } from './draw-phases.ts';

export interface Content extends VisibleRows {
  /** In the order in which they began. A shortened wait is a phase without messages. */
  readonly phases: readonly PhaseLabel[];
}

/** The strip has no columns, and is painted rarely, so it looks at more rows. */
const MAX_STRIP_ROWS = 40_000;
/** A sample has about this many arrows of one type in one unit, or one for each px of a narrow unit. */
const MAX_ARROWS = 64;

export function computeContent(scene: Scene): Content {
  const { arrows, axis, view, geometry, isScrubber } = scene;
  const sight = findVisible(scene, isScrubber ? MAX_STRIP_ROWS : undefined);
  if (sight.level === 'columns' && !isScrubber) return { phases: [], rows: [], live: [], level: 'columns' };
  const waits = axis.folds
    .filter(({ repeats }) => repeats === undefined)
    .filter(({ at }) => view.applyX(at + 1) > geometry.head && view.applyX(at) < geometry.along)
    .map(({ from, to, at }) => ({
      name: `wait ${duration(to - from)}`,
      duration: duration(to - from),
      from: at,
      to: at + 1,
      messages: 0,
      rank: 0,
      letters: new Set<string>(),
    }));
  const phases = joinRepeats([...computePhases(scene, sight), ...waits].sort((a, b) => a.from - b.from));
  if (sight.level === 'single' && !isScrubber) return { ...sight, phases };
  const rows = sample(scene, arrows, sight.rows);
  const live = sample(scene, scene.live, sight.live);
  const isSample = rows.length + live.length < sight.rows.length + sight.live.length;
  return { phases, rows, live, level: isSample ? 'sample' : 'single' };
}

/** Null if every message is drawn. */
export function simplificationNote(level: Content['level']): string | null {
  if (level === 'single') return null;
  return level === 'sample' ? 'Only a sample of the messages is drawn.' : 'The columns count the messages.';
}

function duration(us: number): string {
  return us < 1e6 ? inMs(1000 * Math.round(us / 1000)) : `${Number((us / 1e6).toFixed(1))} s`;
}

/** With uneven delays, one phase comes in several overlapping pieces. */
function joinRepeats(phases: readonly PhaseLabel[]): readonly PhaseLabel[] {
  const joined: PhaseLabel[] = [];
  const latest = new Map<string, PhaseLabel>();
  for (const phase of phases) {
    const last = latest.get(phase.name);
    if (last === undefined || phase.from > last.to - 0.01) {
      joined.push(phase);
      latest.set(phase.name, phase);
      continue;
    }
    last.to = Math.max(last.to, phase.to);
    last.messages += phase.messages;
    for (const letter of phase.letters) last.letters.add(letter);
  }
  return joined;
}

/** Thins out each crowded phase. The choice depends on the link, so an arrow stays when it arrives. */
function sample({ axis, view }: Scene, store: ArrowStore, rows: readonly number[]): readonly number[] {
  const { type, sender, receiver, fate } = store.columns;
  const max = Math.min(MAX_ARROWS, Math.max(1, view.k));
  // Failures are a crowd of their own, so that a single one is never left out.
  const crowd = (row: number): number =>
    Math.floor(axis.sent(store, row)) * 512 + (fate.at(row) === 0 ? 0 : 256) + (type.at(row) ?? 0);
  // Irrational steps spread the links evenly between 0 and 1.
  const lot = (row: number): number =>
    ((sender.at(row) ?? 0) * Math.SQRT2 + (receiver.at(row) ?? 0) * Math.E) % 1;
  return [...groupBy(rows, crowd).values()].flatMap((group) =>
    group.filter((row) => lot(row) * group.length < max),
  );
}
