/** Places a replay on a space-time diagram: a lane for each replica, a band for each view, and the phases. */
import type { Size } from '../../../../app/widgets/use-size.ts';
import type { ReplayArrow, StageReplay } from '../../model/judgement.ts';

/** In the diagram's units. The names stand left of the lanes, and the outcomes right of them. */
export const MARGIN = { left: 68, right: 82, bottom: 19 };
const LETTER_WIDTH = 8;
const LABEL_GAP = 10;
const ROW_HEIGHT = 13;
const MAX_LANE_GAP = 90;
/**
 * The width of a moment that begins no phase, before all are scaled to fit. A phase is as wide as its name.
 */
const QUIET_WIDTH = 26;
const MIN_LETTERS = 7;
/** The distance at which two clocks or numbers of the trail do not overlap. */
const SYMBOL_GAP = 19;

interface PhaseLabel {
  readonly text: string;
  readonly at: number;
  readonly x: number;
  readonly y: number;
}

export interface ReplayLayout {
  x(moment: number): number;
  y(replica: number): number;
  readonly phases: readonly PhaseLabel[];
  /** Each begins with its first honest message. A run in one view has none. */
  readonly views: readonly { readonly view: number; readonly from: number; readonly to: number }[];
}

export function layOutReplay(replay: StageReplay, { width, height }: Size): ReplayLayout {
  const { arrows, end, replicas } = replay;
  const sorted = arrows.toSorted((a, b) => a.sent - b.sent);
  const busy = findPhases(sorted.filter(({ matters }) => matters));
  const widthOf = (moment: number): number => {
    const letters = busy.get(moment)?.map(({ length }) => length);
    return letters ? Math.max(MIN_LETTERS, ...letters) * LETTER_WIDTH + LABEL_GAP : QUIET_WIDTH;
  };
  const wanted = Array.from({ length: end }, (_, moment) => widthOf(moment));
  const widths = fitWidths(wanted, findCrowded(replay), width - MARGIN.left - MARGIN.right);
  const starts = [MARGIN.left];
  for (const [moment, own] of widths.entries()) starts.push((starts[moment] ?? 0) + own);
  const x = (moment: number) => {
    const whole = Math.floor(moment);
    return (starts[whole] ?? width - MARGIN.right) + (moment - whole) * (widths[whole] ?? 0);
  };
  const views = findViews(sorted, end);
  const phases = placePhases(busy, x, views.length > 0 ? 26 : 10);
  // Carried votes and a decision's label reach above the first lane.
  const top = Math.max(8, ...phases.map(({ y }) => y)) + 27;
  const gap = Math.min(MAX_LANE_GAP, (height - top - MARGIN.bottom) / Math.max(1, replicas.length - 1));
  return { x, y: (replica) => top + gap * replica, phases, views };
}

/** The moments that have a clock or a number at both ends, on the same lane. */
function findCrowded({ marks, trail }: StageReplay): ReadonlySet<number> {
  const symbols = [...marks.filter(({ kind }) => kind === 'timeout'), ...trail];
  const taken = new Set(symbols.map(({ replica, at }) => `${replica} ${at}`));
  return new Set(symbols.filter(({ replica, at }) => taken.has(`${replica} ${at + 1}`)).map(({ at }) => at));
}

/** Scales the widths to the room. Crowded moments keep their gap, as long as they need at most half of it. */
function fitWidths(wanted: readonly number[], crowded: ReadonlySet<number>, room: number): readonly number[] {
  const sum = (widths: readonly number[]): number => widths.reduce((total, width) => total + width, 0);
  const gap = Math.min(SYMBOL_GAP, room / 2 / Math.max(1, crowded.size));
  const scale = room / sum(wanted);
  const isFixed = (width: number, moment: number): boolean => crowded.has(moment) && width * scale < gap;
  const flexible = wanted.filter((width, moment) => !isFixed(width, moment));
  const rest = room - gap * (wanted.length - flexible.length);
  const reduced = rest / sum(flexible);
  return wanted.map((width, moment) => (isFixed(width, moment) ? gap : width * reduced));
}

function findViews(arrows: readonly ReplayArrow[], end: number): ReplayLayout['views'] {
  const starts = [{ view: 0, from: 0 }];
  // A liar may name any view at any time.
  for (const { view, sent, isLie } of arrows)
    if (!isLie && view !== null && view > (starts.at(-1)?.view ?? 0)) starts.push({ view, from: sent });
  return starts.length === 1
    ? []
    : starts.map((start, at) => ({ ...start, to: starts[at + 1]?.from ?? end }));
}

/** The types that leave at each moment. A moment that only repeats the types before it is left out. */
function findPhases(arrows: readonly ReplayArrow[]): ReadonlyMap<number, readonly string[]> {
  const types = new Map<number, readonly string[]>();
  for (const { sent, type } of arrows) types.set(sent, [...new Set([...(types.get(sent) ?? []), type])]);
  return new Map([...types].filter(([, names], at, all) => names.join() !== all[at - 1]?.[1].join()));
}

/** Each name takes the first of three rows that has room. */
function placePhases(
  phases: ReadonlyMap<number, readonly string[]>,
  x: ReplayLayout['x'],
  top: number,
): PhaseLabel[] {
  const rowEnds = [0, 0, 0];
  return [...phases].flatMap(([at, types]) =>
    types.flatMap((text) => {
      const [centre, half] = [x(at + 0.5), (text.length * LETTER_WIDTH) / 2];
      const row = rowEnds.findIndex((rowEnd) => rowEnd <= centre - half);
      if (row < 0) return [];
      rowEnds[row] = centre + half + LABEL_GAP;
      return { text, at, x: centre, y: top + row * ROW_HEIGHT };
    }),
  );
}
