/** Splits a protocol's statecharts into regions that have one active state each, and names their parts. */
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { ChartGraph, ChartMove, ChartNode } from '../../core/kernel/present.ts';
import { sentenceCase, timerName } from '../../core/text/names.ts';

/** A whole chart, or one region of a parallel chart. Its states keep their full paths. */
export interface ChartRegion extends ChartGraph {
  readonly name: string;
  readonly title: string;
}

export function listRegions(charts: readonly ChartGraph[] = []): readonly ChartRegion[] {
  return charts.flatMap((graph) => {
    const roots = graph.states.filter(({ parent, initial }) => parent === null && initial);
    const regions =
      roots.length > 1
        ? roots.map((root) => regionOf(graph, root))
        : [{ ...graph, name: graph.of, title: sentenceCase(graph.of) }];
    return regions.filter(({ states }) => states.length > 0);
  });
}

function regionOf({ of, states, moves }: ChartGraph, root: ChartNode): ChartRegion {
  const name = root.path;
  const inner = states.filter(({ parent }) => parent !== null && isWithin(parent, name));
  const first = inner.find(({ initial }) => initial)?.path ?? name;
  return {
    of,
    name,
    title: root.label ?? sentenceCase(name),
    states: inner.map((state) => (state.parent === name ? { ...state, parent: null } : state)),
    moves: moves
      .filter(({ to }) => isWithin(to, name))
      .map(({ from, to, ...move }) => ({
        ...move,
        from: inner.some(({ path }) => path === from) ? from : null,
        to: to === name ? first : to,
      })),
  };
}

/** A null `outer` stands for the whole chart. */
export function isWithin(path: string, outer: string | null): boolean {
  return outer === null || path === outer || path.startsWith(`${outer}.`);
}

export function stateName({ path, label }: ChartNode): string {
  return label ?? path.slice(path.lastIndexOf('.') + 1);
}

/** A state with those around it: "view change / no quorum yet". An unknown path stays as it is. */
export function fullStateName(states: readonly ChartNode[], path: string): string {
  if (!states.some((state) => state.path === path)) return path;
  return states
    .filter((state) => isWithin(path, state.path))
    .map(stateName)
    .join(' / ');
}

export function conditionOf({ label, on, timer }: ChartMove): string {
  return label ?? (timer ? timerName(on) : on);
}

/** The conditions of the transitions that one step took, in their order. */
export function listConditions(moves: readonly ChartMove[]): string {
  const [first, , third] = moves;
  // A step that only goes back and forth after its first transition has changed nothing more.
  const isDetour = moves.length === 3 && first?.from !== first?.to && first?.from === third?.from;
  if (first && isDetour && first.to === third?.to) return conditionOf(first);
  return moves.map(conditionOf).join(', then ');
}

export function isSameMove(a: ChartMove, b: ChartMove): boolean {
  return a.from === b.from && a.to === b.to && a.on === b.on;
}

export function listLeaves({ states }: ChartGraph): readonly ChartNode[] {
  return states.filter(({ path }) => !states.some(({ parent }) => parent === path));
}

/** The innermost state that becomes active when a state is entered. Null enters the whole chart. */
export function initialLeaf(graph: ChartGraph, path: string | null): string {
  const inner = graph.states.find(({ parent, initial }) => parent === path && initial);
  return inner === undefined ? (path ?? '') : initialLeaf(graph, inner.path);
}

/** Transitions between the same two states are drawn as one arrow. */
export function groupArrows(moves: readonly ChartMove[]): (readonly [ChartMove, ...ChartMove[]])[] {
  return [...groupBy(moves, ({ from, to }) => `${from}>${to}`).values()];
}
