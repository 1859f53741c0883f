/**
 * Names the phases above the lanes, as the papers do: "pre-prepare", "prepare", "commit". A phase is the
 * messages of one type that leave at about the same time.
 */
import { greatest } from 'd3';
import type { Hue } from '../../../core/kernel/present.ts';
import { sentenceCase } from '../../../core/text/names.ts';
import type { ArrowStore } from '../scene/arrow-store.ts';
import type { Scene, VisibleRows } from '../scene/scene.ts';
import { BOLD_FONT, FONT, type Ink, LINE, measureWidth, splitAtHyphens } from './ink.ts';

/** `from` and `to` are positions on the axis. */
export interface PhaseLabel {
  readonly name: string;
  readonly from: number;
  to: number;
  messages: number;
  /** Of simultaneous phases, the one with the highest rank is named. */
  readonly rank: number;
}

/** A proposal says more about a moment than the votes, requests and forwarded messages beside it. */
const RANKS: readonly Hue[] = ['neutral', 'vote3', 'vote2', 'vote1', 'proposal', 'change'];

/** A message belongs to a phase if it leaves less than this many units after the phase began. */
const TOGETHER = 0.6;
/** The baseline of the names, and the least room between two of them, CSS px. */
const [BASELINE, GAP] = [26, 6];
/** Bold text is about this much wider. */
const BOLD_WIDTH = 1.06;

/** In the order in which they began. */
export function computePhases(
  scene: Pick<Scene, 'arrows' | 'live' | 'axis' | 'styles'>,
  sight: VisibleRows,
): readonly PhaseLabel[] {
  const { axis, styles } = scene;
  const ranks = styles.map(({ hue, small }) => (small ? 0 : RANKS.indexOf(hue)));
  const message =
    (store: ArrowStore) =>
    (row: number): PhaseLabel => ({
      name: styles[store.columns.type.at(row) ?? -1]?.type.toLowerCase() ?? '',
      from: axis.sent(store, row),
      to: axis.end(store, row),
      messages: 1,
      rank: ranks[store.columns.type.at(row) ?? -1] ?? 0,
    });
  const messages = [...sight.rows.map(message(scene.arrows)), ...sight.live.map(message(scene.live))];
  const phases: PhaseLabel[] = [];
  const latest = new Map<string, PhaseLabel>();
  for (const next of messages.sort((a, b) => a.from - b.from)) {
    const phase = latest.get(next.name);
    if (phase !== undefined && next.from - phase.from < TOGETHER) {
      phase.to = Math.max(phase.to, Math.min(next.to, next.from + 1));
      phase.messages += 1;
    } else if (next.name !== '') {
      // One slow message does not stretch its phase.
      next.to = Math.min(next.to, next.from + 1);
      phases.push(next);
      latest.set(next.name, next);
    }
  }
  return phases;
}

/** Of the phases that are under way, the one that began last. */
export function currentPhase(phases: readonly PhaseLabel[], playhead: number): PhaseLabel | undefined {
  const running = phases.filter(({ from, to }) => from <= playhead && playhead <= to);
  return greatest(running, (a, b) => a.from - b.from || byImportance(a, b));
}

function byImportance(a: PhaseLabel, b: PhaseLabel): number {
  return a.rank - b.rank || a.messages - b.messages;
}

/** Shades the current phase. Where two names would touch, only the more important one is written. */
export function drawPhases(ink: Ink, scene: Scene, phases: readonly PhaseLabel[], baseline = BASELINE): void {
  const { geometry, view, palette, figure } = scene;
  const { pen } = ink;
  const { turned, head, along, top, across, foot } = geometry;
  const taken: (readonly [number, number])[] = [];
  const current = currentPhase(phases, scene.playhead);
  const others = phases.filter((phase) => phase !== current).sort((a, b) => byImportance(b, a));
  pen.strokeStyle = palette.hair;
  pen.lineWidth = 1;
  for (const phase of current ? [current, ...others] : others) {
    const [from, to] = [view.applyX(phase.from), view.applyX(phase.to)];
    if (phase === current) shade(ink, scene, from, to, turned ? 0 : baseline - LINE);
    pen.font = FONT;
    const name = sentenceCase(phase.name);
    const counted = `${name} × ${phase.messages}`;
    const hasCount =
      figure !== undefined && phase.messages > 1 && measureWidth(pen, counted) + 3 * GAP < to - from;
    const lines = turned ? splitAtHyphens(name) : [hasCount ? counted : name];
    const width = measureWidth(pen, lines[0] ?? '') * (phase === current ? BOLD_WIDTH : 1);
    const length = turned ? lines.length * LINE : width;
    const start = turned ? (from + to - length) / 2 : Math.min(from + GAP, along - length);
    // On a vertical axis the view's name takes the first line beside the lanes.
    if (start < head + (turned ? LINE : 0) || start + length > along || start < from - length / 2) continue;
    if (taken.some(([first, last]) => start < last && start + length > first)) continue;
    taken.push([start - GAP, start + length + GAP]);
    if (figure !== undefined) for (const at of [from, to]) ink.stroke(at, top - 4, at, across - foot);
    pen.font = phase === current && !turned ? BOLD_FONT : FONT;
    pen.fillStyle = phase === current || figure !== undefined ? palette.ink : palette.muted;
    if (!turned) ink.text(lines[0] ?? '', start, baseline);
    else for (const [index, line] of lines.entries()) ink.text(line, start + 10 + index * LINE, 2);
  }
  pen.font = FONT;
}

function shade(ink: Ink, { palette, geometry }: Scene, from: number, to: number, top: number): void {
  ink.pen.fillStyle = palette.line;
  ink.pen.globalAlpha = 0.13;
  ink.roundBox(from, top, to - from, geometry.across - geometry.foot - top, 6);
  ink.pen.globalAlpha = 1;
}
