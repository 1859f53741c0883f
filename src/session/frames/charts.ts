/**
 * Splits a protocol's statecharts into regions that have one active state each, and works out which
 * transitions a step has taken. The trace records no signals, so they follow from the states around it.
 */
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import type { ChartGraph, ChartMove, ChartNode } from '../../core/kernel/present.ts';

/** A whole chart, or one region of a parallel chart. Its states keep their full paths. */
export interface ChartRegion extends ChartGraph {
  readonly name: string;
}

export function listRegions(charts: readonly ChartGraph[] = []): readonly ChartRegion[] {
  return charts.flatMap((graph) => {
    const roots = graph.states.filter(({ parent, initial }) => parent === null && initial);
    const regions =
      roots.length > 1 ? roots.map(({ path }) => regionOf(graph, path)) : [{ ...graph, name: graph.of }];
    return regions.filter(({ states }) => states.length > 0);
  });
}

function regionOf({ of, states, moves }: ChartGraph, name: string): ChartRegion {
  const inner = states.filter(({ parent }) => parent !== null && isWithin(parent, name));
  const first = inner.find(({ initial }) => initial)?.path ?? name;
  return {
    of,
    name,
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

export function stateName(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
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

/**
 * The transition of the timer that fired, and the arrows that lie on every path between the two states. One
 * step can take several transitions in a row.
 */
export function movesTaken(
  graph: ChartGraph,
  from: string,
  to: string,
  timer: string | null,
): readonly ChartMove[] {
  const timed = graph.moves.find((move) => move.timer && move.on === timer && isWithin(from, move.from));
  if (timed !== undefined) return [timed, ...movesTaken(graph, initialLeaf(graph, timed.to), to, null)];
  const leadThere = (moves: readonly ChartMove[]): boolean => {
    const reached = new Set([from]);
    for (const state of reached)
      for (const move of moves) if (isWithin(state, move.from)) reached.add(initialLeaf(graph, move.to));
    return reached.has(to);
  };
  const signals = graph.moves.filter((move) => !move.timer);
  // A path that first resets the chart is considered only if there is no other.
  const withoutResets = signals.filter((move) => move.from !== null || initialLeaf(graph, move.to) === to);
  const possible = [withoutResets, signals].find(leadThere) ?? [];
  return groupArrows(possible)
    .filter((arrow) => !leadThere(possible.filter((move) => !arrow.includes(move))))
    .flat();
}
